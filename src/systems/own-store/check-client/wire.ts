import { connect, createServer, type Server, type Socket } from 'node:net';

/**
 * `cut-requests` and `cut-replies` drop the next request or reply, and close its connection.
 * `cut-one-reply` does this only once, so that a retry succeeds. `drop-replies` drops replies, but
 * leaves the connection open.
 */
export type WireState = 'open' | 'cut-requests' | 'cut-replies' | 'cut-one-reply' | 'drop-replies';

/** A proxy to one node on a port of this machine. It can disturb the traffic. */
export class Wire {
  /** So many replies still arrive, whatever the state is. */
  sparedReplies = 0;
  #state: WireState = 'open';
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(server: Server) {
    this.#server = server;
  }

  static async to(host: string, port: number): Promise<Wire> {
    const server = createServer();
    const wire = new Wire(server);
    server.on('connection', (client) => wire.#join(client, connect({ host, port })));
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(0, '127.0.0.1', resolve);
    });
    return wire;
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  set state(state: WireState) {
    // The client still waits for the dropped reply, so this connection is useless.
    if (this.#state === 'drop-replies') this.#endAll();
    this.#state = state;
  }

  close(): void {
    this.#server.close();
    this.#endAll();
  }

  #endAll(): void {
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
      // Some connections break with an error, others only end.
      if (this.#state === 'cut-requests') client.resetAndDestroy();
      else node.write(request);
    });
    node.on('data', (reply) => {
      if (this.#state === 'open' || this.sparedReplies-- > 0) return void client.write(reply);
      if (this.#state !== 'drop-replies') end();
      if (this.#state === 'cut-one-reply') this.state = 'open';
    });
  }
}
