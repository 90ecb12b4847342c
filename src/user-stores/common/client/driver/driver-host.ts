import { connect } from 'node:net';
import type { OnMachine } from '../../../../base/machine.ts';
import { openRelay, type Relay } from '../../../../base/relay.ts';
import type { ClusterAccess, LocalLink } from '../../../../contract/cluster-description.ts';
import type { ClusterSession } from '../../../../contract/system.ts';
import { type AnswerWaiting, toFailure } from '../session/attempt.ts';
import type { ClusterNode, ClusterOptions, UserClient } from '../user-client.ts';
import { Driver, type DriverOptions } from './driver.ts';

/** What the drivers of one client host need to reach the cluster. */
export interface DriverHostOptions extends ClusterOptions, OnMachine {
  readonly client: UserClient;
  readonly access?: ClusterAccess | undefined;
  readonly connectMs: number;
  readonly isStarting?: DriverOptions['isStarting'];
  /** Called with the name of a service whenever a driver sends something to it. */
  readonly onRequest: (service: string) => void;
}

/** The drivers of one client host, and their ways to the nodes. */
export class DriverHost {
  readonly #options: DriverHostOptions;
  readonly #nodes: Promise<readonly ClusterNode[]>;
  readonly #access: ClusterAccess | undefined;
  /** By the service and the port of the link that each passes traffic to. */
  readonly #relays = new Map<string, Promise<Relay>>();
  #isClosed = false;
  readonly #all: Driver[] = [];
  /** Drivers whose process has ended. The next process continues with one of them. */
  readonly #free: Driver[] = [];

  constructor(options: DriverHostOptions) {
    const { nodes, access } = options;
    this.#options = options;
    this.#nodes = Promise.all(
      nodes.map(async (node) => ({ ...node, ...(await this.#countRequests(node.name, node)) })),
    );
    this.#access = access && {
      ...access,
      openLink: async (service, port) =>
        await this.#countRequests(service, await access.openLink(service, port)),
    };
  }

  /** One process of the history. Its outcomes name no node, because only the driver knows it. */
  session(waiting: AnswerWaiting): ClusterSession {
    let driver: Driver | null = null;
    const take = () => {
      driver ??= this.#free.pop() ?? this.#addDriver();
      return driver;
    };
    return {
      connect: () => take().connect(),
      disconnect: () => {
        for (const other of [driver, ...this.#free.splice(0)]) other?.close();
        driver = null;
      },
      invoke: async (operation) => {
        const used = take();
        try {
          return await used.perform(operation, waiting);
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
    this.#isClosed = true;
    for (const relay of await Promise.all(this.#relays.values())) relay.close();
  }

  /**
   * Only a driver knows where it sends its requests, so they are counted on their way. That is how
   * the effect of a fault between clients and nodes is measured.
   */
  async #countRequests(service: string, link: LocalLink): Promise<LocalLink> {
    if (this.#isClosed) return link;
    const key = `${service} ${link.port}`;
    const connectOnward = () => connect({ host: link.host, port: link.port, noDelay: true });
    const relay =
      this.#relays.get(key) ?? openRelay(connectOnward, () => this.#options.onRequest(service));
    this.#relays.set(key, relay);
    const { host, port } = await relay;
    return { host, port };
  }

  #addDriver(): Driver {
    const { client, machine, connectMs, settings, isStarting } = this.#options;
    const cluster = this.#nodes.then((nodes) => ({ nodes: [...nodes], settings }));
    const driver = new Driver({
      client,
      machine,
      connectMs,
      cluster,
      isStarting,
      access: this.#access,
    });
    this.#all.push(driver);
    return driver;
  }
}
