import { inflect } from '../../../checker/plural.ts';
import { type CasesByRule, listCheckedRules, RULE_NAMES } from '../../contract/rule-cases.ts';
import type { RuleDoubt } from '../../contract/trace-check.ts';

const formatCount = (count: number) => count.toLocaleString('en');

/** Says which rule seemed broken, and why that is no violation yet. */
export function describeDoubt({ invariant, because }: RuleDoubt): string {
  const when = {
    'no fault': 'before any fault, but no client noticed it',
    voters: 'after an entry that may have changed the voters',
    'opaque message': 'after a message without a term',
  }[because];
  return `'${invariant}' seemed broken ${when}`;
}

/** Names the line of YAML that settles a doubt. */
export function adviseOnDoubt({ because, type = 'ITS_TYPE' }: RuleDoubt): string {
  const [condition, line] = {
    'no fault': ['the messages mean what Figure 2 says', 'strict: true'],
    voters: ['the voters never change', 'strict: true'],
    'opaque message': ['that message is not part of Raft', `ignore: ${type}`],
  }[because];
  return `If ${condition}, add 'raft: { ${line} }' to splitbrain.yaml, to make this a violation. Otherwise, add 'raft: off'`;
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

/** One phrase for each reason why cases could not be decided, with the rules it mainly affected. */
export function describeBlindness(cases: CasesByRule): readonly string[] {
  const byCause = new Map<string, readonly string[]>();
  for (const rule of RULE_NAMES) {
    const { decided = 0, blind = 0, blindBy = {} } = cases[rule] ?? {};
    const [cause] = Object.entries(blindBy).sort(([, a], [, b]) => b - a);
    if (cause === undefined) continue;
    const all = decided + blind;
    const share = `${rule} (${formatCount(blind)} of ${formatCount(all)} ${inflect(all, 'time')})`;
    byCause.set(cause[0], [...(byCause.get(cause[0]) ?? []), share]);
  }
  return [...byCause].map(([cause, shares]) => `${shares.join(', ')}, because of ${cause}`);
}
