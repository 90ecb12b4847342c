import { brokenAtNs } from '../contract/trace-check.ts';
import type { TraceRecord } from '../node/trace.ts';

/** One line of a node's trace, as the host wrote it. */
export type TraceLine = {
  readonly time: number;
  readonly node: number;
  /**
   * The uptime of the machine's kernel, rounded down to 10 ms. Nodes read it just before they use a
   * lease and just after their role changes, but only in containers and only with lease reads.
   */
  readonly uptimeMs?: number;
  /** Identifies the boot of that kernel. Only in `start` events, in the same runs as `uptimeMs`. */
  readonly bootId?: string;
} & (TraceRecord | BrokenPromise);

export type PromiseName = 'acknowledged entries are on disk' | 'no vote during a lease';

/** The simulator adds this to the trace of a node that broke a promise to others. */
export interface BrokenPromise {
  readonly ev: 'brokenPromise';
  readonly incarnation: number;
  readonly term: number;
  readonly promise: PromiseName;
  /** What the node did. */
  readonly message: string;
}

/** An invariant by its name in the literature, or the way in which a node stopped by itself. */
export type InvariantName =
  | PromiseName
  | 'election safety'
  | 'one vote per term'
  | 'election restriction'
  | 'leader append-only'
  | 'leader commits own term'
  | 'log matching'
  | 'terms never decrease'
  | 'leader completeness'
  | 'committed entries never change'
  | 'committed on a majority'
  | 'state machine safety'
  | 'monotonic progress'
  | 'durable entries survive'
  | 'new incarnation after a restart'
  | 'disk not ahead of memory'
  | 'disjoint leases'
  | 'configuration follows the log'
  | 'one change at a time'
  | 'overlapping majorities'
  | 'snapshot label equals state'
  | 'commands applied once'
  | 'failed assertion'
  | 'internal error'
  | 'corrupted log';

/** A broken invariant, and the events that contradict each other. */
export interface Finding {
  readonly invariant: InvariantName;
  /** What happened, in a sentence. */
  readonly message: string;
  readonly events: readonly TraceLine[];
  readonly isAtStart?: boolean;
  readonly more?: number;
}

/** Identifies an event, also after its trace was read again. */
export function keyOf(line: TraceLine): string {
  return `${line.node} ${line.time} ${line.ev} ${'index' in line ? line.index : ''}`;
}

/**
 * Of events that contradict each other, the one that must not happen. At equal times, their order
 * decides.
 */
export function wrongAmong(events: readonly TraceLine[]): TraceLine | undefined {
  return events.toSorted((a, b) => a.time - b.time).at(-1);
}

/** One bug can break the same invariant thousands of times. The first few show what is wrong. */
const MAX_PER_INVARIANT = 5;

/** Collects findings, and keeps the earliest few for each invariant. */
export class Findings {
  readonly #byInvariant = new Map<InvariantName, Finding[]>();
  readonly #counts = new Map<InvariantName, number>();
  readonly #wrong = new Map<InvariantName, Set<string>>();

  /** @param lines the events that contradict each other; nulls are ignored */
  add(invariant: InvariantName, message: string, ...lines: (TraceLine | null)[]): void {
    const events = [...new Set(lines)].filter((line) => line !== null);
    const known = this.#byInvariant.get(invariant) ?? [];
    const earliest = byTime([...known, { invariant, message, events }]);
    this.#byInvariant.set(invariant, earliest.slice(0, MAX_PER_INVARIANT));
    this.#counts.set(invariant, (this.#counts.get(invariant) ?? 0) + 1);
    const wrong = wrongAmong(events);
    if (wrong) this.#wrong.set(invariant, this.wrongEvents(invariant).add(keyOf(wrong)));
  }

  /** The keys of all events that broke this invariant. */
  wrongEvents(invariant: InvariantName): Set<string> {
    return this.#wrong.get(invariant) ?? new Set();
  }

  /** All findings, earliest first. */
  inOrder(): readonly Finding[] {
    const all = [...this.#byInvariant].flatMap(([invariant, findings]) => {
      const more = (this.#counts.get(invariant) ?? 0) - findings.length;
      const last = findings.at(-1);
      return more > 0 && last ? [...findings.slice(0, -1), { ...last, more }] : findings;
    });
    return byTime(all);
  }
}

function byTime(findings: readonly Finding[]): Finding[] {
  return findings.toSorted((a, b) => brokenAtNs(a) - brokenAtNs(b));
}
