import type { ClusterSession } from '../../../../contract/system.ts';
import { toFailure } from '../session/attempt.ts';
import type { ClusterNode, ClusterOptions, UserClient } from '../user-client.ts';
import { Driver, type DriverOptions } from './driver.ts';
import { openRelay, type Relay } from './relay.ts';

export interface DriverHostOptions extends ClusterOptions {
  readonly client: UserClient;
  readonly connectMs: number;
  readonly isStarting?: DriverOptions['isStarting'];
  /** Called with the name of a node whenever a driver sends something to it. */
  readonly onRequest: (node: string) => void;
}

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
