import { AsyncResource } from 'node:async_hooks';
import {
  isWatchLevel,
  type WatchEnd,
  type WatchEvent,
  type WatchItem,
} from '../../../../../checker/other-criteria/watches/records.ts';
import type { Invocation, WatchStream } from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import type { Connection, UserClient } from '../user-client.ts';
import { showAnswer, toValue } from './answers.ts';
import { errorText } from './client-error.ts';

const READY_FIX =
  "First yield { ready: 'every' } or { ready: 'latest' }, once the store has confirmed the watch";
const ITEM_FIX =
  'After ready, yield lists such as [{ key, value, position }], { progress: position } or { gap: true }';

export function isAsyncIterable(value: unknown): value is AsyncIterable<unknown> {
  return typeof Object(value)[Symbol.asyncIterator] === 'function';
}

/**
 * The body of a generator runs in the context of whoever asks for its next item. This keeps it in
 * the current one, with the links and the guard of its client. Anything else is returned as it is.
 */
export function keepContext(items: unknown): unknown {
  if (!isAsyncIterable(items)) return items;
  const iterator = items[Symbol.asyncIterator]();
  const next = AsyncResource.bind(async () => await iterator.next());
  const end = AsyncResource.bind(async () => (await iterator.return?.()) ?? { done: true });
  return { [Symbol.asyncIterator]: () => ({ next, return: end }) };
}

/**
 * Calls the method `watch`, and checks the form of all that it yields.
 *
 * @throws UsageError if it is no async generator
 */
export async function openWatch(
  { name }: UserClient,
  connection: Connection,
  { key: prefix = '', value: after }: Invocation,
): Promise<WatchStream> {
  const controller = new AbortController();
  const { signal } = controller;
  const items = keepContext(
    await connection.watch?.(prefix, {
      ...(after !== null && { after: structuredClone(after) }),
      signal,
    }),
  );
  if (!isAsyncIterable(items))
    throw new UsageError(
      `${name}: watch is not an async generator. Write: async *watch(prefix, { after, signal }) { … }`,
    );
  const iterator = items[Symbol.asyncIterator]();
  let isReady = false;
  let endWait: (end: WatchEnd) => void = () => {};
  const read = async (): Promise<WatchItem | WatchEnd> => {
    try {
      const { done, value } = await iterator.next();
      const item = done ? ({ type: 'end' } as const) : toItem(name, value, isReady);
      isReady = true;
      return item;
    } catch (error) {
      if (error instanceof UsageError) throw error;
      return { type: 'end', error: errorText(error) };
    }
  };
  return {
    next: () =>
      new Promise((resolve, reject) => {
        endWait = resolve;
        if (signal.aborted) resolve({ type: 'end' });
        else read().then(resolve, reject);
      }),
    close: () => {
      endWait({ type: 'end' });
      controller.abort();
      iterator.return?.().catch(() => {});
    },
  };
}

function toItem(name: string, yielded: unknown, isReady: boolean): WatchItem {
  const tell = (shown: string) => `${name}: watch yielded ${shown}`;
  const refuse = (what: unknown, fix: string) =>
    new UsageError(`${tell(showAnswer(what))}. ${fix}.`);
  const { ready: level, oneOrder, progress, gap } = Object(yielded);
  if (gap === true) return { type: 'gap' };
  if (!isReady) {
    if (!isWatchLevel(level)) throw refuse(yielded, READY_FIX);
    return { type: 'ready', level, ...(oneOrder === true && { oneOrder }) };
  }
  if (progress !== undefined) return { type: 'progress', position: toValue(progress, tell) };
  if (!Array.isArray(yielded)) throw refuse(yielded, ITEM_FIX);
  const events = yielded.map((event): WatchEvent => {
    const { key, value, position = null } = Object(event);
    if (typeof key !== 'string' || value === undefined)
      throw refuse(
        event,
        'An event needs its key as a string, and its value, which is null for a delete',
      );
    return {
      key,
      value: toValue(value, tell),
      ...(position !== null && { position: toValue(position, tell) }),
    };
  });
  return { type: 'events', events };
}
