import type { Json } from '../../../../checker/core/history/event.ts';
import type { Clock } from '../../../base/clock.ts';

/** A command to the store. Keys are strings, values are JSON. */
export type StoreCommand =
  | { readonly op: 'open' }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put'; readonly key: string; readonly value: Json }
  | { readonly op: 'cas'; readonly key: string; readonly from: Json; readonly to: Json }
  | { readonly op: 'delete'; readonly key: string }
  | { readonly op: 'append'; readonly key: string; readonly value: Json };

/** `session` and `seq` stay the same over all retries of one operation. */
export interface StoreRequest {
  readonly session?: number;
  readonly seq?: number;
  readonly command: StoreCommand;
}

export type StoreReply =
  | {
      readonly ok: true;
      readonly node: number;
      readonly value: Json;
      readonly logIndex: number;
      readonly term: number;
    }
  | {
      readonly ok: false;
      /**
       * From the node: `not_leader`, `mismatch`, … Without an answer: `no_connection`,
       * `connection_lost` or `timeout`.
       */
      readonly error: string;
      /** True if this request certainly had no effect and will have none. */
      readonly definite: boolean;
      /** The node that answered; undefined if none did. */
      readonly node?: number;
      /** The leader, as far as the answering node knows. */
      readonly leader?: number;
      readonly logIndex?: number;
      readonly term?: number;
    };

/** Sends requests of one client to the nodes. @internal */
export interface StoreClient {
  /** Nodes that can be asked, in ascending order. */
  readonly nodes: readonly number[];
  readonly clock: Clock;
  /**
   * Sends one request to one node, without retries. Never rejects: a missing answer is an error
   * reply. It is `definite` only if the request was never sent (`no_connection`).
   */
  request(node: number, request: StoreRequest, timeoutMs: number): Promise<StoreReply>;
}
