import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { NodeAddress } from '../../../../contract/client-factory.ts';

/** A port of this machine that leads to one node. */
export interface Relay {
  readonly host: string;
  readonly port: number;
  /** Also ends its connections. */
  close(): void;
}

/**
 * Passes traffic to a node unchanged. Only a driver knows where it sends its requests, so they are
 * counted here. That is how the effect of a fault between clients and nodes is measured.
 */
export async function openRelay(node: NodeAddress, onRequest: () => void): Promise<Relay> {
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
  const server = createServer({ noDelay: true }, (driver) => {
    const upstream = connect({ host: node.host, port: node.port, noDelay: true });
    forward(driver.on('data', onRequest), upstream);
    forward(upstream, driver);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port, close };
}
