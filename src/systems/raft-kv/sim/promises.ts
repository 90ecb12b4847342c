import type { NodeId } from '../../../base/network.ts';
import type { TraceRecord as CheckedRecord, PromiseName } from '../../../invariants/events.ts';
import type { PeerMessage } from '../../../store/server/peer-messages.ts';
import type { TraceRecord } from '../../../store/server/trace.ts';
import { LeasePromise } from './lease-promise.ts';

/** What a node told others about its disk. */
interface Acknowledgement {
  readonly index: number;
  readonly atNs: number;
}

/** What one node has promised to others so far. */
interface NodePromises {
  last: Pick<TraceRecord, 'incarnation' | 'term'>;
  /** The last entry on its disk, according to its trace. */
  durableIndex: number;
  /**
   * The highest acknowledgement, at one moment, of entries that were not known to be on its disk.
   */
  doubtful: Acknowledgement | null;
  readonly lease: LeasePromise | null;
}

/** What is needed to check that nodes keep their promises. */
export interface PromiseOptions {
  /**
   * How long a voter keeps to its leader, by the voter's clock. Null if no lease relies on that.
   */
  readonly leaseTimeoutMs: number | null;
  nowNs(): number;
  monotonicMs(node: NodeId): number;
  report(node: NodeId, promise: CheckedRecord & { readonly ev: 'brokenPromise' }): void;
}

/**
 * Checks what nodes promise each other in messages. Only the simulator sees all messages, so it
 * notices a broken promise even if nothing comes of it. Usually it takes a rare series of faults to
 * lose data by it.
 */
export class PromiseCheck {
  readonly #options: PromiseOptions;
  readonly #nodes = new Map<NodeId, NodePromises>();

  constructor(options: PromiseOptions) {
    this.#options = options;
  }

  traced(id: NodeId, record: TraceRecord): void {
    const node = this.#of(id);
    this.#settle(id, node);
    node.last = record;
    if (record.ev === 'start') node.durableIndex = record.lastIndex;
    else if (record.ev === 'truncate')
      node.durableIndex = Math.min(node.durableIndex, record.from - 1);
    // The entry that the disk has at this index is not the one of the snapshot.
    else if (record.ev === 'install' && !record.keepsSuffix)
      node.durableIndex = Math.min(node.durableIndex, record.index - 1);
    else if (record.ev === 'durable') node.durableIndex = record.index;
  }

  sent(from: NodeId, to: NodeId, message: PeerMessage): void {
    const node = this.#of(from);
    const index = acknowledgedBy(message);
    if (index !== null) {
      this.#settle(from, node);
      // A late acknowledgement from an earlier term may name entries that were replaced since.
      const isCurrent = message.term === node.last.term;
      if (isCurrent && index > Math.max(node.durableIndex, node.doubtful?.index ?? 0))
        node.doubtful = { index, atNs: this.#options.nowNs() };
    }
    const broken = node.lease?.sent(to, message, this.#options.monotonicMs(from)) ?? null;
    if (broken !== null) this.#report(from, node, 'no vote during a lease', broken);
  }

  arrived(from: NodeId, to: NodeId, message: PeerMessage): void {
    this.#of(to).lease?.arrived(from, message, this.#options.monotonicMs(to));
  }

  /**
   * A node may send an acknowledgement just before it traces, at the same moment, that its disk has
   * the entries.
   */
  #settle(id: NodeId, node: NodePromises): void {
    const { doubtful, durableIndex } = node;
    if (doubtful === null) return;
    const isOver = this.#options.nowNs() > doubtful.atNs;
    if (!isOver && doubtful.index > durableIndex) return;
    node.doubtful = null;
    if (doubtful.index <= durableIndex) return;
    const message = `acknowledged entry ${doubtful.index}, but had reported only entry ${durableIndex} as synced`;
    this.#report(id, node, 'acknowledged entries are on disk', message);
  }

  #report(id: NodeId, { last }: NodePromises, promise: PromiseName, message: string): void {
    const { incarnation, term } = last;
    this.#options.report(id, { ev: 'brokenPromise', incarnation, term, promise, message });
  }

  #of(id: NodeId): NodePromises {
    const known = this.#nodes.get(id);
    if (known !== undefined) return known;
    const { leaseTimeoutMs } = this.#options;
    const node: NodePromises = {
      last: { incarnation: 0, term: 0 },
      durableIndex: 0,
      doubtful: null,
      lease: leaseTimeoutMs === null ? null : new LeasePromise(leaseTimeoutMs),
    };
    this.#nodes.set(id, node);
    return node;
  }
}

/** The last entry that the sender says it has on disk, in its log or in a snapshot. */
function acknowledgedBy(message: PeerMessage): number | null {
  if (message.type === 'appendReply' && message.success) return message.matchIndex;
  return message.type === 'snapshotReply' && message.isInstalled ? message.index : null;
}
