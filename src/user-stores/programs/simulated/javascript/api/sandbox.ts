import type { ProgramStart } from '../../thread/messages.ts';
import type { ProgramHost } from '../../thread/program-host.ts';
import type { EventLoop } from '../event-loop.ts';
import type { BundledScript } from '../script.ts';
import type { SharedObjects } from '../shared-objects.ts';

/** What the simulated parts of Node are made from, for one run of a program. */
export interface Sandbox {
  readonly host: ProgramHost;
  readonly loop: EventLoop;
  readonly script: BundledScript;
  readonly start: ProgramStart;
  readonly objects: SharedObjects;
  /** What the program has tried to use, although it cannot be simulated. */
  readonly refused: Set<string>;
  /** Called with the exception that ends the program, after its stack was read. */
  onCrash?: (error: unknown) => void;
  /** Calls `cleanup` after the program has ended. */
  onEnd(cleanup: () => void): void;
}

/** A function that a program passes to us. */
export type Callback = (...args: unknown[]) => unknown;

/** An error with a `code`, like those of Node. */
export function withCode<E extends Error>(code: string, error: E): E & { code: string } {
  return Object.assign(error, { code });
}

/**
 * Checks a callback argument as Node does.
 *
 * @throws TypeError as Node does
 */
export function requireCallback(value: unknown): Callback {
  if (typeof value === 'function') return value as Callback;
  const message = `The "callback" argument must be of type function. Received ${typeof value}`;
  throw withCode('ERR_INVALID_ARG_TYPE', new TypeError(message));
}
