import type { Operation } from '../../../core/history/operation.ts';
import { isAdd } from '../../../core/models/counter/facts.ts';
import { findCommonDivisor } from '../../../core/models/counter/possible-sums.ts';

/** The operations on a counter whose adds all have the same amount. */
export interface AddsAndReads {
  readonly adds: readonly Operation[];
  /** The reads, sorted by how many adds they saw. */
  readonly reads: readonly Operation[];
  /** For each read, the number of adds that it saw: its result divided by the amount. */
  readonly counts: readonly number[];
}

/** A read whose result no number of adds can produce, such as 3 if every add adds 2. */
interface ImpossibleRead {
  readonly impossible: Operation;
}

/** Separates adds from reads; null unless all adds have the same nonzero amount. */
export function separateReads(
  operations: readonly Operation[],
): AddsAndReads | ImpossibleRead | null {
  const adds = operations.filter(({ f }) => isAdd(f));
  const delta = Number(adds[0]?.input ?? 1);
  if (delta === 0 || adds.some(({ input }) => input !== delta)) return null;
  const reads = operations.filter(({ f }) => f === 'read');
  const countAddsSeen = ({ output }: Operation) =>
    Number(output) === 0 ? 0 : Number(output) / delta;
  const impossible = reads.find(
    (read) => !(Number.isInteger(countAddsSeen(read)) && countAddsSeen(read) >= 0),
  );
  if (impossible !== undefined) return { impossible };
  reads.sort((a, b) => countAddsSeen(a) - countAddsSeen(b) || a.callAt - b.callAt);
  return { adds, reads, counts: reads.map(countAddsSeen) };
}

/** Finds the earliest read whose result is not a multiple of the GCD of all amounts, or null. */
export function findIndivisible(operations: readonly Operation[]): Operation | null {
  const divisor = findCommonDivisor(operations);
  if (divisor <= 1) return null;
  let first: Operation | null = null;
  for (const operation of operations) {
    if (operation.f !== 'read' || Number(operation.output) % divisor === 0) continue;
    if (first === null || operation.returnAt < first.returnAt) first = operation;
  }
  return first;
}
