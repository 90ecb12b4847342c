/**
 * Waits for conditions, and lists what this thread is waiting for, so that a command can show it. A
 * thread makes one run at a time, so the list needs no owner. Nothing but the display may depend on
 * it.
 */
import type { Clock } from './clock.ts';
import type { Machine } from './machine.ts';
import { NS_PER_MS } from './time.ts';

/** A shorter wait is not worth a line. */
const SHOWN_AFTER_MS = 5000;
const PAUSE_MS = 50;

/** Begin one with `using`, so that it ends with its block. @internal */
export interface Wait extends Disposable {
  /** Says why an attempt has failed. */
  note(error: string): void;
}

/**
 * Counts errors. Those that differ only in numbers, such as the IDs of requests, are of one kind.
 */
class ErrorCounts {
  mostFrequent: string | undefined;
  #most = 0;
  readonly #counts = new Map<string, number>();

  add(error: string): void {
    const kind = error.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    if (count < this.#most) return;
    this.#most = count;
    this.mostFrequent = error;
  }
}

/** In the order of their beginnings. */
const open = new Set<{ readonly ofClients: ErrorCounts; describe(): string | undefined }>();

/**
 * @param goal follows the words "waiting for"
 * @param limitMs counts from now. A function, if progress moves the limit
 * @internal
 */
export function beginWait(
  goal: string,
  time: Pick<Clock, 'nowNs'> | Pick<Machine, 'nowMs'>,
  limitMs: number | (() => number),
): Wait {
  const nowMs = () => ('nowMs' in time ? time.nowMs() : time.nowNs() / NS_PER_MS);
  const startMs = nowMs();
  const [own, ofClients] = [new ErrorCounts(), new ErrorCounts()];
  const describe = () => {
    const waitedMs = nowMs() - startMs;
    if (waitedMs < SHOWN_AFTER_MS) return undefined;
    const limitS = Math.round((typeof limitMs === 'number' ? limitMs : limitMs()) / 1000);
    const error = own.mostFrequent ?? ofClients.mostFrequent;
    const why = error === undefined ? '' : `; most often: ${error}`;
    return `waiting for ${goal}, ${Math.floor(waitedMs / 1000)} of at most ${limitS} s${why}`;
  };
  const entry = { ofClients, describe };
  open.add(entry);
  return { note: (error) => own.add(error), [Symbol.dispose]: () => open.delete(entry) };
}

/** Knows when what a wait is about has last come closer. @internal */
export interface Progress {
  /** That moment, or the start of the wait if that is later. */
  countFrom(startNs: number): number;
}

/** How long and how often `poll` looks. @internal */
export interface Polling {
  readonly time: Clock | Pick<Machine, 'nowMs' | 'sleep'>;
  /** Default: none */
  readonly limitMs?: number;
  /** Moves the moment from which the limit counts, if progress earns more time. */
  readonly progress?: Progress | undefined;
  /** Ends the wait early. */
  readonly isOver?: () => boolean;
  /** A function, if the pause must end at a certain time. Default: 50 */
  readonly pauseMs?: number | (() => number);
  /** As in `beginWait`. Without it, the wait is not shown. */
  readonly goal?: string;
}

/**
 * Waits until a condition holds. It looks at least once, and once more when the time is over.
 *
 * @param holds can say why it does not hold yet
 * @returns whether it has held
 */
export async function poll(
  holds: (note: Wait['note']) => boolean | Promise<boolean>,
  { time, limitMs = Infinity, isOver, pauseMs = PAUSE_MS, goal, progress }: Polling,
): Promise<boolean> {
  // Whole nanoseconds, because a rounding error would cost the simulator another pause.
  const nowNs = () => ('nowNs' in time ? time.nowNs() : time.nowMs() * NS_PER_MS);
  const startNs = nowNs();
  const findEarnedNs = () => (progress?.countFrom(startNs) ?? startNs) - startNs;
  const findLimitMs = () => limitMs + findEarnedNs() / NS_PER_MS;
  const untilNs = startNs + Math.round(limitMs * NS_PER_MS);
  using wait = goal === undefined ? null : beginWait(goal, time, findLimitMs);
  while (!(await holds((error) => wait?.note(error)))) {
    if (isOver?.() || nowNs() >= untilNs + findEarnedNs()) return false;
    await time.sleep(typeof pauseMs === 'number' ? pauseMs : pauseMs());
  }
  return true;
}

/** Like `poll`, but returns what the last look has found. */
export async function pollFor<T>(
  look: () => T | Promise<T>,
  isFinal: (found: T, note: Wait['note']) => boolean,
  polling: Polling,
): Promise<T> {
  let found!: T;
  await poll(async (note) => {
    found = await look();
    return isFinal(found, note);
  }, polling);
  return found;
}

/** A wait that notes no error of its own shows those that the clients of the run got meanwhile. */
export function noteClientError(error: string): void {
  for (const { ofClients } of open) ofClients.add(error);
}

/** The innermost long wait, with its limit and its most frequent error. */
export function describeWait(): string | undefined {
  return [...open].map((wait) => wait.describe()).findLast(Boolean);
}
