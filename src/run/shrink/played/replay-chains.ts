import type { Step } from '../../../nemesis/scenario/scenario.ts';
import { faultActions } from '../../../nemesis/scenario/scenario.ts';
import type { PlayedFault } from './played.ts';

/** Plays some faults of chains again, each at the event for which it has waited. */

/** A single fault has no event to wait for. */
export function followsChains(faults: readonly PlayedFault[]): boolean {
  return faults.length > 1 && faults.every(({ origin }) => origin !== undefined);
}

/**
 * The chains of these faults without their other faults, as one step.
 *
 * @param recovery follows each chain
 */
export function replayChains(faults: readonly PlayedFault[], recovery: Step): Step {
  const chains = [...new Set(faults.flatMap(({ origin }) => origin?.chain ?? []))];
  const steps = chains.flatMap(({ action }) => [...keepFaults({ action }, faults), recovery]);
  return { atMs: 0, action: { type: 'sequence', steps } };
}

function keepFaults(step: Step, faults: readonly PlayedFault[]): readonly Step[] {
  const { action } = step;
  const select = (id: string) => faults.filter(({ origin }) => origin?.id === id);
  switch (action?.type) {
    case 'heal':
      return select(action.what).length > 0 ? [step] : [];
    case 'sequence': {
      const steps = action.steps.flatMap((inner) => keepFaults(inner, faults));
      return faultActions({ steps }).length > 0 ? [{ ...step, action: { ...action, steps } }] : [];
    }
    case 'fault':
      // An ambush has become its kills.
      return select(action.id).map(({ fault, startMs, endMs }, at, all) => ({
        ...step,
        ...(at > 0 && { waitMs: Math.round(startMs - (all[at - 1]?.startMs ?? 0)) }),
        action: {
          ...action,
          fault,
          ...(at > 0 && { id: `${action.id}k${at + 1}` }),
          ...(fault.kind !== action.fault.kind && {
            forMs: Math.round(endMs - startMs),
            until: undefined,
          }),
        },
      }));
    default:
      return [step];
  }
}
