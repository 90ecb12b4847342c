import type { Json } from '../../../../../checker/core/history/event.ts';
import type { Clock } from '../../../../base/clock.ts';
import type { StoreClient, StoreReply, StoreRequest } from '../store-client.ts';

/** A request that the scripted client has received. */
export interface Asked {
  readonly node: number;
  readonly atMs: number;
  readonly request: StoreRequest;
}

/** A clock for a single process. It advances only when the process sleeps. */
export class LoneClock implements Clock {
  #nowNs = 0;

  nowNs(): number {
    return this.#nowNs;
  }

  sleep(durationMs: number): Promise<void> {
    this.#nowNs += durationMs * 1_000_000;
    return Promise.resolve();
  }
}

/** Answers a request. `asked` is the number of earlier requests. */
export type Script = (node: number, request: StoreRequest, asked: number) => StoreReply;

/**
 * A store that answers by script. An answer takes 1 ms, a `timeout` as long as the client waits.
 */
export class ScriptedClient implements StoreClient {
  readonly nodes: readonly number[] = [1, 2, 3];
  readonly clock: LoneClock = new LoneClock();
  readonly asked: Asked[] = [];
  readonly #script: Script;

  constructor(script: Script) {
    this.#script = script;
  }

  async request(node: number, request: StoreRequest, timeoutMs: number): Promise<StoreReply> {
    this.asked.push({ node, atMs: this.clock.nowNs() / 1e6, request });
    const reply = this.#script(node, request, this.asked.length - 1);
    await this.clock.sleep(!reply.ok && reply.error === 'timeout' ? timeoutMs : 1);
    return reply;
  }

  /** The nodes asked, in order. */
  get route(): readonly number[] {
    return this.asked.map((each) => each.node);
  }

  /** All requests except `open`. */
  get commands(): readonly StoreRequest[] {
    return this.asked.map((each) => each.request).filter((each) => each.command.op !== 'open');
  }
}

export function ok(node: number, value: Json = null): StoreReply {
  return { ok: true, node, value, logIndex: 7, term: 2 };
}

/** The node refused: the request has no effect, now or later. */
export function refusal(node: number, error: string, leader?: number): StoreReply {
  const hint = leader === undefined ? {} : { leader };
  return { ok: false, error, definite: true, node, ...hint };
}

/** The request was sent, but no answer came. */
export const SILENCE: StoreReply = { ok: false, error: 'timeout', definite: false };

/** The request was never sent. */
export const NO_CONNECTION: StoreReply = { ok: false, error: 'no_connection', definite: true };

/**
 * Opens sessions 40, 41, …; `script` answers everything else, and its `asked` does not count the
 * opens.
 */
export function openingSessions(script: Script): Script {
  let opens = 0;
  return (node, request, asked) => {
    if (request.command.op !== 'open') return script(node, request, asked - opens);
    opens += 1;
    return ok(node, 39 + opens);
  };
}
