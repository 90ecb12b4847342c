import type { Value } from '../../kv/command.ts';
import type { ClientErrorCode, ClientRequest } from '../protocol.ts';

/** Maximum length of a key, in UTF-16 code units. */
export const MAX_KEY_LENGTH = 1024;
/** Maximum size of a request, as JSON. */
export const MAX_REQUEST_BYTES: number = 1024 * 1024;
/**
 * Maximum nesting depth of a value. Every server traverses it recursively and must not run out of
 * stack.
 */
export const MAX_VALUE_DEPTH = 64;

/**
 * Checks a request. It came over a socket, so its type guarantees nothing.
 *
 * @returns error code and message, or null if the request is valid
 */
export function checkRequest(request: ClientRequest): [ClientErrorCode, string] | null {
  if (typeof request !== 'object' || request === null) return bad('a request must be an object');
  const { command, session, seq } = request;
  if (typeof command !== 'object' || command === null) return bad('a command must be an object');
  if ((session === undefined) !== (seq === undefined))
    return bad('session and seq must be used together');
  if (session !== undefined && !isCount(session))
    return bad('session must be an integer, at least 1');
  if (seq !== undefined && !isCount(seq)) return bad('seq must be an integer, at least 1');
  if (command.op === 'open') return null;
  if (typeof command.key !== 'string') return bad('key must be a string');
  if (command.key.length > MAX_KEY_LENGTH) {
    return ['too_large', `a key must have at most ${MAX_KEY_LENGTH} characters`];
  }
  switch (command.op) {
    case 'get':
    case 'delete':
      return null;
    case 'put':
    case 'append':
      return checkValue('value', command.value);
    case 'cas':
      return checkValue('from', command.from) ?? checkValue('to', command.to);
    default:
      return bad('op must be open, get, put, cas, delete or append');
  }
}

function checkValue(name: string, value: Value): [ClientErrorCode, string] | null {
  if (value === undefined) return bad(`${name} is missing`);
  if (!isStorable(value, MAX_VALUE_DEPTH)) {
    return bad(
      `${name} must be JSON with finite numbers and at most ${MAX_VALUE_DEPTH} levels deep`,
    );
  }
  return null;
}

/**
 * JSON.parse turns 1e999 into Infinity, which JSON.stringify would turn into null, a different
 * value.
 */
function isStorable(value: Value, depthLeft: number): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object' || value === null) return true;
  if (depthLeft === 0) return false;
  return Object.values(value).every((part) => isStorable(part, depthLeft - 1));
}

function bad(message: string): [ClientErrorCode, string] {
  return ['bad_request', message];
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 1;
}
