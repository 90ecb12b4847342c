import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '../../../../checker/history/event.ts';
import { sameJson } from '../../../../checker/history/json.ts';
import type { Step } from '../../../../checker/history/steps.ts';
import { transactionOf } from '../../../../workloads/transactions/transactions.ts';
import type { Completion } from '../../../../workloads/workload.ts';
import { anyWrite } from '../client/first-write.ts';
import { ClientSession } from '../client/session.ts';
import type { ConnectOptions, UserClient } from '../client/user-client.ts';
import { Wire, type WireState } from './wire.ts';

const POLL_MS = 20;

/** One check of a user's client. */
export interface Check {
  /** What is true of a correct client. */
  readonly name: string;
  /** Whether to skip this check if the client has no `cas`. */
  readonly needsCas?: boolean;
  /**
   * @param key a key that nothing else uses
   * @returns the problem and its fix; null if the check passed
   */
  run(trial: Trial, key: string): Promise<string | null>;
}

/** Uses a client on one node, over a connection that can be disturbed. */
export class Trial {
  readonly #client: UserClient;
  readonly #node: ConnectOptions;
  readonly #wire: Wire;
  readonly #timeoutMs: number;
  #session: ClientSession;
  #transacts = false;

  private constructor(client: UserClient, node: ConnectOptions, wire: Wire, timeoutMs: number) {
    this.#client = client;
    this.#node = node;
    this.#wire = wire;
    this.#timeoutMs = timeoutMs;
    this.#session = this.#openSession();
  }

  static async on(client: UserClient, node: ConnectOptions, timeoutMs: number): Promise<Trial> {
    return new Trial(client, node, await Wire.to(node.host, node.port), timeoutMs);
  }

  /** The first operation. It decides whether this trial is about transactions. */
  begin(transacts: boolean): Promise<Completion> {
    this.#transacts = transacts;
    return this.#session.invoke(anyWrite({ transacts }));
  }

  transact(...steps: readonly Step[]): Promise<Completion> {
    return this.#session.invoke(transactionOf(...steps));
  }

  read(key: string): Promise<Completion> {
    if (this.#transacts) return this.transact(['r', key, null]);
    return this.#session.invoke({ f: 'read', key, value: null });
  }

  /**
   * Reads until the value is the expected one, but not for long. With some settings, nodes answer
   * while they are behind.
   */
  async readBack(key: string, expected: Json): Promise<Completion> {
    const untilMs = performance.now() + this.#timeoutMs;
    for (;;) {
      const read = await this.read(key);
      const isFinal = read.type !== 'ok' || sameJson(read.value, expected);
      if (isFinal || performance.now() > untilMs) return read;
      await sleep(POLL_MS);
    }
  }

  readListBack(key: string, expected: readonly number[]): Promise<Completion> {
    return this.readBack(key, [['r', key, expected]]);
  }

  write(key: string, value: Json): Promise<Completion> {
    return this.#session.invoke({ f: 'write', key, value });
  }

  cas(key: string, from: Json, to: Json): Promise<Completion> {
    return this.#session.invoke({ f: 'cas', key, value: [from, to] });
  }

  /**
   * Does one operation while the connection is disturbed. Later operations use a new connection.
   */
  async during(
    state: WireState,
    operate: () => Promise<Completion>,
    sparedReplies = 0,
  ): Promise<Completion> {
    // Most clients connect at their first operation. This one makes sure that they are connected.
    await this.read('splitbrain-check');
    this.#wire.state = state;
    this.#wire.sparedReplies = sparedReplies;
    try {
      return await operate();
    } finally {
      this.#wire.state = 'open';
      this.#session.close();
      this.#session = this.#openSession();
    }
  }

  close(): void {
    this.#session.close();
    this.#wire.close();
  }

  #openSession(): ClientSession {
    return new ClientSession({
      client: this.#client,
      addresses: [{ ...this.#node, host: '127.0.0.1', port: this.#wire.port }],
      home: 1,
      isPinned: true,
      timeoutMs: this.#timeoutMs,
      onRequest: () => {},
    });
  }
}
