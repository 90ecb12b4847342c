import type { Json } from '../../../checker/history/event.ts';
import { sameJson } from '../../../checker/history/json.ts';
import { isTransaction } from '../../../checker/history/steps.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { isRead } from './is-read.ts';
import type { ReportedOperation } from './operations.ts';

const ROWS_BEFORE = 10;
const ROWS_AFTER = 5;
const MAX_ROWS = 40;
/** A contradiction among more operations than this cannot be seen in a table. */
const MAX_CONFLICTING = 12;
/** In a longer window the violating operation would be too narrow to see. */
const MAX_WINDOW_NS = 5e9;

/**
 * How an operation relates to the violating one. `writer`: it wrote the value that was read.
 * `origin`: it wrote the value that the writer, a cas, expected. `replacer`: it replaced the value
 * that was read before the violating operation was called. `cycle`: it is one of the transactions
 * of a cycle, none of which is more to blame than the others.
 */
export type Relation =
  | 'violating'
  | 'cycle'
  | 'writer'
  | 'origin'
  | 'replacer'
  | 'concurrent'
  | 'before'
  | 'after';

/** An operation of the same key, as a reader of the report needs it. */
export interface RelatedOperation {
  readonly operation: ReportedOperation;
  readonly relation: Relation;
  /** Whether it is one of a few operations that contradict each other. */
  readonly isConflicting: boolean;
}

/** The part of a history that shows a violation. */
export interface Violation {
  /** The violating operation: no linearization includes it. */
  readonly operation: ReportedOperation;
  /** Operations of the same key around it, in order of their calls. */
  readonly related: readonly RelatedOperation[];
  /** The time that the timeline shows first. */
  readonly fromNs: number;
  readonly toNs: number;
}

/** The value that an operation wrote, if it may have written one. */
export function writtenValue(op: ReportedOperation): Json | undefined {
  if (op.hasCustomModel === true) return undefined;
  if (isRead(op.f) || isTransaction(op.f) || op.outcome === 'fail') return undefined;
  return op.f === 'cas' && Array.isArray(op.input) ? op.input[1] : op.input;
}

/** The value that an operation read; for a cas, the one that it expected. */
export function readValue({ f, input, output }: ReportedOperation): Json | undefined {
  return f === 'cas' && Array.isArray(input) ? input[0] : output;
}

/** Clients write each value only once, so a value identifies its writer. */
function isWriterFor(op: ReportedOperation, violating: ReportedOperation): boolean {
  const read = readValue(violating);
  const value = writtenValue(op);
  if (op === violating || op.key !== violating.key || value === undefined) return false;
  if (read === undefined || read === null) return false;
  return sameJson(value, read);
}

function endOf(op: ReportedOperation): number {
  return op.endNs ?? Number.POSITIVE_INFINITY;
}

function relationOf(
  op: ReportedOperation,
  violating: ReportedOperation,
  writer: ReportedOperation | undefined,
): Relation {
  if (op === violating) return 'violating';
  if (isWriterFor(op, violating)) return 'writer';
  if (writer?.f === 'cas' && isWriterFor(op, writer)) return 'origin';
  if (endOf(op) < violating.startNs) {
    const isLater = writer !== undefined && op.startNs > endOf(writer);
    return isLater && op.key === violating.key && op.outcome === 'ok' && !isRead(op.f)
      ? 'replacer'
      : 'before';
  }
  return op.startNs > endOf(violating) ? 'after' : 'concurrent';
}

function isConcurrent(op: ReportedOperation, violating: ReportedOperation): boolean {
  return endOf(op) >= violating.startNs && op.startNs <= endOf(violating);
}

/**
 * A failed operation did not happen. Only a cas that found another value says something: it read.
 */
function isRelevant(op: ReportedOperation): boolean {
  return op.outcome !== 'fail' || op.error === 'mismatch';
}

/** What `violationOf` needs to know about a counterexample. */
type Culprits = Pick<CounterexampleSummary, 'violatingOperation'> &
  Partial<Pick<CounterexampleSummary, 'conflictingOperations' | 'failedOperations' | 'anomaly'>>;

/** If there are too many to show: only those of a cycle. */
function conflictingIn({
  conflictingOperations = [],
  failedOperations = [],
  anomaly,
}: Culprits): ReadonlySet<number> {
  const isReadable = conflictingOperations.length <= MAX_CONFLICTING;
  return new Set(
    isReadable
      ? [...conflictingOperations, ...failedOperations]
      : anomaly?.cycle.map(({ from }) => from),
  );
}

function chooseRelated(
  sameKey: readonly ReportedOperation[],
  violating: ReportedOperation,
  conflicting: ReadonlySet<number>,
): ReportedOperation[] {
  // If values repeat, only the latest writers matter.
  const all = sameKey.filter((op) => isWriterFor(op, violating));
  const earlier = all.filter((op) => op.startNs <= endOf(violating));
  const writers = new Set((earlier.length > 0 ? earlier : all).slice(-MAX_CONFLICTING));
  const isKept = (op: ReportedOperation) => writers.has(op) || conflicting.has(op.index);
  const relevant = sameKey.filter(
    (op) => op === violating || conflicting.has(op.index) || isRelevant(op),
  );
  const at = relevant.indexOf(violating);
  const chosen = relevant.filter((op, i) => {
    const isNear = i >= at - ROWS_BEFORE && i <= at + ROWS_AFTER;
    return isNear || isConcurrent(op, violating) || isKept(op);
  });
  if (chosen.length <= MAX_ROWS) return chosen;
  const first = Math.max(0, chosen.indexOf(violating) - MAX_ROWS / 2);
  return chosen.filter((op, i) => (i >= first && i < first + MAX_ROWS) || isKept(op));
}

/**
 * The time that the timeline shows first: the operations that contradict each other, because the
 * verdict names them, and from the write of the value that was read to a little after the
 * violation. If that write is unknown or too long ago, it begins a few operations earlier.
 */
function windowOf(
  related: readonly ReportedOperation[],
  violating: ReportedOperation,
  conflicting: ReadonlySet<number>,
): [number, number] {
  const near = related.filter((op) => Math.abs(op.startNs - violating.startNs) <= MAX_WINDOW_NS);
  const named = near.filter(({ index }) => conflicting.has(index));
  const ends = [violating, ...named].map((op) => op.endNs ?? op.startNs);
  const endNs = Math.min(Math.max(...ends), violating.startNs + MAX_WINDOW_NS);
  const writers = near.filter((op) => isWriterFor(op, violating));
  const before = near.filter((op) => endOf(op) < violating.startNs).slice(-4);
  const first = [...named, ...(writers.length > 0 ? writers : before)];
  const fromNs = Math.min(violating.startNs, ...first.map((op) => op.startNs));
  const spanNs = Math.max(endNs - fromNs, 5e6);
  return [Math.max(0, fromNs - spanNs * 0.06), endNs + spanNs * 0.25];
}

/** Finds a counterexample in the history; null if there is none, or if the history lacks it. */
export function violationOf(
  operations: readonly ReportedOperation[],
  counterexample: Culprits | null,
): Violation | null {
  const operation = operations.find((op) => op.index === counterexample?.violatingOperation);
  if (!counterexample || !operation) return null;
  const conflicting = conflictingIn(counterexample);
  const inCycle = new Set(counterexample.anomaly?.cycle.map(({ from }) => from));
  const sameKey = operations.filter((op) => op.key === operation.key || conflicting.has(op.index));
  const related = chooseRelated(sameKey, operation, conflicting);
  const writer = related.find((op) => isWriterFor(op, operation));
  const [fromNs, toNs] = windowOf(related, operation, conflicting);
  return {
    operation,
    related: related.map((op) => ({
      operation: op,
      relation: inCycle.has(op.index) ? 'cycle' : relationOf(op, operation, writer),
      isConflicting: conflicting.has(op.index),
    })),
    fromNs,
    toNs,
  };
}
