import type { Json } from '../../core/history/event.ts';

/** The name of the file with the `WatchRecord`s, in the folder of their history. */
export const WATCHES_FILE = 'watches.jsonl';

/**
 * What a watch promises. `every`: each change, once. `latest`: it may skip and repeat values, but
 * goes back only to a delete that a looked-up value has overtaken.
 * @internal
 */
export type WatchLevel = 'every' | 'latest';

/** One change, as a watch reports it. @internal */
export interface WatchEvent {
  readonly key: string;
  /** Null for a delete. */
  readonly value: Json;
  /** From where a watch can go on after this event, on any node. */
  readonly position?: Json | undefined;
}

/** What a watch delivers. @internal */
export type WatchItem =
  /** It covers all writes that begin from now on. With `oneOrder`, all keys share one order. */
  | { readonly type: 'ready'; readonly level: WatchLevel; readonly oneOrder?: boolean }
  | { readonly type: 'events'; readonly events: readonly WatchEvent[] }
  /** It has delivered all changes up to this position. */
  | { readonly type: 'progress'; readonly position: Json }
  /** The store no longer has the next changes. */
  | { readonly type: 'gap' };

/**
 * What a watch has asked for: one `key`, or all that begin with `prefix`. Default: all keys
 * @internal
 */
export interface WatchRequest {
  readonly type: 'open';
  readonly key?: string;
  readonly prefix?: string;
  /** The position after which it begins. Default: it begins now */
  readonly after?: Json;
  readonly node?: number;
}

/** A watch was closed, or has failed. @internal */
export interface WatchEnd {
  readonly type: 'end';
  readonly error?: string;
}

/** One line of `watches.jsonl`. `watch` names a stream from its `open` to its `end`. @internal */
export type WatchRecord = { readonly watch: number | string; readonly time: number } & (
  | WatchRequest
  | WatchItem
  | WatchEnd
);

export function isWatchLevel(value: unknown): value is WatchLevel {
  return value === 'every' || value === 'latest';
}

/** Whether a watch has asked for this key. */
export function covers({ key, prefix = '' }: WatchRequest, changed: string): boolean {
  return key === undefined ? changed.startsWith(prefix) : changed === key;
}
