import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { NodeId, NodeStatus } from '../../contract/system.ts';
import { ClusterSnapshot } from '../../nemesis/cluster-snapshot.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { Client, ClientContext } from './client.ts';

/** How often the scouts look for a new leader: while the store answers, and when it has stopped. */
const POLL_MS = { calm: 50, alert: 4 };
const SILENCE_MS = 100;
/** Polling real nodes takes time, so the pause is this many times as long as the poll took. */
const PAUSE_FACTOR = 10;
/** When a scout probes the old leader, in ms after a leader change. */
const PROBE_DELAYS_MS = [0, 50, 200, 500, 1000, 1500];

/**
 * Clients that wait for a change of the leader. A stale read may be possible for only a few
 * milliseconds, and by then all other clients are waiting for their timeouts.
 */
export class Scouts {
  readonly #clients: readonly Client[];
  readonly #context: ClientContext;
  readonly #probesInProgress = new Map<Client, Promise<unknown>>();

  /** @param clients all clients. The scenario decides which of them are scouts */
  constructor(clients: readonly Client[], context: ClientContext) {
    this.#clients = clients;
    this.#context = context;
  }

  async run(stop: StopSignal): Promise<void> {
    const { cluster, recorder, steering } = this.#context;
    const nowMs = () => cluster.clock.nowNs() / NS_PER_MS;
    let last: NodeStatus | null = null;
    let change = { old: 0, dueMs: [] as number[] };
    let answers = { count: 0, atMs: 0 };
    let isAlert = false;
    while (!stop.stopped) {
      const askedMs = nowMs();
      const hasScouts = steering.workers < this.#clients.length;
      const leader = hasScouts ? (await ClusterSnapshot.of(cluster)).leader : null;
      if (last && leader && (leader.term ?? 0) > (last.term ?? 0)) {
        this.#readLastWrite(leader.node);
        change = { old: last.node, dueMs: PROBE_DELAYS_MS.map((ms) => nowMs() + ms) };
        last = leader;
      }
      last ??= leader;
      if (last && last.node !== change.old && nowMs() >= (change.dueMs[0] ?? Infinity)) {
        change.dueMs.shift();
        this.#probeOldLeader(last.node, change.old);
      }
      if (recorder.counts.ok > answers.count) {
        // Between two faults, the store may serve too briefly for the other clients to read.
        if (isAlert && leader) this.#readLastWrite(leader.node);
        answers = { count: recorder.counts.ok, atMs: nowMs() };
      }
      isAlert = hasScouts && nowMs() - answers.atMs > SILENCE_MS;
      const pauseMs = Math.min(POLL_MS.calm * PAUSE_FACTOR, PAUSE_FACTOR * (nowMs() - askedMs));
      await cluster.clock.sleep(Math.max(isAlert ? POLL_MS.alert : POLL_MS.calm, pauseMs));
    }
    await Promise.all(this.#probesInProgress.values());
  }

  /** A new leader may not know yet that the old leader's last write is committed. */
  #readLastWrite(leader: NodeId): void {
    const { recorder, workload } = this.#context;
    const write = recorder.events.findLast(
      ({ type, f }) => type === 'ok' && !workload.reads.includes(f),
    );
    this.#send([leader], (scout) => this.#read(scout, leader, write?.key));
  }

  /** Writes at the new leader, and then reads the same key at the old one. */
  #probeOldLeader(leader: NodeId, old: NodeId): void {
    this.#send([leader, old], async (scout) => this.#read(scout, old, await scout.visit(leader)));
  }

  async #read(scout: Client, node: NodeId, key: unknown): Promise<void> {
    const read = typeof key === 'string' && this.#context.generator.readOf?.(key);
    if (read && !scout.isBusy) await scout.visit(node, read);
  }

  /** Does nothing if no scout is free, or if clients must not use these nodes. */
  #send(nodes: readonly NodeId[], probe: (scout: Client) => Promise<void>): void {
    const { steering } = this.#context;
    const allowed = listNodesWithClients(this.#context, nodes).filter(
      (node) => steering.nodeFor(0, node) !== null,
    );
    const scout = this.#clients
      .slice(steering.workers)
      .find((client) => !client.isBusy && !this.#probesInProgress.has(client));
    if (scout === undefined || allowed.length < nodes.length) return;
    const done = probe(scout).then(() => this.#probesInProgress.delete(scout));
    // A probe that fails stays in the list, so `run` throws its error.
    done.catch(() => {});
    this.#probesInProgress.set(scout, done);
  }
}
