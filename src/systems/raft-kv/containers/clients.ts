import type { ClientFactory, NodeAddress, NodeReport } from '../../../containers/client-factory.ts';
import { RealClock } from '../../../containers/real-clock.ts';
import type {
  NodeId,
  Order,
  OrderReply,
  Session,
  SessionOptions,
} from '../../../contract/system.ts';
import { sendOrder } from '../../../node/host/http/admin-client.ts';
import { openSession } from '../client/operations.ts';
import { DockerClient } from './client.ts';
import { StatusClient } from './status.ts';

/** The name by which clients introduce themselves. Nodes count their requests by it, but the kernel does so too. */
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

  async order({ host, port }: NodeAddress, order: Order): Promise<OrderReply | null> {
    return await sendOrder(`${host}:${port}`, order);
  }

  async close(): Promise<void> {
    for (const client of this.#clients.values()) client.close();
    this.#statuses.close();
  }
}
