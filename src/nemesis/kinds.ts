import { UsageError } from '../base/errors.ts';
import { suggest } from '../base/suggest.ts';
import { FAULT_TYPES, type FaultKind } from './faults/list.ts';
import { faultActions, type Scenario } from './scenario/scenario.ts';

/** All kinds of fault, in the order of `--help`. */
export const faultKinds: readonly FaultKind[] = Object.keys(FAULT_TYPES) as FaultKind[];

/** One sentence about each kind, for `--help` and the report. */
export const FAULT_KINDS: Readonly<Record<string, string>> = Object.fromEntries(
  faultKinds.map((kind) => [kind, FAULT_TYPES[kind].describe]),
);

/**
 * Parses the value of `--faults`, such as `partition,crash,skew` or `none`.
 *
 * @throws UsageError for an unknown kind, with a suggestion and the list of kinds
 */
export function parseKinds(text: string): readonly FaultKind[] {
  if (text.trim() === 'none') return [];
  const names = text.split(',').map((name) => name.trim());
  for (const name of names) {
    if (faultKinds.some((kind) => kind === name)) continue;
    throw new UsageError(
      `--faults: there is no fault '${name}'.${suggest(name, faultKinds)} ` +
        `Choose from ${faultKinds.join(', ')}, or none.`,
    );
  }
  return faultKinds.filter((kind) => names.includes(kind));
}

/** The kinds of fault in a scenario, each once. */
export function listFaultKinds(scenario: Scenario): readonly FaultKind[] {
  const actions = faultActions(scenario);
  return faultKinds.filter((kind) => actions.some(({ fault }) => fault.kind === kind));
}
