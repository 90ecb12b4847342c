import type { NodeId } from '../base/network.ts';
import type { Situations } from '../contract/situations.ts';
import type { LineOfKind, TraceLine } from './events.ts';

type LogPositionEvent = LineOfKind<'acknowledge' | 'durable' | 'commit' | 'start'>;

/** Finds the situations that the events of a Raft show. It takes them in any order. */
export class RaftSituations {
  readonly #candidates = new Map<number, Set<NodeId>>();
  readonly #ledTerms = new Set<number>();
  readonly #progress: LogPositionEvent[] = [];
  readonly #kinds = new Set<string>();

  add(line: TraceLine): void {
    const { ev, node, term } = line;
    this.#kinds.add(ev);
    if (ev === 'role' && line.role === 'leader') this.#ledTerms.add(term);
    if (ev === 'role' && line.role === 'candidate') {
      this.#candidates.set(term, (this.#candidates.get(term) ?? new Set()).add(node));
    }
    const isCopy = ev === 'durable' || (ev === 'acknowledge' && !line.isHeartbeat);
    if (isCopy || ev === 'commit' || ev === 'start') this.#progress.push(line);
  }

  /** @param hasTrueTime whether the times of different nodes can be compared */
  list(nodeCount: number, hasTrueTime: boolean): Situations {
    const has = (...kinds: readonly string[]) => kinds.some((kind) => this.#kinds.has(kind));
    const campaigns = [...this.#candidates];
    return {
      ...(campaigns.length > 0 && {
        'split-vote': campaigns.some(([term, { size }]) => size > 1 && !this.#ledTerms.has(term)),
      }),
      ...(has('append') && { 'replaced-entries': has('truncate') }),
      ...(has('append', 'acknowledge') && { snapshot: has('install', 'snapshotSent') }),
      ...(hasTrueTime &&
        has('durable', 'acknowledge') &&
        has('commit') && { 'bare-majority-restart': this.#restartsBareMajority(nodeCount) }),
    };
  }

  #restartsBareMajority(nodeCount: number): boolean {
    const copies = new Map<NodeId, { readonly term: number; readonly index: number }>();
    let committed = { term: 0, index: 0 };
    return this.#progress
      .sort((a, b) => a.time - b.time)
      .some((line) => {
        if (line.ev === 'start') {
          const holders = [...copies].filter(
            ([, { term, index }]) => term >= committed.term && index >= committed.index,
          );
          const isBare = committed.index > 0 && holders.length === Math.floor(nodeCount / 2) + 1;
          return isBare && holders.some(([node]) => node === line.node);
        }
        if (line.ev === 'commit' && line.index > committed.index) committed = line;
        const { term = 0, index = 0 } = copies.get(line.node) ?? {};
        if (line.term > term || line.index > index) copies.set(line.node, line);
        return false;
      });
  }
}
