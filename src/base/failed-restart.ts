import { HarnessError } from './errors.ts';
import type { NodeId } from './network.ts';
import { formatSeconds, NS_PER_MS } from './time.ts';

/**
 * Many programs answer first, and then read their disk. An exit so soon after the first answer is
 * part of the start.
 */
const SETTLE_MS = 2000;

/**
 * A node did not start again after a fault had stopped it. Unlike a `HarnessError`, this is a
 * finding about the store.
 */
export class RestartError extends Error {
  override readonly name = 'RestartError';
  readonly node: NodeId;

  /** @param message what the node did, with the last lines of its log */
  constructor(node: NodeId, message: string) {
    super(message);
    this.node = node;
  }
}

/**
 * When a node ended, as the end of a sentence.
 *
 * @param servedMs how long ago it first answered after its restart; null if it never did
 * @returns null if its start was over by then
 */
export function describeStartMoment(servedMs: number | null): string | null {
  if (servedMs === null) return 'while it was starting again';
  const seconds = formatSeconds(servedMs * NS_PER_MS, 1);
  return servedMs < SETTLE_MS ? `just after it had started again (${seconds})` : null;
}

/**
 * The error for a node on a real disk that did not start again. A full disk is a problem of the
 * machine, and says nothing about the store.
 *
 * @param message what the node did, with the end of its log and the line about a full disk, if any
 */
export function blameFailedRestart(node: NodeId, message: string): RestartError | HarnessError {
  return mentionsFullDisk(message) ? new HarnessError(message) : new RestartError(node, message);
}

/** Whether a log says that the disk is full. Only the simulator fills disks on purpose. */
export function mentionsFullDisk(log: string): boolean {
  return /no space left on device|ENOSPC/i.test(log);
}
