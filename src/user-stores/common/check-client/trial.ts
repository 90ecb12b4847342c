import type { Json } from '../../../../checker/core/history/event.ts';
import { sameJson } from '../../../../checker/core/history/json.ts';
import type { TransactionStep } from '../../../../checker/core/history/steps.ts';
import { createTransaction } from '../../../../workloads/transactions/transactions.ts';
import type { Completion, Invocation, Session } from '../../../../workloads/workload.ts';
import { REAL_MACHINE } from '../../../base/machine.ts';
import { beginWait, pollFor } from '../../../base/waits.ts';
import type { Timeouts } from '../../../contract/client-factory.ts';
import type { ClusterAccess, LocalLink } from '../../../contract/cluster-description.ts';
import { DriverHost } from '../client/driver/driver-host.ts';
import { anyWrite } from '../client/first-write.ts';
import { ClientSession } from '../client/session/session.ts';
import type { ClusterOptions, ConnectOptions, UserClient } from '../client/user-client.ts';
import { DisturbedProxies, type WireState } from './wire.ts';

const POLL_MS = 20;
/** Drivers wait a while before they connect again. */
const RECOVERY_TIMEOUTS = 6;

/** One check of a user's client. */
export interface ClientCheck {
  /** What is true of a correct client. */
  readonly name: string;
  /** Whether to skip this check if the client has no `cas`. */
  readonly needsCas?: boolean;
  /** Whether a correct client may fail it. */
  readonly isWarning?: boolean;
  /**
   * @param key a key that nothing else uses
   * @returns the problem and its fix; null if the check passed
   */
  run(trial: Trial, key: string): Promise<string | null>;
}

/** What a trial uses: one node through `connect`, or all nodes through `connectCluster`. */
export type TrialConnection = (ConnectOptions | ClusterOptions) & {
  readonly access?: ClusterAccess | undefined;
};

/** How long a trial waits. */
export type TrialTimeouts = Pick<Timeouts, 'operationMs' | 'connectMs'>;

/** Uses a client over connections that can be disturbed. */
export class Trial {
  /** How often it has disturbed its connections. */
  disturbances = 0;
  readonly #client: UserClient;
  readonly #target: TrialConnection;
  readonly #wire: DisturbedProxies;
  readonly #patience: TrialTimeouts;
  #session: Session & { close(): unknown };
  #transacts = false;
  #enqueues = false;

  private constructor(
    client: UserClient,
    target: TrialConnection,
    wire: DisturbedProxies,
    patience: TrialTimeouts,
  ) {
    this.#client = client;
    this.#target = target;
    this.#wire = wire;
    this.#patience = patience;
    this.#session = this.#openSession();
  }

  static async on(
    client: UserClient,
    target: TrialConnection,
    patience: TrialTimeouts,
  ): Promise<Trial> {
    const wire = new DisturbedProxies();
    const disturb = async <T extends LocalLink>(node: T) => ({
      ...node,
      host: '127.0.0.1',
      port: await wire.open(node),
    });
    const disturbed =
      'nodes' in target
        ? { ...target, nodes: await Promise.all(target.nodes.map(disturb)) }
        : await disturb(target);
    const given = target.access;
    const access = given && {
      ...given,
      openLink: async (service: string, port: number) =>
        await disturb(await given.openLink(service, port)),
    };
    return new Trial(client, { ...disturbed, access }, wire, patience);
  }

  /** The first operation. It decides whether this trial is about transactions or queues. */
  begin(transacts: boolean, enqueues: boolean = this.#enqueues): Promise<Completion> {
    this.#transacts = transacts;
    this.#enqueues = enqueues;
    return this.#session.invoke(anyWrite({ transacts, enqueues }));
  }

  invoke(operation: Invocation): Promise<Completion> {
    return this.#session.invoke(operation);
  }

  transact(...steps: readonly TransactionStep[]): Promise<Completion> {
    return this.#session.invoke(createTransaction(...steps));
  }

  read(key: string): Promise<Completion> {
    if (this.#transacts) return this.transact(['r', key, null]);
    if (this.#enqueues) return this.invoke({ f: 'dequeue', key, value: null, isForQueue: true });
    return this.#session.invoke({ f: 'read', key, value: null });
  }

  /**
   * Reads until the value is the expected one, but not for long. With some settings, nodes answer
   * while they are behind.
   */
  async readBack(key: string, expected: Json): Promise<Completion> {
    return await pollFor(
      () => this.read(key),
      ({ type, value }) => type !== 'ok' || sameJson(value, expected),
      { time: REAL_MACHINE, limitMs: this.#patience.operationMs, pauseMs: POLL_MS },
    );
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
  ): Promise<Completion & { readonly wasDisturbed: boolean }> {
    // Most clients connect at their first operation. This one makes sure that they are connected.
    await this.read('splitbrain-check');
    this.disturbances += 1;
    this.#wire.state = state;
    this.#wire.sparedReplies = sparedReplies;
    this.#wire.losses = 0;
    using _ = beginWait('an operation on a broken link', REAL_MACHINE, this.#patience.operationMs);
    try {
      return { ...(await operate()), wasDisturbed: this.#wire.losses > 0 };
    } finally {
      this.#wire.state = 'open';
      this.#session.close();
      this.#session = this.#openSession();
    }
  }

  /**
   * Breaks all connections, and repeats an operation with the same driver until it succeeds.
   * Returns the last outcome.
   */
  async recover(): Promise<Completion> {
    await this.read('splitbrain-check');
    this.disturbances += 1;
    this.#wire.endAll();
    const limitMs = RECOVERY_TIMEOUTS * this.#patience.operationMs;
    return await pollFor(
      () => this.begin(this.#transacts),
      ({ type, error = '' }, note) => {
        note(error);
        return type === 'ok';
      },
      { goal: 'the driver to connect again', time: REAL_MACHINE, limitMs, pauseMs: POLL_MS },
    );
  }

  close(): void {
    this.#session.close();
    this.#wire.close();
  }

  #openSession(): Session & { close(): unknown } {
    const { operationMs: timeoutMs, connectMs } = this.#patience;
    const shared = { client: this.#client, connectMs, onRequest: () => {} };
    if ('nodes' in this.#target) {
      const host = new DriverHost({ ...shared, ...this.#target });
      return { ...host.session({ timeoutMs }), close: () => host.close() };
    }
    const { access, ...node } = this.#target;
    return new ClientSession({
      ...shared,
      addresses: [node],
      access,
      home: 1,
      isPinned: true,
      timeoutMs,
    });
  }
}
