import type { Operation } from '../../history/operation.ts';

export function foundEmpty({ f, outcome, output }: Operation): boolean {
  return f === 'dequeue' && outcome === 'ok' && (output ?? null) === null;
}
