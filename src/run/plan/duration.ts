import type { System } from '../../contract/system.ts';
import { shortestFaultPhaseMs } from '../../nemesis/draw/draw.ts';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { planPhases, shortestDurationMs } from './phases.ts';

export const USUAL_DURATION_MS = 60_000;
/** A short run has time for this many elections. More seeds find more bugs than longer runs do. */
const SHORT_RUN = { elections: 80, minMs: 30_000 };
/** Faults timed by a shorter failover are over before their effect can be measured. */
const MIN_FAILOVER_MS = 150;

/** Randomly chosen faults need time for at least one kind of disruption. */
const MIN_KINDS: readonly FaultKind[] = ['crash'];
/** A run that must be extended for randomly chosen faults gets time for a mix like this. */
const USUAL_KINDS: readonly FaultKind[] = ['partition', 'crash', 'pause'];

/** The store's election timeout in real time. */
export function findTrueElectionMs({
  electionTimeoutMs,
  speed = 1,
}: Pick<System, 'electionTimeoutMs' | 'speed'>): number {
  return Math.min(
    electionTimeoutMs,
    Math.max(MIN_FAILOVER_MS, Math.ceil(electionTimeoutMs / speed)),
  );
}

/** The election timeout by which faults are timed: the measured one, if that is shorter. */
export function findFailoverMs({
  failoverMs,
  ...store
}: Pick<System, 'electionTimeoutMs' | 'failoverMs' | 'speed'>): number {
  const electionTimeoutMs = findTrueElectionMs(store);
  return Math.min(electionTimeoutMs, Math.max(MIN_FAILOVER_MS, failoverMs ?? electionTimeoutMs));
}

/** A minute, or less for a store whose elections were measured and are quick. */
export function findUsualDurationMs({ failoverMs = USUAL_DURATION_MS }: System): number {
  const shortMs = 1000 * Math.ceil((SHORT_RUN.elections * failoverMs) / 1000);
  return Math.min(USUAL_DURATION_MS, Math.max(SHORT_RUN.minMs, shortMs));
}

/**
 * The duration of a run if the user chose none: the usual duration, unless the faults need more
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
