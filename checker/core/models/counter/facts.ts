import type { Operation } from '../../history/operation.ts';

/** Whether an operation of this name changes a counter. */
export function isAdd(f: string): boolean {
  return f === 'add' || f === 'add-and-get' || f === 'get-and-add';
}

/** True for a read, and for an `add-and-get` or `get-and-add` that has an answer. */
export function showsSum({ f, output }: Operation): boolean {
  return f === 'read' || (f !== 'add' && output !== undefined);
}

/** What the operation adds to the counter; 0 for a read. */
export function getAmount({ f, input }: Operation): number {
  return f === 'read' ? 0 : Number(input);
}

/** The sum right before an operation that `showsSum`. An answer of null stands for 0. */
export function getSumBefore({ f, input, output }: Operation): number {
  return f === 'add-and-get' ? Number(output) - Number(input) : Number(output);
}

/** Returns the operations as they would be if the counter had started at 0. */
export function startAtZero(
  operations: readonly Operation[],
  initial: unknown,
): readonly Operation[] {
  const start = Number(initial ?? 0);
  if (start === 0) return operations;
  return operations.map((operation) =>
    showsSum(operation) ? { ...operation, output: Number(operation.output) - start } : operation,
  );
}

/** The sum right after an operation that `showsSum`. */
export function getSumAfter({ f, input, output }: Operation): number {
  return f === 'get-and-add' ? Number(output) + Number(input) : Number(output);
}
