import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../contract/system.ts';
import type { ListeningPorts } from '../../remote/listening-ports.ts';
import type { Holders } from './holders.ts';
import type { Links } from './links.ts';

/**
 * How often to look for new ports during the start. Until a port is found, its connections are
 * direct.
 */
const START_PERIOD_MS = 200;
const PERIOD_MS = 1000;

const NONE: ListeningPorts = { open: new Set(), local: new Set() };

/** Finds the ports on which nodes listen, and opens routes to them. */
export class PortWatch {
  readonly #holders: Holders;
  readonly #links: Links;
  readonly #ports = new Map<NodeId, ListeningPorts>();
  #periodMs = START_PERIOD_MS;
  #isStopped = false;

  constructor(holders: Holders, links: Links) {
    this.#holders = holders;
    this.#links = links;
  }

  /** The ports at the last check. */
  getPorts(node: NodeId): ListeningPorts {
    return this.#ports.get(node) ?? NONE;
  }

  /**
   * Checks all nodes again and again until `stop` is called.
   *
   * @throws HarnessError if that fails
   */
  async run(): Promise<void> {
    while (!this.#isStopped) {
      await Promise.all(this.#holders.nodes.map(({ node }) => this.update(node)));
      await sleep(this.#periodMs);
    }
  }

  /** Checks less often from now on. */
  onStarted(): void {
    this.#periodMs = PERIOD_MS;
  }

  stop(): void {
    this.#isStopped = true;
  }

  async update(node: NodeId): Promise<void> {
    const ports = await this.#holders.listening(node);
    await this.#links.openPorts(node, ports.open);
    this.#ports.set(node, ports);
  }
}
