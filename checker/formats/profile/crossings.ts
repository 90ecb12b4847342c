import { toText } from '../reading/ending.ts';
import type { UnusedValues } from '../reading/fields.ts';
import { MAX_REMEMBERED } from './column.ts';

/** Limits memory. A value with more writes than this proves nothing. */
const MAX_USES = 32;

/**
 * The unused fields of the operations that wrote one value to one key, and of those that read it.
 */
type Uses = Record<'writes' | 'reads', UnusedValues[]>;

/**
 * Proves that a field is no part of the key: 7 is written only with `host=a`, but a read with
 * `host=b` returns it. That saves a check which would end in a violation.
 */
export class Crossings {
  readonly #byKey = new Map<unknown, Map<unknown, Uses>>();
  #size = 0;

  add(use: keyof Uses, key: unknown, value: unknown, fields: UnusedValues): void {
    if (!value || typeof value === 'object') return;
    let uses = this.#byKey.get(key)?.get(value);
    if (uses === undefined) {
      if (this.#size === MAX_REMEMBERED) return;
      this.#size += 1;
      uses = { writes: [], reads: [] };
      this.#byKey.set(key, (this.#byKey.get(key) ?? new Map()).set(value, uses));
    }
    if (uses[use].length <= MAX_USES) uses[use].push(fields);
  }

  /** Counts the reads of values that were written only under other values of the field. */
  count(path: string): number {
    const getWord = (fields: UnusedValues) => toText(fields.get(path) ?? '');
    const all = [...this.#byKey.values()].flatMap((byValue) => [...byValue.values()]);
    return all.flatMap(({ writes, reads }) => {
      const words = new Set(writes.map(getWord));
      const areAllKnown = writes.length > 0 && writes.length <= MAX_USES;
      return areAllKnown ? reads.filter((read) => !words.has(getWord(read))) : [];
    }).length;
  }
}
