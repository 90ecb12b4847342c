import { plural } from '../../../checker/plural.ts';
import { RULE_NAMES, type RuleCases } from '../../contract/rule-cases.ts';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import { describeOtherRuns, describeRefutation } from '../../report/night/tally.ts';
import { describeBlindness } from '../../run/findings/rule-wording.ts';
import { stringWidth } from '../terminal/string-width.ts';
import { alignColumns } from '../terminal/table.ts';

/**
 * The claims of a store with their evidence. In a narrow terminal, the evidence of each claim
 * stands below its name.
 */
export function claimLines(claims: readonly ClaimRow[], columns: number): readonly string[] {
  const rows = claims.map((claim) => [stateText(claim), claim.name, evidenceText(claim)]);
  const lines = alignColumns(rows, Number.POSITIVE_INFINITY);
  if (lines.every((line) => stringWidth(line) <= columns)) return lines;
  const halves = rows.flatMap(([state = '', name = '', evidence = '']) => [
    [state, name],
    ['', evidence],
  ]);
  return alignColumns(halves, Number.POSITIVE_INFINITY);
}

/** `refuted, as expected` is good news. */
export function stateText({ state, isViolationExpected }: ClaimRow): string {
  return state === 'refuted' && isViolationExpected ? 'refuted, as expected' : state;
}

/** The evidence for the state, or what is missing for it. */
export function evidenceText(claim: ClaimRow): string {
  const others = describeOtherRuns(claim);
  const runs = others === '' ? describeRuns(claim) : `${describeRuns(claim)} (${others})`;
  const { rules = {} } = claim.isViolationExpected ? {} : claim;
  const [worst] = RULE_NAMES.filter((rule) => rules[rule]?.blind).sort(
    (a, b) => measureBlindness(rules[b]) - measureBlindness(rules[a]),
  );
  // The page has all rules.
  return worst ? `${runs}; most blind: ${describeBlindness({ [worst]: rules[worst] })}` : runs;
}

function measureBlindness({ decided, blind }: RuleCases = { decided: 1, blind: 0 }): number {
  return blind / (decided + blind);
}

function describeRuns(claim: ClaimRow): string {
  const { state, missing, runs, operations } = claim;
  if (state === 'refuted') return describeRefutation(claim) + (missing ? `; ${missing}` : '');
  if (missing !== null && claim.bugs?.length) return missing;
  if (runs === 0) return 'no night has tested it yet';
  if (state === 'not shown') return `${missing}, in ${plural(runs, 'run')}`;
  const faults = Object.values(claim.faults).reduce((sum, one) => sum + one, 0);
  const [shown, hits] = [operations, faults].map((value) => value.toLocaleString('en'));
  return `${shown} operations during ${hits} faults, in ${plural(runs, 'run')}`;
}
