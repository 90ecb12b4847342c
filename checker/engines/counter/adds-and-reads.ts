import type { Operation } from '../../history/operation.ts';
import { findCommonDivisor } from '../../models/counter/possible-sums.ts';

/** The operations of a counter to which every add adds the same amount. */
export interface AddsAndReads {
  readonly adds: readonly Operation[];
  /** Sorted by how many adds they saw. */
  readonly reads: readonly Operation[];
  /** How many adds each of the reads saw. */
  readonly counts: readonly number[];
}

/** A read of a value to which no number of adds can sum. */
interface ImpossibleRead {
  readonly impossible: Operation;
}

/** Separates adds from reads; null if the adds add different amounts, or 0. */
export function separate(operations: readonly Operation[]): AddsAndReads | ImpossibleRead | null {
  const adds = operations.filter(({ f }) => f === 'add');
  const delta = Number(adds[0]?.input ?? 1);
  if (delta === 0 || adds.some(({ input }) => input !== delta)) return null;
  const reads = operations.filter(({ f }) => f === 'read');
  const countOf = ({ output }: Operation) => (output === 0 ? 0 : Number(output) / delta);
  const impossible = reads.find((read) => !(Number.isInteger(countOf(read)) && countOf(read) >= 0));
  if (impossible !== undefined) return { impossible };
  reads.sort((a, b) => countOf(a) - countOf(b) || a.callAt - b.callAt);
  return { adds, reads, counts: reads.map(countOf) };
}

/** The first read of a value that is not a multiple of what divides every amount, or null. */
export function findIndivisible(operations: readonly Operation[]): Operation | null {
  const divisor = findCommonDivisor(operations);
  if (divisor <= 1) return null;
  let first: Operation | null = null;
  for (const one of operations) {
    if (one.f !== 'read' || Number(one.output) % divisor === 0) continue;
    if (first === null || one.returnAt < first.returnAt) first = one;
  }
  return first;
}
