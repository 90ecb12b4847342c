import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { LinkPart } from '../agent/rules.ts';

const LINGER_MS = 2000;

/**
 * The address of a node for one client host. It stays the same when the node's pod is replaced.
 * Links between clients and nodes are cut here, so these faults end with the harness.
 */
export class PodRelay {
  /** How many requests have passed. */
  requests = 0;
  readonly #server: Server;
  readonly #lost = new Set<LinkPart>();
  /** For the socket of each client, whether its connection has lost data. */
  readonly #connections = new Map<Socket, boolean>();

  /** @param connect opens a connection to the node; null if that is not possible now */
  constructor(connect: () => Promise<Socket | null>) {
    this.#server = createServer({ noDelay: true }, async (client) => {
      this.#connections.set(client, false);
      client.on('error', () => {}).on('close', () => this.#connections.delete(client));
      const node = await connect();
      if (node === null || client.destroyed) {
        node?.destroy();
        client.destroy();
      } else {
        this.#join(client, node);
      }
    });
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  async listen(): Promise<void> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  cut(part: LinkPart): void {
    this.#lost.add(part);
  }

  /** Closes the connections that have lost data, because their next bytes would make no sense. */
  heal(part: LinkPart): void {
    this.#lost.delete(part);
    if (this.#lost.size > 0) return;
    for (const [client, hasLost] of this.#connections) if (hasLost) client.destroy();
  }

  /** Closes all connections, as the death of the node would. */
  disconnect(): void {
    for (const client of this.#connections.keys()) client.destroy();
  }

  close(): void {
    this.#server.close();
    this.disconnect();
  }

  #join(client: Socket, node: Socket): void {
    const lostParts = new Set<LinkPart>();
    const forward = (part: LinkPart, to: Socket) => (bytes: Buffer) => {
      if (this.#lost.has(part) || lostParts.has(part)) {
        lostParts.add(part);
        if (!client.destroyed) this.#connections.set(client, true);
        return;
      }
      if (part === 'requests') this.requests += 1;
      to.write(bytes);
    };
    client.on('data', forward('requests', node)).on('close', () => {
      // A watch may still be sending. If its bytes met a closed socket, kubectl could end the whole
      // forward.
      node.end().unref();
      setTimeout(() => node.destroy(), LINGER_MS).unref();
    });
    node.on('data', forward('replies', client)).on('close', () => client.destroySoon());
    node.on('error', () => {});
  }
}
