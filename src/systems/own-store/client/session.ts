import { onlyReads, TXN } from '../../../../checker/history/steps.ts';
import type { Completion, Invocation, Session } from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';
import type { NodeId } from '../../../contract/system.ts';
import { errorText, isDefinite } from './client-error.ts';
import { checkConnection, perform } from './perform.ts';
import {
  type Connection,
  type ConnectOptions,
  NoConnectionError,
  type UserClient,
} from './user-client.ts';

/** Conflicts abort many transactions. Only so many in a row are a reason to leave a connection. */
const MAX_ABORTS = 8;

export interface ClientSessionOptions {
  readonly client: UserClient;
  /** The addresses of nodes 1, 2, and so on. */
  readonly addresses: readonly ConnectOptions[];
  readonly home: NodeId;
  readonly isPinned: boolean;
  readonly timeoutMs: number;
  readonly onRequest: (node: NodeId) => void;
}

/**
 * One process of the history, which uses the user's client. It never retries: if the first attempt
 * of a write succeeded without an answer, a second one could overwrite what others wrote in the
 * meantime.
 */
export class ClientSession implements Session {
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
      if (error instanceof UsageError) throw error;
      const isTransaction = operation.f === TXN;
      const isRead = isTransaction ? onlyReads(operation.value) : operation.f === 'read';
      const type = isRead || isDefinite(error) ? 'fail' : 'info';
      const isRefused = isDefinite(error) && !(error instanceof NoConnectionError);
      if (!isTransaction) this.#moveOn(isDefinite(error));
      else if (!isRefused || ++this.#aborts % MAX_ABORTS === 0) this.#moveOn(false);
      return {
        type,
        value: operation.value,
        error: errorText(error),
        ...(isRefused ? { isRefused } : {}),
        node,
      };
    }
  }

  close(): void {
    const connection = this.#connection;
    this.#connection = null;
    if (connection !== null) closeQuietly(connection);
  }

  async #attempt(operation: Invocation): Promise<Completion> {
    const startMs = performance.now();
    const { client, timeoutMs } = this.#options;
    this.#connection ??= await this.#connect(operation);
    const leftMs = timeoutMs - (performance.now() - startMs);
    return await within(perform(client, this.#connection, operation), leftMs);
  }

  /** @throws NoConnectionError if this fails, because then no operation was sent */
  async #connect({ f }: Invocation): Promise<Connection> {
    const { client, addresses, timeoutMs } = this.#options;
    const address = addresses[this.#node - 1];
    if (address === undefined) throw new Error(`there is no node ${this.#node}`);
    const connecting = (async () => checkConnection(client, await client.connect(address), f))();
    try {
      return await within(connecting, timeoutMs);
    } catch (error) {
      connecting.then(closeQuietly, () => {});
      if (error instanceof UsageError) throw error;
      throw isDefinite(error) ? error : new NoConnectionError(errorText(error));
    }
  }

  /**
   * Chooses the node for the next operation. If the outcome of the last one is unknown, also
   * reconnects, because its answer may still arrive on the old connection.
   */
  #moveOn(isDefinite: boolean): void {
    const { isPinned, addresses } = this.#options;
    if (!isDefinite || !isPinned) this.close();
    if (!isPinned) this.#node = (this.#node % addresses.length) + 1;
  }
}

/** Ignores errors, because they no longer affect the outcome of any operation. */
async function closeQuietly(connection: Connection): Promise<void> {
  try {
    await connection.close?.();
  } catch {}
}
