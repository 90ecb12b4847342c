import { UsageError } from '../base/errors.ts';
import { suggest } from '../base/suggest.ts';
import {
  type FaultKind,
  getFaultType,
  getKind,
  listByKind,
  selectKinds,
  toKind,
} from './faults/list.ts';
import { listPlannedFaults, type Scenario } from './scenario/scenario.ts';

/** The built-in kinds of fault, in the order of `--help`. A client may add others. */
export const faultKinds: readonly FaultKind[] = selectKinds(() => true);

/** Removes duplicates and sorts: built-in kinds in the order of `--help`, then the client's. */
export function sortKinds(kinds: readonly FaultKind[]): readonly FaultKind[] {
  return [...new Set([...faultKinds.filter((kind) => kinds.includes(kind)), ...kinds])];
}

/** One sentence about each kind, for `--help` and the report. */
export const FAULT_KINDS: Readonly<Record<string, string>> = Object.fromEntries(
  faultKinds.map((kind) => [kind, getFaultType({ kind }).describe]),
);

/**
 * Parses the value of `--faults`, such as `partition,crash,skew` or `none`.
 *
 * @param own the kinds that the store's client offers
 * @throws UsageError for an unknown kind, with a suggestion and the list of kinds
 */
export function parseKinds(text: string, own: readonly string[] = []): readonly FaultKind[] {
  if (text.trim() === 'none') return [];
  const known = [...faultKinds, ...own.map(toKind)];
  const names = text.split(',').map((name) => toKind(name.trim()));
  for (const name of names) {
    if (known.includes(name)) continue;
    throw new UsageError(
      `--faults: there is no fault '${name}'.${suggest(name, known)} ` +
        `Choose from ${known.join(', ')}, or none.`,
    );
  }
  return known.filter((kind) => names.includes(kind));
}

/** The kinds of fault in a scenario, each once. */
export function listFaultKinds(scenario: Scenario): readonly FaultKind[] {
  return sortKinds(listPlannedFaults(scenario).map(({ fault }) => getKind(fault)));
}

/** Finds two kinds that cannot be in the same run, with the reason. Undefined if there are none. */
export function findConflict(
  kinds: readonly FaultKind[],
): { readonly pair: readonly [FaultKind, FaultKind]; readonly reason: string } | undefined {
  return kinds.flatMap((kind) =>
    listByKind(getFaultType({ kind }).excludes ?? {})
      .filter(([other]) => kinds.includes(other))
      .map(([other, reason]) => ({ pair: [kind, other] as const, reason })),
  )[0];
}
