/** How many results are kept. A power of two. */
const SLOTS = 1024;
/** V8 stores a longer slice as a view, so keeping it would keep the whole text that it is from. */
const MAX_LENGTH = 12;

/**
 * Caches the results of a pure function for the words that fill a history file, such as `invoke`.
 * All callers share a result, so they must not modify it.
 *
 * A word's length and two of its characters choose its slot, where it replaces any other word. A
 * `Map` takes several times as long, because it hashes each newly sliced string.
 */
export function memoize<T>(compute: (word: string) => T): (word: string) => T {
  const slots = Array<{ word: string; result: T } | null>(SLOTS).fill(null);
  return (word) => {
    const { length } = word;
    if (length > MAX_LENGTH) return compute(word);
    const hash =
      length === 0
        ? 0
        : 97 * word.charCodeAt(length >> 1) + 13 * word.charCodeAt(length - 1) + length;
    const known = slots[hash & (SLOTS - 1)];
    if (known?.word === word) return known.result;
    const result = compute(word);
    slots[hash & (SLOTS - 1)] = { word, result };
    return result;
  };
}

/** Caches one result of a pure function, for texts that come several times in a row. */
export function rememberLast<T>(compute: (text: string) => T): (text: string) => T {
  let last: { readonly text: string; readonly result: T } | null = null;
  return (text) => {
    if (last?.text !== text) last = { text, result: compute(text) };
    return last.result;
  };
}
