import type { HistoryEvent } from '../../../checker/index.ts';
import { isRead } from '../../../workloads/workload.ts';
import { UsageError } from '../../base/errors.ts';
import type { PhaseName, PhaseRecord } from '../records/results.ts';
import type { RunConfig } from './config.ts';

/** How a run's duration is divided, in ms. */
export interface PhasePlan {
  /** A minimum. A longer warm-up delays the other phases, and does not shorten them. */
  readonly warmUpMs: number;
  readonly faultsMs: number;
  /** The healed phase is extended if it has too few operations after this time. */
  readonly healedMs: number;
}

/** A phase with fewer ok reads or ok writes proves nothing. */
export const MIN_OK = 5;
/** A phase that needs more than its planned time is extended in steps of this length. */
export const DELAY_STEP_MS = 500;

/** A shorter run has no time for two faults aimed at the leader. */
export const MIN_DURATION_MS = 10_000;
/**
 * The duration is limited because the whole history is checked after the run. Without chains, the
 * whole scenario is also drawn before the run.
 */
const MAX_DURATION_MS: number = 24 * 3_600_000;

/**
 * A tenth of the time for the warm-up and a sixth for recovery, up to a limit. The faults get the
 * rest.
 *
 * @param option the name of the duration in errors
 * @throws UsageError if the duration is too short or too long
 */
export function planPhases(durationMs: number, option = '--duration'): PhasePlan {
  if (durationMs < MIN_DURATION_MS) {
    throw new UsageError(`${option} must be at least ${MIN_DURATION_MS / 1000}s`);
  }
  if (durationMs > MAX_DURATION_MS) {
    throw new UsageError(`${option} must be at most 24h. For many runs in a row, use nightly.`);
  }
  const warmUpMs = Math.min(5000, Math.round(durationMs / 10));
  const healedMs = Math.min(10_000, Math.round(durationMs / 6));
  return { warmUpMs, healedMs, faultsMs: durationMs - warmUpMs - healedMs };
}

/** The shortest duration of a run, in whole seconds, that leaves this much time for faults. */
export function shortestDurationMs(faultsMs: number): number {
  let durationMs = MIN_DURATION_MS;
  while (planPhases(durationMs).faultsMs < faultsMs) durationMs += 1000;
  return durationMs;
}

/** The length of a warm-up that has enough operations after `enoughMs`, ignoring its limit. */
export function findWarmUpMs({ warmUpMs }: PhasePlan, enoughMs: number): number {
  return enoughMs <= warmUpMs ? warmUpMs : Math.ceil(enoughMs / DELAY_STEP_MS) * DELAY_STEP_MS;
}

/** Whether the workload of a run has reads, so that each phase needs some. */
export function needsReads(
  reads: readonly string[],
  { consistency }: Pick<RunConfig, 'consistency'>,
): boolean {
  return reads.length > 0 || consistency !== undefined;
}

export function hasEnoughOperations(
  { okReads, okWrites }: PhaseRecord,
  hasReads: boolean,
): boolean {
  return okWrites >= MIN_OK && (okReads >= MIN_OK || !hasReads);
}

/**
 * The phases of a run, read from the notes in its history, and what clients achieved in each.
 *
 * @param reads the operations that count as reads
 * @param endNs when the last phase ended
 */
export function phasesOf(
  history: readonly HistoryEvent[],
  reads: readonly string[],
  hasReads: boolean,
  endNs: number,
): readonly PhaseRecord[] {
  const phases: { -readonly [K in keyof PhaseRecord]: PhaseRecord[K] }[] = [];
  for (const { process, type, f, value, time: atNs = 0 } of history) {
    const current = phases.at(-1);
    if (process === 'nemesis' && f === 'phase') {
      if (current !== undefined) current.endNs = atNs;
      const none = { okReads: 0, okWrites: 0, fail: 0, info: 0 };
      phases.push({ name: value as PhaseName, startNs: atNs, endNs, ...none });
    } else if (current !== undefined && process !== 'nemesis' && type !== 'invoke') {
      const answers = isRead({ f, value }, reads) ? 'okReads' : 'okWrites';
      current[type === 'ok' ? answers : type] += 1;
      if (hasEnoughOperations(current, hasReads)) current.enoughNs ??= atNs;
    }
  }
  return phases;
}
