import { plural } from '../../../checker/plural.ts';
import { countSurvived, describeUnmet } from '../../report/night/classics.ts';
import { describeTimeLeft } from '../../report/night/figures.ts';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import {
  describeOtherRuns,
  describeQuiet,
  describeRefutation,
  describeTestedOn,
  hasPassedSelfCheck,
  listPromises,
  wordState,
} from '../../report/night/tally.ts';
import { stringWidth } from '../terminal/string-width.ts';
import { alignColumns } from '../terminal/table.ts';

/**
 * The claims that should hold, each with what was tested. In a narrow terminal, that
 * stands below its name.
 */
export function claimLines(claims: readonly ClaimRow[], columns: number): readonly string[] {
  const rows = listPromises(claims).map((claim) => [
    wordState(claim),
    claim.name,
    evidenceText(claim),
  ]);
  const lines = alignColumns(rows, Number.POSITIVE_INFINITY);
  if (lines.every((line) => stringWidth(line) <= columns)) return lines;
  const halves = rows.flatMap(([state = '', name = '', evidence = '']) => [
    [state, name],
    ['', evidence],
  ]);
  return alignColumns(halves, Number.POSITIVE_INFINITY);
}

/** One line on the claims that expect a violation; none if there is no such claim. */
export function selfCheckLines(claims: readonly ClaimRow[]): readonly string[] {
  const checks = claims.filter(({ isViolationExpected }) => isViolationExpected);
  if (checks.length === 0) return [];
  if (hasPassedSelfCheck({ claims }))
    return [
      `The self-check passed: the last night caught ${plural(checks.length, 'expected violation')}.`,
    ];
  const missed = checks.filter(({ state }) => state !== 'refuted');
  if (missed.every(({ runs }) => runs === 0)) return ['The self-check has not run yet.'];
  return [
    `The self-check has not caught the violation of ${missed.map(({ name }) => `'${name}'`).join(', ')}.`,
  ];
}

/** The evidence for the state, or what is missing for it. */
export function evidenceText(claim: ClaimRow): string {
  const { leftMs, quietBugs = [] } = claim;
  const others = describeOtherRuns(claim);
  return [
    describeRuns(claim) + (others === '' ? '' : ` (${others})`),
    ...(claim.state === 'upheld' ? describeClassics(claim) : []),
    ...(leftMs === undefined ? [] : [describeTimeLeft(leftMs)]),
    ...quietBugs.map(describeQuiet),
    ...(claim.testedOn === undefined ? [] : [describeTestedOn(claim.testedOn)]),
  ].join('; ');
}

function describeClassics(claim: ClaimRow): readonly string[] {
  return [`survived ${countSurvived(claim) || '0 classics'}`, describeUnmet(claim)].filter(Boolean);
}

function describeRuns(claim: ClaimRow): string {
  const { state, missing, runs, operations } = claim;
  if (state === 'refuted') return describeRefutation(claim) + (missing ? `; ${missing}` : '');
  if (missing !== null && claim.bugs?.length && !claim.lacks) return missing;
  if (runs === 0) return 'no night has tested it yet';
  if (state === 'not shown') return `${missing}, in ${plural(runs, 'run')}`;
  const faults = Object.values(claim.faults).reduce((sum, count) => sum + count, 0);
  const [shown, hits] = [operations, faults].map((value) => value.toLocaleString('en'));
  return `${shown} answered operations during ${hits} faults, in ${plural(runs, 'run')}`;
}
