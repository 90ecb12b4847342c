import type { NodeId } from '../../../../base/network.ts';
import type { StoreClient, StoreCommand, StoreReply } from '../../client/store-client.ts';

const TIMEOUT_MS = 500;
/** On unreliable links, an answer may take several elections. */
const LONG_TIMEOUT_MS = 2000;
/** The pause after all nodes have refused. */
const PAUSE_MS = 20;

/**
 * Appends values to a list and reads it. A value is appended only once, even if it takes several
 * requests.
 */
export class LabClient {
  readonly #store: StoreClient;
  #session: number | null = null;
  #seq = 0;
  /** The value that was sent with `#seq`. */
  #value: number | null = null;

  constructor(store: StoreClient) {
    this.#store = store;
  }

  /**
   * Asks each of these nodes once. Returns the log index, or undefined if none has confirmed the
   * append.
   */
  async append(value: number, nodes: readonly NodeId[]): Promise<number | undefined> {
    if (this.#session === null) {
      const opened = await this.#ask({ op: 'open' }, nodes);
      if (!opened?.ok || typeof opened.value !== 'number') return undefined;
      this.#session = opened.value;
    }
    if (value !== this.#value) this.#seq += 1;
    this.#value = value;
    const reply = await this.#ask({ op: 'append', key: 'list', value }, nodes);
    return reply?.ok ? reply.logIndex : undefined;
  }

  async list(nodes: readonly NodeId[]): Promise<number[] | undefined> {
    const reply = await this.#ask({ op: 'get', key: 'list' }, nodes);
    return reply?.ok && Array.isArray(reply.value) ? (reply.value as number[]) : undefined;
  }

  async get(key: string, nodes: readonly NodeId[]): Promise<StoreReply | undefined> {
    return this.#ask({ op: 'get', key }, nodes);
  }

  /** Sends a write to one node, without retries. Its outcome may stay unknown. */
  start(key: string, value: number, node: NodeId): Promise<StoreReply> {
    return this.#store.request(node, { command: { op: 'put', key, value } }, TIMEOUT_MS);
  }

  /** Asks one node to append a value, without retries. Returns whether it confirmed that. */
  async appendOnce(value: number, node: NodeId): Promise<boolean> {
    const command = { op: 'append', key: 'list', value } as const;
    return (await this.#store.request(node, { command }, LONG_TIMEOUT_MS)).ok;
  }

  async #ask(command: StoreCommand, nodes: readonly NodeId[]): Promise<StoreReply | undefined> {
    const isWrite = command.op !== 'get' && command.op !== 'open';
    const session = isWrite && this.#session !== null ? { session: this.#session } : {};
    const request = { ...session, ...(isWrite && { seq: this.#seq }), command };
    for (const node of nodes) {
      const reply = await this.#store.request(node, request, TIMEOUT_MS);
      if (reply.ok) return reply;
    }
    await this.#store.clock.sleep(PAUSE_MS);
    return undefined;
  }
}
