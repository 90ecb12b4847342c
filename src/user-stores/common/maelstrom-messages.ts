import type { Json } from '../../../checker/core/history/event.ts';
import { NOT_SUPPORTED } from '../../../workloads/workload.ts';
import { maskError } from './client/session/client-error.ts';

/** The body of a message of Maelstrom's protocol. */
export interface MessageBody {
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
  readonly body: MessageBody;
  /**
   * The body as it was printed. `body` has lost digits of long numbers, so only this is passed on.
   */
  readonly text: string;
}

/** An error as a reply. */
export interface ErrorBody extends MessageBody {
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
export function parseLine(line: string): MessageBody | null {
  try {
    const { body } = JSON.parse(line);
    return typeof body?.type === 'string' ? body : null;
  } catch {
    return null;
  }
}

/** Whether the reply is an error, and has this code if one is given. */
export function isError(reply: MessageBody, code?: number): reply is ErrorBody {
  return reply.type === 'error' && (code === undefined || reply.code === code);
}

export function isDefinite({ code }: ErrorBody): boolean {
  return DEFINITE_CODES.has(code);
}

/** Whether the reply to a read says that the key has no value, which is no failure. */
export function isMissingKey(reply: MessageBody): boolean {
  return isError(reply, ERROR_CODES.keyDoesNotExist);
}

/** Whether the reply to a cas says that the key has another value than `from`. */
export function isMismatch(reply: MessageBody, from: Json): boolean {
  // If `from` is null, a missing key matches: the store just cannot create a key by cas.
  return isError(reply, ERROR_CODES.preconditionFailed) || (isMissingKey(reply) && from !== null);
}

/** The error as the history records it. */
export function nameError({ code, text }: ErrorBody): string {
  if (code === ERROR_CODES.notSupported) return NOT_SUPPORTED;
  return typeof text === 'string' ? maskError(text) : (text ?? `error ${code}`);
}

const STRING_OR_BRACKET = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]]/g;

/**
 * Returns the messages that a program printed in one line; null if there is something else. There
 * are several if threads print at the same time: Python, for example, writes the end of a line
 * separately.
 */
export function parseMessages(line: string): readonly Message[] | null {
  const message = parseUsualMessage(line) ?? parseMessage(line);
  if (message !== null) return [message];
  const messages = splitObjects(line).map(parseMessage);
  return messages.includes(null) ? null : messages.filter((each) => each !== null);
}

const USUAL_HEAD = /^\{"src": ?"(\w+)", ?"dest": ?"(\w+)", ?"body": ?(?=\{)/;

/** Most programs print the body last, so its text needs no search. */
function parseUsualMessage(line: string): Message | null {
  const [head, src, dest] = USUAL_HEAD.exec(line) ?? [];
  if (!head || !src || !dest || !line.endsWith('}}')) return null;
  const text = line.slice(head.length, -1);
  try {
    const body = JSON.parse(text);
    return typeof body.type === 'string' ? { src, dest, body, text } : null;
  } catch {
    return null;
  }
}

function parseMessage(text: string): Message | null {
  try {
    const { src, dest, body } = JSON.parse(text);
    const isMessage = typeof dest === 'string' && typeof body?.type === 'string';
    return isMessage ? { src, dest, body, text: extractBody(text) } : null;
  } catch {
    return null;
  }
}

/** The text of the object `body` in the JSON of a message. */
function extractBody(message: string): string {
  let text = '';
  let name = '';
  let from = 0;
  let depth = 0;
  for (const { 0: token, index } of message.matchAll(STRING_OR_BRACKET)) {
    if (token === '{' || token === '[') {
      depth += 1;
      if (depth === 2) from = index;
    } else if (token === '}' || token === ']') {
      depth -= 1;
      if (depth === 1 && JSON.parse(name) === 'body') text = message.slice(from, index + 1);
    } else if (depth === 1) name = token;
  }
  return text;
}

/** Splits a text after each object that is complete. */
function splitObjects(text: string): string[] {
  const objects: string[] = [];
  let from = 0;
  let depth = 0;
  let isInString = false;
  for (let i = 0; i < text.length; i++) {
    const character = text[i];
    if (character === '"') isInString = !isInString;
    else if (isInString) i += character === '\\' ? 1 : 0;
    else if (character === '{') depth += 1;
    else if (character === '}') {
      depth -= 1;
      if (depth !== 0) continue;
      objects.push(text.slice(from, i + 1));
      from = i + 1;
    }
  }
  return [...objects, text.slice(from)].filter((each) => each.trim() !== '');
}

/** Shorter numbers without an exponent are exact in JavaScript. */
const MAYBE_LONG = /\d[\d.]{15}|\d[eE]/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/**
 * Begins with a code point that Unicode reserves for internal use, so no text of a program has it.
 */
const MARK = '\uFDD0number ';
const MARKED = new RegExp(`"${MARK}([\\d.eE+-]+)"`, 'g');

/**
 * Like `JSON.parse`, but a number that JavaScript would round becomes a string of its digits, as in
 * histories.
 */
export function parseWithDigits(json: string): Json {
  return JSON.parse(quoteLongNumbers(json, ''));
}

/**
 * Like `parseWithDigits`, but these strings differ from all others, and `stringifyMarked` writes
 * them as numbers.
 */
export function parseMarked(json: string): Json {
  return JSON.parse(quoteLongNumbers(json, MARK));
}

export function stringifyMarked(value: unknown): string {
  return JSON.stringify(value).replace(MARKED, '$1');
}

function quoteLongNumbers(json: string, prefix: string): string {
  if (!MAYBE_LONG.test(json)) return json;
  return json.replace(STRING_OR_NUMBER, (token) =>
    token.startsWith('"') || isExact(token) ? token : `"${prefix}${token}"`,
  );
}

function isExact(token: string): boolean {
  const number = Number(token);
  const isSafe = Math.abs(number) <= Number.MAX_SAFE_INTEGER;
  return isSafe && significantDigits(token) === significantDigits(String(number));
}

function significantDigits(number: string): string {
  return number.replace(/[eE].*|\D/g, '').replace(/^0+|0+$/g, '');
}
