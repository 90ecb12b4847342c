/** How long a run waits for its store. The waits and the verdict use the same times. */
import { findRecoveryMs } from '../findings/failure-sites.ts';
import type { RunConfig } from './config.ts';

const MIN_WAIT_MS = 30_000;
/** A wait lasts at least this many operation timeouts. */
export const TIMEOUTS_PER_WAIT = 15;

/** How long a healthy store has for an answer. */
export function findPatienceMs({
  operationTimeoutMs,
}: Pick<RunConfig, 'operationTimeoutMs'>): number {
  return Math.max(MIN_WAIT_MS, TIMEOUTS_PER_WAIT * operationTimeoutMs);
}

/**
 * The length of a full wait: like `findPatienceMs`, but for a store that may need elections first.
 * A fast clock does not shorten it.
 */
export function findWholeWaitMs(
  config: Pick<RunConfig, 'operationTimeoutMs' | 'electionTimeoutMs'>,
): number {
  return Math.max(findPatienceMs(config), findRecoveryMs(config.electionTimeoutMs));
}
