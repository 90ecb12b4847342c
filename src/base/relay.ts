import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';

/** A port of this machine that leads somewhere else. */
export interface Relay {
  readonly host: string;
  readonly port: number;
  /** Also ends its connections. */
  close(): void;
}

/**
 * Listens on loopback, and passes the traffic of each connection on unchanged.
 *
 * @param connectOnward opens the other half of a connection
 * @param onRequest called whenever the side that connected sends something
 */
export async function openRelay(
  connectOnward: () => Socket,
  onRequest: () => void,
): Promise<Relay> {
  const sockets = new Set<Socket>();
  const forward = (from: Socket, to: Socket) => {
    sockets.add(from);
    from.pipe(to);
    from.on('error', () => to.destroy());
    from.on('close', () => {
      sockets.delete(from);
      to.destroySoon();
    });
  };
  const server = createServer({ noDelay: true }, (client) => {
    const onward = connectOnward();
    forward(client.on('data', onRequest), onward);
    forward(onward, client);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port, close };
}
