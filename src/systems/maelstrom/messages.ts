import type { Json } from '../../../checker/history/event.ts';
import { NOT_SUPPORTED } from '../../../workloads/workload.ts';

/** The body of a message of Maelstrom's protocol. */
export interface Body {
  readonly type: string;
  readonly msg_id?: number;
  readonly in_reply_to?: number;
  readonly [name: string]: Json | undefined;
}

/** What a program prints. */
export interface Message {
  /** Another node or a client if the program forwards a message. */
  readonly src?: Json;
  readonly dest: string;
  readonly body: Body;
  /**
   * The body as it was printed. `body` has lost digits of long numbers, so only this is passed on.
   */
  readonly text: string;
}

/** An error as a reply. */
export interface ErrorBody extends Body {
  readonly type: 'error';
  readonly code?: number;
  readonly text?: string;
}

/** The codes of errors that mean more than a failure. */
export const ERROR_CODES = {
  notSupported: 10,
  keyDoesNotExist: 20,
  preconditionFailed: 22,
} as const;

/**
 * After these errors, the operation certainly was not done, and will not be. Nobody knows after any
 * other.
 */
const DEFINITE_CODES: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/** Returns the body of the message in a line; null if the line is not a message. */
export function parseLine(line: string): Body | null {
  try {
    const { body } = JSON.parse(line);
    return typeof body?.type === 'string' ? body : null;
  } catch {
    return null;
  }
}

/** Whether the reply is an error, and has this code if one is given. */
export function isError(reply: Body, code?: number): reply is ErrorBody {
  return reply.type === 'error' && (code === undefined || reply.code === code);
}

export function isDefinite({ code }: ErrorBody): boolean {
  return DEFINITE_CODES.has(code);
}

/** Whether the reply to a read says that the key has no value, which is no failure. */
export function isMissingKey(reply: Body): boolean {
  return isError(reply, ERROR_CODES.keyDoesNotExist);
}

/** Whether the reply to a cas says that the key has another value than `from`. */
export function isMismatch(reply: Body, from: Json): boolean {
  // If `from` is null, a missing key matches: the store just cannot create a key by cas.
  return isError(reply, ERROR_CODES.preconditionFailed) || (isMissingKey(reply) && from !== null);
}

/** The error as the history records it. */
export function nameError({ code, text }: ErrorBody): string {
  return code === ERROR_CODES.notSupported ? NOT_SUPPORTED : (text ?? `error ${code}`);
}
