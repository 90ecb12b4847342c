import type { Json } from '../../../../checker/history/event.ts';
import { sameJson } from '../../../../checker/history/json.ts';
import { stringifyMarked } from '../long-numbers.ts';
import { type Body, ERROR_CODES } from '../messages.ts';
import { unknownType } from './service.ts';

/** What a request does to one key. */
export interface Effect {
  readonly reply: Body;
  /** The new value of the key. Missing if the request writes nothing. */
  readonly written?: Json;
}

const MISSING: Effect = {
  reply: { type: 'error', code: ERROR_CODES.keyDoesNotExist, text: 'key does not exist' },
};

/**
 * Handles a request to a key-value store.
 *
 * @param current the value of the request's key; undefined if it has none
 */
export function handleRequest(body: Body, current: Json | undefined): Effect {
  const { type, value = null, from = null, to = null } = body;
  switch (type) {
    case 'read':
      return current === undefined ? MISSING : { reply: { type: 'read_ok', value: current } };
    case 'write':
      return { reply: { type: 'write_ok' }, written: value };
    case 'cas':
      if (current === undefined && body.create_if_not_exists !== true) return MISSING;
      if (current === undefined || sameJson(current, from)) {
        return { reply: { type: 'cas_ok' }, written: to };
      }
      return { reply: mismatch(current, from) };
    default:
      return { reply: unknownType(body, 'read, write and cas') };
  }
}

function mismatch(current: Json, from: Json): Body {
  const text = `current value ${stringifyMarked(current)} is not ${stringifyMarked(from)}`;
  return { type: 'error', code: ERROR_CODES.preconditionFailed, text };
}
