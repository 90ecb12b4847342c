import { inspect } from 'node:util';
import type { Json } from '../../../../checker/history/event.ts';
import { onlyReads, TXN } from '../../../../checker/history/steps.ts';
import { answeredSteps } from '../../../../workloads/transactions/answer.ts';
import {
  type Completion,
  type Invocation,
  NOT_SUPPORTED,
  type Session,
} from '../../../../workloads/workload.ts';
import { UsageError } from '../../../base/errors.ts';
import { within } from '../../../base/within.ts';
import type { NodeId } from '../../../contract/system.ts';
import { errorText, isDefinite } from './client-error.ts';
import {
  type Connection,
  type ConnectOptions,
  DefiniteError,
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

async function perform(
  client: UserClient,
  connection: Connection,
  { f, key = '', value }: Invocation,
): Promise<Completion> {
  switch (f) {
    case 'read':
      return { type: 'ok', value: (await connection.read(key)) ?? null };
    case 'write':
      await connection.write(key, value);
      return { type: 'ok', value };
    case 'cas': {
      const [from, to] = value as readonly [Json, Json];
      if (connection.cas === undefined) throw new DefiniteError(NOT_SUPPORTED);
      const isSwapped: unknown = await connection.cas(key, from, to);
      if (isSwapped === true) return { type: 'ok', value };
      if (isSwapped === false) return { type: 'fail', value, error: 'mismatch' };
      throw new UsageError(
        `${client.name}: cas returned ${String(isSwapped)}. Return true if the value was swapped, and ` +
          'false if the key had another value.',
      );
    }
    case TXN: {
      const answer = await connection.transact?.(structuredClone(value));
      const steps = answeredSteps(value, answer);
      if (steps !== undefined) return { type: 'ok', value: steps };
      throw new UsageError(
        `${client.name}: transact returned ${inspect(answer, { breakLength: Infinity, compact: true })}. Return all ` +
          "operations in their order, each read with its list of numbers: [['append', 'x', 3], ['r', 'y', [1, 2]]]",
      );
    }
    default:
      throw new UsageError(
        `a client of your own has no operation '${f}', only read, write and cas`,
      );
  }
}

function checkConnection(client: UserClient, connection: Connection, f: string): Connection {
  const methods = f === TXN ? (['transact'] as const) : (['read', 'write'] as const);
  const missing = methods.find((name) => typeof connection?.[name] !== 'function');
  if (missing === undefined) return connection;
  const fix =
    typeof connection?.transact === 'function'
      ? "To test transactions instead, add 'consistency: serializable' to splitbrain.yaml"
      : `It needs ${methods.join(' and ')}`;
  throw new UsageError(
    `${client.name}: connect returned no object with a method '${missing}'. ${fix}.`,
  );
}

/** Ignores errors, because they no longer affect the outcome of any operation. */
async function closeQuietly(connection: Connection): Promise<void> {
  try {
    await connection.close?.();
  } catch {}
}
