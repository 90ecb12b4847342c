import type { Random } from '../../../base/random.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Refusal, Route } from './route.ts';
import type { StoreClient, StoreReply, StoreRequest } from './store-client.ts';

/** Each attempt gets a quarter of the operation's time, so that one silent node does not use it all up. */
const ATTEMPTS_PER_OPERATION = 4;

/** The pause after a refusal doubles each time, up to the longest. Jitter then adds up to 100%. */
const FIRST_PAUSE_MS = 20;
const LONGEST_PAUSE_MS = 160;

export interface RetryOptions {
  readonly client: StoreClient;
  readonly route: Route;
  readonly random: Random;
  /** For one operation, including all its attempts. */
  readonly timeoutMs: number;
}

/** The attempts of one operation: how long each may take, which node it goes to, and the pauses between. */
export class Retry {
  readonly #options: RetryOptions;
  readonly #deadlineNs: number;
  #pauseMs = FIRST_PAUSE_MS;

  constructor(options: RetryOptions, isRead: boolean) {
    this.#options = options;
    this.#deadlineNs = options.client.clock.nowNs() + options.timeoutMs * NS_PER_MS;
    options.route.beginOperation(isRead);
  }

  get hasTime(): boolean {
    return this.#remainingMs > 0;
  }

  ask(request: StoreRequest): Promise<StoreReply> {
    const { client, route, timeoutMs } = this.#options;
    const attemptMs = Math.ceil(timeoutMs / ATTEMPTS_PER_OPERATION);
    return client.request(route.node, request, Math.min(attemptMs, this.#remainingMs));
  }

  /** Chooses the next node after a refusal. Pauses first, unless the reply named the leader. */
  async afterRefusal(reply: Refusal): Promise<void> {
    const { client, route, random } = this.#options;
    if (route.moveOn(reply)) return;
    const jitteredMs = this.#pauseMs + random.int(this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, LONGEST_PAUSE_MS);
    if (this.hasTime) await client.clock.sleep(Math.min(jitteredMs, this.#remainingMs));
  }

  /** Rounded up to whole milliseconds, so that every wait advances even a coarse clock. */
  get #remainingMs(): number {
    return Math.ceil((this.#deadlineNs - this.#options.client.clock.nowNs()) / NS_PER_MS);
  }
}
