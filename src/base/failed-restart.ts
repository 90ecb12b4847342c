import { stripVTControlCharacters } from 'node:util';
import type { Harm } from './blame.ts';
import type { NodeId } from './network.ts';
import { matchesMasked } from './secrets/known-secrets.ts';
import { formatSeconds, NS_PER_MS } from './time.ts';

/**
 * Many programs answer first, and then read their disk. An exit so soon after the first answer is
 * part of the start.
 */
export const SETTLE_MS = 2000;

/** How a node has ended by itself, or has failed to start. */
export interface NodeEnd {
  /** What it did, as a sentence with its name and without the period. */
  readonly what: string;
  /** The line that names the exception or panic, if that is known to have ended it. */
  readonly thrown?: string;
  /** Whether it exited with a code. Otherwise the last lines of its log may be chance. */
  readonly hasExited: boolean;
  /** Its exit code, as a shell shows it. Missing in runs of older versions. */
  readonly code?: number;
  /** Missing unless a container has exited. @internal */
  readonly harm?: Harm;
  /** What to try, in sentences. */
  readonly advice?: string;
  /** Its stack, or the end of its log. */
  readonly output: readonly string[];
  /** The entry of its log that says why it has ended, if the last lines alone do not. @internal */
  readonly cause?: readonly string[];
}

/** The output of a node's end, after the entry with its cause. */
export function listShownLines({ output, cause = [] }: NodeEnd): readonly string[] {
  const shown = output.map((line) => stripVTControlCharacters(line));
  const before = cause.filter((line) => !shown.includes(line));
  return before.length === 0 ? output : [...before, '…', ...output];
}

/**
 * A node did not start again after a fault had stopped it. Unlike a `HarnessError`, this is a
 * finding about the store.
 */
export class RestartError extends Error {
  override readonly name = 'RestartError';
  readonly node: NodeId;
  readonly end: NodeEnd;

  /** @param message what the node did, with the last lines of its log */
  constructor(node: NodeId, message: string, end: NodeEnd) {
    super(message);
    this.node = node;
    this.end = end;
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

/** Whether a log says that the disk is full. Only the simulator fills disks on purpose. */
export function mentionsFullDisk(log: string): boolean {
  return matchesMasked(/no space left on device|ENOSPC/i, log);
}
