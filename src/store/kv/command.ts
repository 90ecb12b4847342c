/** Any JSON value. */
export type Value =
  | null
  | boolean
  | number
  | string
  | readonly Value[]
  | { readonly [k: string]: Value };

/** A request to the store. A key without a value reads as `null`. */
export type Command =
  /** Opens a session. The result is the session's id: the log index of this command. */
  | { readonly op: 'open' }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: Value }
  /** Writes `to` if the current value equals `from`. `null` stands for no value. */
  | { readonly op: 'cas'; readonly key: string; readonly from: Value; readonly to: Value }
  | { readonly op: 'delete'; readonly key: string }
  /** Appends `value` to the list at `key`. A key without a value counts as an empty list. */
  | { readonly op: 'append'; readonly key: string; readonly value: Value };

/** The result of a command. A command that failed has changed nothing. */
export type KvResult =
  | { readonly ok: true; readonly value: Value }
  | {
      readonly ok: false;
      readonly error: 'mismatch' | 'unknown_session' | 'stale_sequence' | 'bad_request';
    };
