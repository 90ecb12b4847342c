import { shortestFaultPhaseMs } from '../../nemesis/draw/draw.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { planPhases, shortestDurationMs } from './phases.ts';

/** What the seed's choice needs at least: one kind of outage. */
const MIN_KINDS: readonly FaultKind[] = ['crash'];
/** A run that has to be made longer for the seed's choice gets time for a mix like this. */
const USUAL_KINDS: readonly FaultKind[] = ['partition', 'crash', 'pause'];

/**
 * The length of a run for which the user chose none: the usual one, unless its faults need more
 * time.
 *
 * @param kinds undefined if the seed draws them
 */
export function chooseDurationMs(
  usualMs: number,
  electionTimeoutMs: number,
  kinds: readonly FaultKind[] | undefined,
): number {
  if (kinds?.length === 0) return usualMs;
  if (neededDurationMs(electionTimeoutMs, kinds ?? MIN_KINDS) <= usualMs) return usualMs;
  return neededDurationMs(electionTimeoutMs, kinds ?? USUAL_KINDS);
}

/** The shortest run in which these faults last long enough for an election. */
export function neededDurationMs(electionTimeoutMs: number, kinds: readonly FaultKind[]): number {
  return shortestDurationMs(shortestFaultPhaseMs({ kinds, electionTimeoutMs }));
}

/**
 * The election timeout by which faults are timed so that they fit into a run: the store's own, or a
 * shorter one.
 */
export function fitElectionTimeoutMs(
  durationMs: number,
  electionTimeoutMs: number,
  kinds: readonly FaultKind[],
): number {
  const share =
    planPhases(durationMs).faultsMs / shortestFaultPhaseMs({ kinds, electionTimeoutMs });
  return Math.floor(electionTimeoutMs * Math.min(1, share));
}
