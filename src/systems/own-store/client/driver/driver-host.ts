import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { NodeAddress } from '../../../../contract/client-factory.ts';
import type { ClusterSession } from '../../../../contract/system.ts';
import { toFailure } from '../session/attempt.ts';
import type { ClusterNode, ClusterOptions, UserClient } from '../user-client.ts';
import { Driver, type DriverOptions } from './driver.ts';

/** What the drivers of one client host need to reach the cluster. */
export interface DriverHostOptions extends ClusterOptions {
  readonly client: UserClient;
  readonly connectMs: number;
  readonly isStarting?: DriverOptions['isStarting'];
  /** Called with the name of a node whenever a driver sends something to it. */
  readonly onRequest: (node: string) => void;
}

/** The drivers of one client host, and their ways to the nodes. */
export class DriverHost {
  readonly #options: DriverHostOptions;
  readonly #relays: Promise<readonly (ClusterNode & Relay)[]>;
  readonly #all: Driver[] = [];
  /** Drivers whose process has ended. The next process continues with one of them. */
  readonly #free: Driver[] = [];

  constructor(options: DriverHostOptions) {
    const { nodes, onRequest } = options;
    this.#options = options;
    this.#relays = Promise.all(
      nodes.map(async (node) => ({
        ...node,
        ...(await openRelay(node, () => onRequest(node.name))),
      })),
    );
  }

  /** One process of the history. Its outcomes name no node, because only the driver knows it. */
  session(timeoutMs: number): ClusterSession {
    let driver: Driver | null = null;
    const take = () => {
      driver ??= this.#free.pop() ?? this.#addDriver();
      return driver;
    };
    return {
      connect: () => take().connect(),
      invoke: async (operation) => {
        const used = take();
        try {
          return await used.perform(operation, timeoutMs);
        } catch (error) {
          const failure = toFailure(operation, error);
          if (failure.type === 'info') {
            this.#free.push(used);
            driver = null;
          }
          return failure;
        }
      },
    };
  }

  async close(): Promise<void> {
    for (const driver of this.#all) driver.close();
    for (const relay of await this.#relays) relay.close();
  }

  #addDriver(): Driver {
    const { client, connectMs, settings, isStarting } = this.#options;
    const cluster = this.#relays.then((relays) => ({
      nodes: relays.map(({ close, ...node }) => node),
      settings,
    }));
    const driver = new Driver({ client, connectMs, cluster, isStarting });
    this.#all.push(driver);
    return driver;
  }
}

/** A port of this machine that leads to one node. */
interface Relay {
  readonly host: string;
  readonly port: number;
  /** Also ends its connections. */
  close(): void;
}

/**
 * Passes traffic to a node unchanged. Only a driver knows where it sends its requests, so they are
 * counted here. That is how the effect of a fault between clients and nodes is measured.
 */
async function openRelay(node: NodeAddress, onRequest: () => void): Promise<Relay> {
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
