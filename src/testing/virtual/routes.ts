import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { createServer, request as post, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import type { Json } from '../../../checker/core/history/event.ts';
import { messageOf } from '../../base/errors.ts';
import { type ClientHost, clientHostOf } from '../../base/network.ts';
import { OfferedRequests } from '../../base/offered-requests.ts';
import { within } from '../../base/within.ts';
import type { NodeAddress } from '../../contract/client-factory.ts';
import type { Caller } from './client.ts';
import type { Flaws } from './flaws.ts';
import type { Replica } from './replica.ts';
import type { ReplicaSet } from './replica-set.ts';
import { type Request, refuse, serve } from './server.ts';

/** No socket can have such a port, so a made-up address never reaches anything real. */
const FIRST_MADE_UP_PORT = 70_000;
const CONTROL_MS = 1;
const SOCKET_TIMEOUT_MS = 60_000;

/** A driver gets the addresses of relays, which do not show on which host it runs. */
export const driverHosts: AsyncLocalStorage<ClientHost> = new AsyncLocalStorage();

type Sender = ClientHost | 'control';

/** How clients reach the virtual store. */
export interface RouteOptions {
  readonly flaws?: Flaws | undefined;
  /** How long an operation takes. A slow store needs less CPU time for a long run. Default: 2 */
  readonly operationMs?: number;
  /** How long a read takes. Default: `operationMs` */
  readonly readMs?: number;
  /**
   * Whether nodes also listen on real ports. `doctor` needs that, because it breaks real
   * connections.
   */
  readonly hasSockets?: boolean;
}

/** Gives each client host an address for each node, and carries requests there and answers back. */
export class Routes {
  readonly offered: OfferedRequests = new OfferedRequests();
  readonly #set: ReplicaSet;
  readonly #options: RouteOptions;
  readonly #addresses = new Map<Sender, NodeAddress[]>();
  readonly #senders = new Map<number, Sender>();
  readonly #servers: Server[] = [];

  constructor(set: ReplicaSet, options: RouteOptions) {
    this.#set = set;
    this.#options = options;
  }

  async open(): Promise<void> {
    const hosts = Array.from({ length: this.#set.config.clients }, (_, i) => clientHostOf(i));
    for (const from of new Set(['control' as const, ...hosts])) {
      for (const replica of this.#set.replicas) {
        const port = this.#options.hasSockets
          ? await this.#listen(from, replica)
          : FIRST_MADE_UP_PORT + this.#senders.size;
        this.#senders.set(port, from);
        const address = { name: replica.name, host: '127.0.0.1', port };
        this.#addresses.set(from, [...this.listAddresses(from), address]);
      }
    }
  }

  close(): void {
    for (const server of this.#servers.splice(0)) server.close().closeAllConnections();
  }

  listAddresses(from: Sender): readonly NodeAddress[] {
    return this.#addresses.get(from) ?? [];
  }

  send(to: NodeAddress, request: Request, caller: Caller): Promise<Json> {
    const replica = this.#set.get(to.name);
    const from = this.#senders.get(to.port);
    if (from !== undefined) return this.#carry(from, replica, request, caller);
    const host = driverHosts.getStore();
    if (host === undefined) return sendThroughSocket(to, request);
    this.offered.add(host, replica.node);
    return this.#carry(host, replica, request, caller);
  }

  async #carry(from: Sender, replica: Replica, request: Request, caller: Caller): Promise<Json> {
    const set = this.#set;
    const { operationMs = 2, readMs = operationMs, flaws } = this.#options;
    const wayMs = (request.f === 'read' ? readMs : operationMs) / 2;
    if (from === 'control') await set.machine.sleep(CONTROL_MS);
    else await set.links.carry(from, replica.node, 'requests', wayMs);
    try {
      if (replica.isPaused) await replica.survive();
      // As behind Toxiproxy, the client cannot know that its request has reached nobody.
      if (!replica.isAnswering) throw new Error('connection closed');
      const arrived = { ...request, replica, set, caller };
      return await (flaws?.answer ? flaws.answer(arrived, () => serve(arrived)) : serve(arrived));
    } finally {
      if (from !== 'control') await set.links.carry(replica.node, from, 'replies', wayMs);
    }
  }

  async #listen(from: Sender, replica: Replica): Promise<number> {
    const answer = (request: unknown) => {
      const carrying = this.#carry(from, replica, request as Request, { isOpen: true });
      // Without a timer, no time would pass.
      return within(carrying, SOCKET_TIMEOUT_MS, this.#set.machine);
    };
    const server = createServer(async (incoming, response) => {
      const reply = await json(incoming)
        .then(answer)
        .then(
          (value) => ({ value }),
          (error) => ({ error: messageOf(error), definite: error.definite }),
        );
      response.end(JSON.stringify(reply));
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }
}

async function sendThroughSocket({ host, port }: NodeAddress, request: Request): Promise<Json> {
  const sending = post({ host, port, method: 'POST', agent: false }).on('error', () => {});
  const [response] = await once(sending.end(JSON.stringify(request)), 'response');
  const { value, error, definite } = Object(await json(response));
  if (definite) refuse(error);
  if (error !== undefined) throw new Error(error);
  return value;
}
