import type { Operation } from '../../history/operation.ts';

/** True if the operation is a dequeue that returned null, which means that the queue was empty. */
export function foundEmpty({ f, outcome, output }: Operation): boolean {
  return f === 'dequeue' && outcome === 'ok' && (output ?? null) === null;
}
