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

/** Linux gives a program one from here on, if it asks for any free port. */
const FIRST_RANDOM_PORT = 32_768;

const NONE: ListeningPorts = { open: new Set(), local: new Set() };

/** What is needed to keep the routes to the nodes' ports up to date. */
interface PortSources {
  readonly holders: Pick<Holders, 'nodes' | 'listening'>;
  readonly links: Pick<Links, 'openPorts' | 'closePorts'>;
  /** The ports that always keep their routes. */
  readonly peerPorts: readonly number[];
  countStarts(node: NodeId): number;
}

/** Finds the ports on which nodes listen, and opens routes to them. */
export class PortWatch {
  readonly #sources: PortSources;
  /**
   * For each node and each of its ports that may be random, the last start in which that was open.
   */
  readonly #randomPorts = new Map<NodeId, Map<number, number>>();
  readonly #ports = new Map<NodeId, ListeningPorts>();
  #periodMs = START_PERIOD_MS;
  #isStopped = false;

  constructor(sources: PortSources) {
    this.#sources = sources;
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
      await Promise.all(this.#sources.holders.nodes.map(({ node }) => this.update(node)));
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
    const { holders, links } = this.#sources;
    const ports = await holders.listening(node);
    const replaced = this.#takeReplacedPorts(node, ports.open);
    if (replaced.length > 0) await links.closePorts(node, replaced);
    await links.openPorts(node, ports.open);
    this.#ports.set(node, ports);
  }

  /**
   * Some nodes take another port at each start, and every route makes faults slower. So a new
   * random port replaces those that stayed closed during the whole start before. Other ports keep
   * their routes while they are closed.
   */
  #takeReplacedPorts(node: NodeId, open: ListeningPorts['open']): readonly number[] {
    const { peerPorts, countStarts } = this.#sources;
    const lastStarts = this.#randomPorts.get(node) ?? new Map<number, number>();
    this.#randomPorts.set(node, lastStarts);
    const start = countStarts(node);
    const random = [...open].filter(
      (port) => port >= FIRST_RANDOM_PORT && !peerPorts.includes(port),
    );
    const hasNew = random.some((port) => !lastStarts.has(port));
    for (const port of random) lastStarts.set(port, start);
    const replaced = [...lastStarts].flatMap(([port, last]) =>
      hasNew && last < start - 1 ? port : [],
    );
    for (const port of replaced) lastStarts.delete(port);
    return replaced;
  }
}
