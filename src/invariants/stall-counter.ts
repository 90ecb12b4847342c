import type { NodeId } from '../base/network.ts';
import type { TraceCheck, TraceContext } from '../contract/trace-check.ts';
import type { TraceLine } from './events.ts';

/** Counts what a Raft did in a time in which no write succeeded. */
export class StallCounter {
  readonly #stall: TraceContext['stall'];
  #hasEvents = false;
  #campaigns = 0;
  #elections = 0;
  #snapshots = 0;
  /** The first index that each follower acknowledged. */
  readonly #firstIndexes = new Map<NodeId, number>();
  readonly #growing = new Set<NodeId>();

  constructor(stall: TraceContext['stall']) {
    this.#stall = stall;
  }

  add(line: TraceLine): void {
    this.#hasEvents = true;
    const { fromNs = Infinity, toNs = 0 } = this.#stall ?? {};
    if (line.time < fromNs || line.time > toNs) return;
    if (line.ev === 'role' && line.role === 'candidate') this.#campaigns += 1;
    if (line.ev === 'role' && line.role === 'leader') this.#elections += 1;
    if (line.ev === 'snapshotSent' || line.ev === 'install') this.#snapshots += 1;
    const index = findAcceptedIndex(line);
    if (index === undefined) return;
    const first = this.#firstIndexes.get(line.node) ?? index;
    this.#firstIndexes.set(line.node, first);
    if (index > first) this.#growing.add(line.node);
  }

  summarize(): Pick<TraceCheck, 'stall'> {
    if (this.#stall === undefined || !this.#hasEvents) return {};
    return {
      stall: {
        campaigns: this.#campaigns,
        elections: this.#elections,
        snapshots: this.#snapshots,
        followers: this.#firstIndexes.size,
        growingLogs: this.#growing.size,
      },
    };
  }
}

/** The last entry that a follower has taken from its leader in this event. */
function findAcceptedIndex(line: TraceLine): number | undefined {
  if (line.ev === 'acknowledge') return line.index;
  const isFromLeader = line.ev === 'append' && line.cause?.type === 'appendRequest';
  return isFromLeader ? line.entries.at(-1)?.[0] : undefined;
}
