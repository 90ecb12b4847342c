import type { Json } from '../../core/history/event.ts';
import type { Anomaly, Dependency } from './result.ts';

/** A dependency between two transactions, which are given by their rows in the operation table. */
export interface DependencyEdge extends Omit<Dependency, 'reason' | 'steps'> {
  /** The key's index in `Transactions.keys`; -1 for a real-time or process edge. */
  readonly key: number;
  /** True if no read proves this edge: the search assumed that one write came before another. */
  readonly isInferred?: boolean;
  /** The edge's index in the graph, if it is in one. */
  readonly index?: number;
  /** For a ww edge of the levels in `weak/`: the transaction whose read demands this order. */
  readonly reader?: number;
  /** Under read uncommitted: the value of `from` and the value of `to` that the reader orders. */
  readonly values?: readonly [Json, Json];
  /** Under read uncommitted: true if no read shows the value of `to`. */
  readonly isUnread?: boolean;
  /** Under read atomic and causal: the dependencies through which the reader sees `from`. */
  readonly sight?: readonly DependencyEdge[];
}

/** A read that no order of the transactions can explain. */
export interface WrongRead {
  readonly name: keyof typeof READ_ANOMALIES;
  readonly sentence: string;
  /** The rows of the transactions involved. */
  readonly rows: readonly number[];
  /** The row of the transaction to blame. Default: the last one that was answered. */
  readonly wrong?: number;
}

/** A dependency cycle: each transaction must come before the next, so no order exists. */
export interface Cycle {
  readonly edges: readonly DependencyEdge[];
  /**
   * The edges of all cycles that the proof needs. If no read shows whether write A or write B came
   * first, the search tries both orders, and each order has its own cycle. Empty if no search was
   * needed.
   */
  readonly support: readonly DependencyEdge[];
}

export type AnomalyEvidence = WrongRead | Cycle;

/**
 * Chooses the cycle to show from those of a proof: the first in which a read misses a write. The
 * others only show that their supposed order of writes is wrong.
 */
export function chooseCycle(
  cycles: readonly (readonly DependencyEdge[])[],
): readonly DependencyEdge[] {
  return cycles.find((cycle) => cycle.some(({ kind }) => kind === 'rw')) ?? cycles[0] ?? [];
}

/** What each anomaly means for an application. Codes like G1a are from Adya's thesis (1999). */
export const READ_ANOMALIES = {
  'aborted read (G1a)':
    'An application can act on data that was rolled back, unless the client reported a failure for a transaction that committed.',
  'intermediate read (G1b)': 'An application can see the work of a transaction half done.',
  'dirty write (G0)': 'The writes of a transaction are not applied together and in order.',
  'unwritten value':
    'The database returns data that nobody wrote, or it was not empty when the test began (for registers, see --initial-value).',
  'duplicate append': 'A write can be applied twice, for example after a retry.',
  'incompatible orders':
    'Clients see different pasts of one key: committed writes were lost, or copies have diverged.',
  'internal inconsistency':
    'A transaction cannot rely on seeing exactly the writes that it has made so far.',
  'impossible answer': 'Clients can tell that there is more than one copy of the data.',
  'impossible read': 'A transaction sees stale data, or a state that the database never had.',
  'non-repeatable read': 'Data can change while a transaction is using it.',
} as const;

const CYCLE_ANOMALIES = {
  'write cycle': 'Keys end up with a mix of writes that no order of the transactions would leave.',
  'circular information flow':
    'Transactions depend on each other’s writes, so one used data that was not committed yet.',
  'reordered transactions':
    'A transaction can take effect before another one that had finished before it began.',
  'lost write':
    'A committed write appears in no read, although later writes to its key do. It is lost, or takes effect late.',
  'lost update':
    'A transaction changes a key without seeing another change of it. If both incremented a counter, one increment would be lost.',
  'stale read':
    'A transaction misses a write that was committed before it began. The write is late, or lost.',
  'read skew':
    'A transaction sees some effects of another one, but not all. It could see money leave one account and never reach the other.',
  'fractured read':
    'A transaction sees one write of another transaction, but an older value in place of a second write.',
  'causality violation':
    'A process reads a value although it has already seen a later one, directly or through other processes.',
  'long fork': 'Two readers see two independent writes in opposite orders.',
  'write skew':
    'Each transaction reads data that another one changes at the same time. Together, they can break a constraint that each of them has checked.',
  'anti-dependency cycle':
    'Several transactions miss each other’s writes, so they see or leave data that no serial execution would.',
} as const;

type WithoutCode<Name> = Name extends `${infer Plain} (${string})` ? Plain : Name;

/** What an anomaly is called, without Elle's label. */
export type AnomalyName = WithoutCode<keyof typeof READ_ANOMALIES> | keyof typeof CYCLE_ANOMALIES;

/**
 * Names the anomaly that a cycle shows, with Elle's label: for example `write skew (G2-item)`.
 *
 * @param hasUnreadAppend whether the cycle relies on an append that no read saw. Such an append
 *   must come after all appends that were read.
 */
export function nameCycle(
  edges: readonly DependencyEdge[],
  hasUnreadAppend: boolean,
): Omit<Anomaly, 'cycle'> {
  const sights = edges.flatMap(({ sight }) => (sight === undefined ? [] : [sight]));
  if (sights.length > 0) {
    const isDirect = sights.every((sight) => sight.length === 1 && sight[0]?.kind === 'wr');
    const name = isDirect ? 'fractured read' : 'causality violation';
    return { name, meaning: CYCLE_ANOMALIES[name] };
  }
  const kinds = edges.map(({ kind }) => kind);
  const order = (['realtime', 'process'] as const).find((kind) => kinds.includes(kind));
  const type = classifyCycle(kinds);
  const isLost = hasUnreadAppend && order !== undefined && type === 'G0';
  const name = isLost ? 'lost write' : chooseName(edges, type, order !== undefined);
  const code = name === 'lost update' ? 'P4' : [type, order ?? []].flat().join('-');
  return { name: `${name} (${code})`, meaning: CYCLE_ANOMALIES[name] };
}

function classifyCycle(kinds: readonly DependencyEdge['kind'][]): string {
  const misses = kinds.filter((kind) => kind === 'rw').length;
  if (misses === 0) return kinds.includes('wr') ? 'G1c' : 'G0';
  if (misses === 1) return 'G-single';
  const areAdjacent = kinds.some((kind, at) => kind === 'rw' && kinds.at(at - 1) === 'rw');
  return areAdjacent ? 'G2-item' : 'G-nonadjacent';
}

function chooseName(
  edges: readonly DependencyEdge[],
  type: string,
  needsOrder: boolean,
): keyof typeof CYCLE_ANOMALIES {
  if (type === 'G0' || type === 'G1c') {
    if (needsOrder) return 'reordered transactions';
    return type === 'G0' ? 'write cycle' : 'circular information flow';
  }
  const shape = edges
    .map(({ kind }) => kind)
    .sort()
    .join(' ');
  const isOneKey = edges.every(({ key }) => key === edges[0]?.key);
  if (isOneKey && (shape === 'rw rw' || shape === 'rw ww')) return 'lost update';
  if (type === 'G-single') return needsOrder ? 'stale read' : 'read skew';
  if (type === 'G-nonadjacent' && shape === 'rw rw wr wr') return 'long fork';
  return edges.every(({ kind }) => kind === 'rw') ? 'write skew' : 'anti-dependency cycle';
}
