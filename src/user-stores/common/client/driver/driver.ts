import type { Completion, Invocation } from '../../../../../workloads/workload.ts';
import type { OnMachine } from '../../../../base/machine.ts';
import { within } from '../../../../base/within.ts';
import type { ClusterAccess } from '../../../../contract/cluster-description.ts';
import {
  type AnswerWaiting,
  awaitAnswer,
  awaitConnection,
  closeQuietly,
  openConnection,
} from '../session/attempt.ts';
import { perform } from '../session/perform.ts';
import type { ClusterOptions, Connection, UserClient } from '../user-client.ts';
import { withNames } from './names.ts';

/** So many operations in a row may wait in vain for one attempt to connect. */
const MAX_WAITS = 10;

/** How to open a driver that connects to the whole cluster. */
export interface DriverOptions extends OnMachine {
  readonly client: UserClient;
  /** Resolves when the nodes can be reached. */
  readonly cluster: Promise<ClusterOptions>;
  readonly access?: ClusterAccess | undefined;
  readonly connectMs: number;
  /**
   * Whether the cluster has yet to accept a write. Until then, a driver is replaced after an error:
   * it may keep what it learned before the cluster had formed.
   */
  readonly isStarting?: (() => boolean) | undefined;
}

/**
 * What `connectCluster` returned. It is kept after an error, as in an application. It never has two
 * operations at once: the late answer to one could be taken for the answer to the next, and two
 * transactions could become one.
 */
export class Driver {
  readonly #options: DriverOptions;
  #connection: Connection | null = null;
  #connecting: Promise<Connection> | null = null;
  /** The last operation, if the driver has not finished it. */
  #unfinished: Promise<void> | null = null;
  #nodes: ClusterOptions['nodes'] = [];
  #isClosed = false;

  constructor(options: DriverOptions) {
    this.#options = options;
  }

  async perform(operation: Invocation, waiting: AnswerWaiting): Promise<Completion> {
    const { client, connectMs, machine } = this.#options;
    const cluster = await this.#options.cluster;
    if (this.#unfinished !== null) {
      await within(this.#unfinished, connectMs, machine).catch(() => this.#disconnect());
    }
    const connection =
      this.#connection ?? (await awaitConnection(this.#open(cluster), connectMs, machine));
    const outcome = this.#withNames(() => perform(client, connection, operation));
    const finish = () => {
      if (this.#connection === connection) this.#unfinished = null;
    };
    const isEarly = this.#options.isStarting?.();
    this.#unfinished = outcome.then(finish, () => {
      if (isEarly && this.#connection === connection) this.#disconnect();
      finish();
    });
    return await awaitAnswer(operation, outcome, waiting, machine);
  }

  /** Connects ahead of the first operation. If that fails, the operation tries again. */
  async connect(): Promise<void> {
    if (this.#connection === null) await this.#open(await this.#options.cluster).catch(() => {});
  }

  close(): void {
    this.#isClosed = true;
    this.#disconnect();
  }

  /**
   * An attempt to connect goes on after its operation has failed. Otherwise, on a busy machine,
   * drivers that start again and again would keep each other from ever finishing.
   */
  #open(cluster: ClusterOptions): Promise<Connection> {
    const { client, connectMs, machine } = this.#options;
    this.#nodes = cluster.nodes;
    const connect = async () => {
      const open = () => client.connectCluster?.(cluster);
      const connection = await openConnection(open, MAX_WAITS * connectMs, machine);
      this.#connection = connection;
      if (this.#isClosed) this.#disconnect();
      return connection;
    };
    this.#connecting ??= this.#withNames(connect).finally(() => {
      this.#connecting = null;
    });
    return this.#connecting;
  }

  #withNames<T>(action: () => T): T {
    return withNames(this.#nodes, action, this.#options.access);
  }

  #disconnect(): void {
    const connection = this.#connection;
    // A driver may connect once more to say goodbye.
    if (connection !== null) void this.#withNames(() => closeQuietly(connection));
    this.#connection = null;
    this.#unfinished = null;
  }
}
