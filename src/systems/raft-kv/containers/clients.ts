import { Agent, get } from 'node:http';
import type { Clock } from '../../../base/clock.ts';
import { RealClock } from '../../../base/real-clock.ts';
import type { ClientFactory, NodeAddress, NodeReport } from '../../../contract/client-factory.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  NodeId,
  Session,
  SessionOptions,
} from '../../../contract/system.ts';
import { sendOrder } from '../../../store/server/host/http/admin-client.ts';
import type { Status } from '../../../store/server/protocol.ts';
import { openSession } from '../client/operations.ts';
import type { StoreClient, StoreReply, StoreRequest } from '../client/store-client.ts';
import { NodeConnection, type RequestOutcome } from './connection.ts';

/**
 * The name by which clients introduce themselves. Nodes count their requests by it, but the kernel
 * does so too.
 */
const CLIENT_NAME = 'client';

/** Clients of the bundled store, and its operator. */
export class StoreClients implements ClientFactory {
  readonly #clock = new RealClock();
  readonly #statuses = new StatusClient();
  /** By their addresses. All sessions on one client host share its connections. */
  readonly #clients = new Map<string, DockerClient>();

  session(
    addresses: readonly NodeAddress[],
    options: SessionOptions,
    onRequest: (node: NodeId) => void,
  ): Session {
    const ports = addresses.map(({ port }, i): [NodeId, number] => [i + 1, port]);
    const host = ports.join();
    const client =
      this.#clients.get(host) ??
      new DockerClient(this.#clock, CLIENT_NAME, new Map(ports), onRequest);
    this.#clients.set(host, client);
    return openSession(client, options);
  }

  async status({ port }: NodeAddress): Promise<NodeReport | null> {
    const status = await this.#statuses.ask(port);
    if (status === null) return null;
    const { node, incarnation, links, clients, ...report } = status;
    return report;
  }

  async order({ host, port }: NodeAddress, order: AdminCommand): Promise<AdminCommandReply | null> {
    return await sendOrder(`${host}:${port}`, order);
  }

  async close(): Promise<void> {
    for (const client of this.#clients.values()) client.close();
    this.#statuses.close();
  }
}

/**
 * Sends the requests of one client process. It keeps one connection to each node, opens it when it
 * is first needed, and reconnects after a loss.
 */
export class DockerClient implements StoreClient {
  readonly nodes: readonly NodeId[];
  readonly clock: Clock;
  readonly #clientHost: string;
  readonly #ports: ReadonlyMap<NodeId, number>;
  readonly #connections = new Map<NodeId, NodeConnection>();
  readonly #onRequest: (node: NodeId) => void;

  /**
   * @param ports for each node, the published port of the proxy between this client host and the
   *   node
   * @param onRequest called for every request that is sent
   */
  constructor(
    clock: Clock,
    clientHost: string,
    ports: ReadonlyMap<NodeId, number>,
    onRequest: (node: NodeId) => void,
  ) {
    this.clock = clock;
    this.#clientHost = clientHost;
    this.#ports = ports;
    this.#onRequest = onRequest;
    this.nodes = [...ports.keys()].sort((a, b) => a - b);
  }

  async request(node: NodeId, request: StoreRequest, timeoutMs: number): Promise<StoreReply> {
    const connection = this.#connectionTo(node);
    if (connection === null) return asReply({ kind: 'no_connection' });
    return asReply(await connection.request(request, timeoutMs));
  }

  close(): void {
    for (const connection of this.#connections.values()) connection.close();
  }

  #connectionTo(node: NodeId): NodeConnection | null {
    const open = this.#connections.get(node);
    if (open !== undefined && !open.isClosed) return open;
    const port = this.#ports.get(node);
    if (port === undefined) return null;
    const connection = new NodeConnection(port, this.#clientHost, () => this.#onRequest(node));
    this.#connections.set(node, connection);
    return connection;
  }
}

function asReply(outcome: RequestOutcome): StoreReply {
  if (outcome.kind === 'reply') return outcome.reply;
  return { ok: false, error: outcome.kind, definite: outcome.kind === 'no_connection' };
}

/**
 * After this time, a node counts as unavailable. It is short because one slow node delays every
 * observation.
 */
const STATUS_TIMEOUT_MS = 500;

/** Asks nodes for their status, and keeps the connections for that. */
class StatusClient {
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 2 });

  /**
   * @param port on this machine's loopback
   * @returns null if the node does not answer in time
   */
  ask(port: number | undefined): Promise<Status | null> {
    return new Promise((resolve) => {
      const request = get({ host: '127.0.0.1', port, path: '/status', agent: this.#agent });
      const timer = setTimeout(() => request.destroy(), STATUS_TIMEOUT_MS);
      request.on('response', (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.on('end', () => resolve(parseStatus(Buffer.concat(chunks).toString())));
        response.on('error', () => resolve(null));
      });
      request.on('error', () => resolve(null));
      request.on('close', () => {
        clearTimeout(timer);
        resolve(null);
      });
    });
  }

  close(): void {
    this.#agent.destroy();
  }
}

function parseStatus(text: string): Status | null {
  try {
    const json: unknown = JSON.parse(text);
    const isStatus = typeof json === 'object' && json !== null && 'incarnation' in json;
    return isStatus ? (json as Status) : null;
  } catch {
    return null;
  }
}
