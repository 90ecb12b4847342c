import { inflect } from '../../../checker/plural.ts';
import { type CasesByRule, listCheckedRules, RULE_NAMES } from '../../contract/rule-cases.ts';
import type { RuleDoubt } from '../../contract/trace-check.ts';

const formatCount = (count: number) => count.toLocaleString('en');

/** Says why a broken rule is no violation yet, and which line of YAML settles it. */
export function describeDoubt({ invariant, message, because, type }: RuleDoubt): string {
  const strict = "add 'raft: { strict: true }' to splitbrain.yaml to make this a violation";
  const ignore = `add 'raft: { ignore: ${type ?? 'ITS_TYPE'} }' to splitbrain.yaml to make this a violation`;
  const rest = {
    'no fault': `That was before any fault, and no client noticed it, so the messages may mean something else. If they mean what Figure 2 says, ${strict}`,
    voters: `An earlier entry may have changed the voters. If they never change, ${strict}`,
    'opaque message': `An earlier message without a term may explain it. If that is not part of Raft, ${ignore}`,
  }[because];
  return `'${invariant}' seemed broken: ${message}. ${rest}. Otherwise, add 'raft: off'`;
}

/** The rules that were checked, each with the cases in which it was decided. */
export function describeChecked(cases: CasesByRule): string {
  return listCheckedRules(cases)
    .map((rule) => `${rule} (${formatCount(cases[rule]?.decided ?? 0)})`)
    .join(', ');
}

/** The rules to which no event applied. */
export function listRulesWithoutCase(cases: CasesByRule): readonly string[] {
  return RULE_NAMES.filter((rule) => cases[rule]?.decided === 0 && cases[rule].blind === 0);
}

/** One phrase for each cause of blindness, with the rules for which it was the main one. */
export function describeBlindness(cases: CasesByRule): readonly string[] {
  const byCause = new Map<string, readonly string[]>();
  for (const rule of RULE_NAMES) {
    const { decided = 0, blind = 0, blindBy = {} } = cases[rule] ?? {};
    const [cause] = Object.entries(blindBy).sort(([, a], [, b]) => b - a);
    if (cause === undefined) continue;
    const all = decided + blind;
    const share = `${rule} in ${formatCount(blind)} of ${formatCount(all)} ${inflect(all, 'case')}`;
    byCause.set(cause[0], [...(byCause.get(cause[0]) ?? []), share]);
  }
  return [...byCause].map(([cause, shares]) => `${shares.join(', ')}, because of ${cause}`);
}
