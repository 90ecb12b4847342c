import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster, NodeId, Observation } from '../../contract/system.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import type { RunObservation } from '../records/records.ts';
import { LeaderTracker } from './leader-tracker.ts';
import { NodeTracker, type TrackedFacts } from './node-tracker.ts';

export const POLL_INTERVAL_MS = 250;

/** Asks all nodes for their status at intervals, and passes the answers to the trackers. */
export class NodePoller {
  readonly #cluster: Cluster;
  readonly #startNs: number;
  readonly #leaders: LeaderTracker;
  readonly #nodes: NodeTracker;

  /** @param startNs the run's start on the cluster's clock. Recorded times count from it */
  constructor(
    cluster: Cluster,
    startNs: number,
    record: (observation: RunObservation) => void,
    facts: TrackedFacts = {},
  ) {
    this.#cluster = cluster;
    this.#startNs = startNs;
    this.#leaders = new LeaderTracker(record);
    this.#nodes = new NodeTracker(record, facts);
  }

  /** The leader at the last poll. Undefined if the store has several. */
  get leader(): NodeId | null | undefined {
    return this.#leaders.leader;
  }

  /**
   * Polls the nodes until `stop` is set.
   *
   * @param needsState whether the next poll must ask for the nodes' states too
   */
  async run(
    stop: StopSignal,
    onPoll: (seen: readonly Observation[]) => void,
    needsState: () => boolean = () => false,
  ): Promise<void> {
    const { clock } = this.#cluster;
    while (!stop.stopped) {
      const seen = await this.#cluster.observe(false, needsState());
      const answers = seen.map((answer) => ({ ...answer, atNs: answer.atNs - this.#startNs }));
      const atNs = clock.nowNs() - this.#startNs;
      this.#leaders.note(answers, atNs);
      this.#nodes.note(answers, atNs);
      onPoll(seen);
      await sleepUntil(clock, clock.nowNs() + POLL_INTERVAL_MS * NS_PER_MS, stop);
    }
  }
}
