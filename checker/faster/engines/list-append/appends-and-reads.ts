import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { getReadList } from '../../../core/models/list-append/list-append.ts';

/** The operations on one list. */
export interface AppendsAndReads {
  /** The append of each value. */
  readonly appends: ReadonlyMap<JsonKey, Operation>;
  /** The answered reads, sorted by the length of their result. */
  readonly reads: readonly Operation[];
  /** The longest list that a read returned. Every other read must return a prefix of it. */
  readonly longest: readonly Json[];
}

/** Separates appends from reads; null if a value is appended twice or another operation occurs. */
export function separateReads(operations: readonly Operation[]): AppendsAndReads | null {
  const appends = new Map<JsonKey, Operation>();
  const reads: Operation[] = [];
  for (const operation of operations) {
    const { f, output = null } = operation;
    if (f !== 'append') {
      // A `get` of the `kv` model counts as a read of the list. But give up if it returned `[]`:
      // that model distinguishes `[]` from null (never written), and this engine cannot.
      const isOnKey = f === 'get' && (output === null || (isList(output) && output.length > 0));
      if (f !== 'read' && !isOnKey) return null;
      reads.push(operation);
      continue;
    }
    const value = jsonKey(operation.input ?? null);
    if (appends.has(value)) return null;
    appends.set(value, operation);
  }
  reads.sort((a, b) => getReadList(a).length - getReadList(b).length);
  const last = reads.at(-1);
  return { appends, reads, longest: last === undefined ? [] : getReadList(last) };
}

export function isPrefix(shorter: readonly Json[], longer: readonly Json[]): boolean {
  return shorter.every((value, index) => {
    const other = longer[index];
    return value === other || (other !== undefined && sameJson(value, other));
  });
}
