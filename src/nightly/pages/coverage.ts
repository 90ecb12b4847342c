/** Sorts each kind of fault and each classic into tested or untested, from the state of a night. */

import { type Cell, hasTakenEffect, nameCell, placeClassic } from '../../contract/tried.ts';
import { listClassics } from '../../nemesis/classics/library.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { faultKinds, sortKinds } from '../../nemesis/kinds.ts';
import type { CoverageRow, NightPage } from '../../report/night/night-page-data.ts';
import { listMissing } from '../../run/findings/coverage.ts';
import type { AssessedClaim, NightState } from '../state/night-state.ts';
import { runsIn } from '../tally.ts';

/** Counts only the runs of claims that should hold, from all nights on this version. */
export function listCoverage({ claims, current: { night } }: NightState): NightPage['coverage'] {
  const promises = claims.filter(({ claim }) => claim.expect === 'linearizable');
  const kinds = sortKinds([
    ...faultKinds,
    ...(night.supportedKinds ?? []),
    ...promises.flatMap(({ status }) => status.total.drawn ?? []),
  ]);
  return {
    faults: kinds.map((name) => ({ name, why: explainFault(name, promises, night) })),
    classics: listClassics().map(({ name }) => ({ name, why: explainClassic(name, promises) })),
  };
}

function explainFault(
  kind: FaultKind,
  claims: readonly AssessedClaim[],
  { coverage, kinds = [], supportedKinds }: NightState['current']['night'],
): CoverageRow['why'] {
  const totals = claims.map(({ status }) => status.total);
  if (totals.some(({ faults, spoiled }) => faults[kind] || spoiled?.faults[kind])) return null;
  const idle = listCells(claims).find(
    ({ grid, row, outcome }) => grid === 'single' && row === kind && outcome === 'no effect',
  );
  if (idle) return `no effect as a single fault (${idle.why})`;
  if (totals.some(({ drawn }) => drawn?.includes(kind))) return 'no effect in any run that counts';
  const obstacle = listMissing(coverage)[kind];
  if (obstacle !== undefined) return obstacle;
  if (totals.some(({ avoided }) => avoided?.includes(kind))) return 'left out to avoid a known bug';
  // Only a run shows which faults a scenario has.
  const mayUse = ({ claim, status }: AssessedClaim) =>
    claim.faults?.includes(kind) || (claim.scenario !== undefined && runsIn(status.total) === 0);
  if (kinds.includes(kind) || claims.some(mayUse)) return 'not injected yet';
  return supportedKinds?.includes(kind) === false
    ? 'not available in this setup'
    : 'not requested by any claim';
}

function explainClassic(name: string, claims: readonly AssessedClaim[]): CoverageRow['why'] {
  const cells = listCells(claims).filter((cell) => nameCell(cell) === nameCell(placeClassic(name)));
  if (cells.some(hasTakenEffect)) return null;
  const blind = cells.find(({ outcome }) => outcome === 'blind');
  if (blind) return `played blind (${blind.why})`;
  const missed = cells.find(({ outcome }) => outcome === 'no effect');
  if (missed) return `the intended situation was not reached (${missed.why})`;
  if (claims.every(({ claim }) => claim.scenario !== undefined))
    return 'only played for claims that should hold and have no scenario';
  const obstacle = cells.every(({ why }) => why !== undefined) ? cells[0]?.why : undefined;
  return obstacle ?? 'no night on this version has had the time yet';
}

function listCells(claims: readonly AssessedClaim[]): readonly Cell[] {
  return claims.flatMap(({ status }) => Object.values(status.total.tried?.cells ?? {}));
}
