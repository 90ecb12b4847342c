import { TXN } from '../../../../../checker/core/history/steps.ts';
import type { Completion, Invocation } from '../../../../../workloads/workload.ts';
import type { OnMachine } from '../../../../base/machine.ts';
import type { ClusterAccess } from '../../../../contract/cluster-description.ts';
import type { ClusterSession, NodeId } from '../../../../contract/system.ts';
import { withNames } from '../driver/names.ts';
import type { Connection, ConnectOptions, UserClient } from '../user-client.ts';
import {
  type AnswerWaiting,
  awaitAnswer,
  closeQuietly,
  openConnection,
  toFailure,
} from './attempt.ts';
import { isDefinite } from './client-error.ts';
import { perform } from './perform.ts';

/** Conflicts abort many transactions. Only so many in a row are a reason to leave a connection. */
const MAX_ABORTS = 8;

/** How one client reaches the nodes of a user's store. */
export interface ClientSessionOptions extends OnMachine, AnswerWaiting {
  readonly client: UserClient;
  /** The addresses of nodes 1, 2, and so on. Null for a node without clients. */
  readonly addresses: readonly (ConnectOptions | null)[];
  /** For a client that follows a redirect, or needs another port. */
  readonly access?: ClusterAccess | undefined;
  readonly home: NodeId;
  readonly isPinned: boolean;
  /** Connecting is not part of an operation's time. Default: `timeoutMs`. */
  readonly connectMs?: number;
  readonly onRequest: (node: NodeId) => void;
}

/**
 * One process of the history, which uses one node at a time. It never retries: if the first attempt
 * of a write succeeded without an answer, a second one could overwrite what others wrote in the
 * meantime.
 */
export class ClientSession implements ClusterSession {
  readonly #options: ClientSessionOptions;
  #node: NodeId;
  #connection: Connection | null = null;
  #aborts = 0;

  constructor(options: ClientSessionOptions) {
    this.#options = options;
    this.#node = options.home;
  }

  /** @throws UsageError if the client violates its contract */
  async invoke(operation: Invocation): Promise<Completion> {
    const node = this.#node;
    this.#options.onRequest(node);
    try {
      const outcome = await this.#attempt(operation);
      this.#aborts = 0;
      return { ...outcome, node };
    } catch (error) {
      const failure = toFailure(operation, error);
      if (operation.f !== TXN) this.#moveOn(isDefinite(error));
      else if (!failure.isRefused || ++this.#aborts % MAX_ABORTS === 0) this.#moveOn(false);
      return { ...failure, node };
    }
  }

  async connect(): Promise<void> {
    await this.#open().catch(() => {});
  }

  disconnect(): void {
    this.close();
  }

  close(): void {
    const connection = this.#connection;
    this.#connection = null;
    if (connection !== null) void this.#withNames(() => closeQuietly(connection));
  }

  async #attempt(operation: Invocation): Promise<Completion> {
    const { client, machine } = this.#options;
    const connection = this.#connection ?? (await this.#open());
    const answer = this.#withNames(() => perform(client, connection, operation));
    return await awaitAnswer(operation, answer, this.#options, machine);
  }

  async #open(): Promise<Connection> {
    const { client, machine, addresses, timeoutMs, connectMs = timeoutMs } = this.#options;
    const address = addresses[this.#node - 1];
    if (!address) throw new Error(`node ${this.#node} has no clients`);
    const connect = () => this.#withNames(() => client.connect?.(address));
    this.#connection = await openConnection(connect, connectMs, machine);
    return this.#connection;
  }

  #withNames<T>(action: () => T): T {
    return withNames([], action, this.#options.access);
  }

  /**
   * Chooses the node for the next operation. If the outcome of the last one is unknown, also
   * reconnects, because its answer may still arrive on the old connection.
   */
  #moveOn(isDefinite: boolean): void {
    const { isPinned, addresses } = this.#options;
    if (!isDefinite || !isPinned) this.close();
    if (isPinned) return;
    const next = addresses.findIndex((address, i) => address !== null && i >= this.#node);
    this.#node = 1 + (next >= 0 ? next : addresses.findIndex((address) => address !== null));
  }
}
