import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

/**
 * `cut-requests` and `cut-replies` drop the next request or reply, and close its connection.
 * `cut-one-reply` does this only once, so that a retry succeeds. `drop-replies` drops replies, but
 * leaves the connection open.
 */
export type WireState = 'open' | 'cut-requests' | 'cut-replies' | 'cut-one-reply' | 'drop-replies';

/** Proxies to nodes, on ports of this machine. It can disturb the traffic of all at once. */
export class DisturbedProxies {
  /** So many replies still arrive, whatever the state is. */
  sparedReplies = 0;
  /** How many requests and replies it has dropped. */
  losses = 0;
  #state: WireState = 'open';
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  /** Connections with a request since the state was set. On others, a driver only watches nodes. */
  readonly #asking = new Set<Socket>();

  /** @returns the port that leads to this node */
  async open({ host, port }: { readonly host: string; readonly port: number }): Promise<number> {
    const server = createServer((client) => this.#join(client, connect({ host, port })));
    this.#servers.push(server.unref());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return (server.address() as AddressInfo).port;
  }

  set state(state: WireState) {
    // The client still waits for the dropped reply, so this connection is useless.
    if (this.#state === 'drop-replies') this.endAll();
    this.#state = state;
    this.#asking.clear();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    this.endAll();
  }

  endAll(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #join(client: Socket, node: Socket): void {
    const end = () => {
      client.destroy();
      node.destroy();
    };
    for (const socket of [client, node]) {
      this.#sockets.add(socket);
      socket.setNoDelay();
      socket.on('error', () => {});
      socket.on('close', () => {
        this.#sockets.delete(socket);
        end();
      });
    }
    client.on('data', (request) => {
      this.#asking.add(client);
      if (this.#state !== 'cut-requests') return void node.write(request);
      this.losses += 1;
      // Some connections break with an error, others only end.
      client.resetAndDestroy();
    });
    node.on('data', (reply) => {
      const isSpared = this.#state === 'open' || !this.#asking.has(client);
      if (isSpared || this.sparedReplies-- > 0) return void client.write(reply);
      this.losses += 1;
      if (this.#state !== 'drop-replies') end();
      if (this.#state === 'cut-one-reply') this.state = 'open';
    });
  }
}
