import type { Operation } from '../../history/operation.ts';
import { toJsonText } from '../json-text.ts';

/**
 * A second implementation of the set, to verify orders. It holds each member with the number of the last
 * read that returned it, so that a read needs no set of its own.
 *
 * @returns the first operation of the order whose answer is impossible, or null
 */
export function firstWrongOnSet(order: Iterable<Operation>): Operation | null {
  const members = new Map<string | number, number>();
  let reads = 0;
  for (const operation of order) {
    const { f, input, output } = operation;
    if (f === 'add') members.set(memberOf(input), reads);
    else if (f === 'remove') members.delete(memberOf(input));
    else if (f === 'contains') {
      if (members.has(memberOf(input)) !== output) return operation;
    } else {
      const list = (output ?? []) as readonly unknown[];
      if (list.length !== members.size) return operation;
      reads += 1;
      for (const value of list) {
        const member = memberOf(value);
        const lastRead = members.get(member);
        // Absent, or in the list twice.
        if (lastRead === undefined || lastRead === reads) return operation;
        members.set(member, reads);
      }
    }
  }
  return null;
}

/** Numbers as they are, which is faster than their text. A text has quotes or brackets, or is a word. */
function memberOf(value: unknown): string | number {
  return typeof value === 'number' ? value : toJsonText(value);
}
