import type { Json } from '../../../../checker/core/history/event.ts';
import type { EmptyReply } from './route.ts';
import type { StoreReply } from './store-client.ts';

/** Which node answered, and the log entry that the answer comes from, as far as known. */
export interface AnswerSource {
  readonly node?: number;
  readonly logIndex?: number;
  readonly term?: number;
}

/**
 * How one operation ended, after all its attempts. `ok`: it happened. `fail`: it certainly did not.
 * `info`: it may have happened, or may still happen later.
 */
export type StoreAnswer =
  | ({ readonly type: 'ok'; readonly value: Json } & AnswerSource)
  | ({ readonly type: 'fail' | 'info'; readonly error: string } & AnswerSource);

export function okAnswer(reply: Extract<StoreReply, { ok: true }>): StoreAnswer {
  const { value, node, logIndex, term } = reply;
  return { type: 'ok', value, node, logIndex, term };
}

/**
 * The answer of an operation that was refused, or got no reply.
 *
 * @param reply null if there was no time for a single attempt
 */
export function errorAnswer(type: 'fail' | 'info', reply: EmptyReply | null): StoreAnswer {
  if (reply === null) return { type, error: 'timeout' };
  const { error, node, logIndex, term } = reply;
  return {
    type,
    error,
    ...(node !== undefined && { node }),
    ...(logIndex !== undefined && { logIndex }),
    ...(term !== undefined && { term }),
  };
}
