import { partOf, visible } from '../../checker/core/history/visible.ts';

const MAX_LENGTH = 28;
const HEAD = 8;
const TAIL = 8;
/** How much stays on each side of the place where two texts begin to differ. */
const AROUND = 6;

/**
 * Makes a function that shortens each of these texts to a few words. It keeps the place where a
 * text differs from the most similar one, and never gives two different texts the same form.
 */
export function makeAbbreviator(texts: readonly string[]): (text: string) => string {
  const all = [...new Set(texts)].sort((a, b) => a.length - b.length);
  const forms = new Map<string, string>();
  const taken = new Set<string>();
  for (const text of all) {
    const short = visible(abbreviate(text, all));
    let form = short;
    for (let count = 2; taken.has(form); count++) form = `${short} (#${count})`;
    forms.set(text, form);
    taken.add(form);
  }
  return (text) => forms.get(text) ?? visible(abbreviate(text, all));
}

function abbreviate(text: string, all: readonly string[]): string {
  if (text.length <= MAX_LENGTH) return text;
  const shared = Math.max(
    0,
    ...all.map((other) => (other === text ? 0 : countShared(text, other))),
  );
  const headEnd = findCut(text, HEAD, -1);
  const tailStart = findCut(text, text.length - TAIL, 1);
  const [from, to] = [findCut(text, shared - AROUND, 1), findCut(text, shared + AROUND, -1)];
  const join = (...parts: (readonly [number, number?])[]) =>
    parts.map(([start, end]) => partOf(text, start, end)).join('…');
  if (shared < headEnd) return join([0, Math.max(headEnd, to)], [tailStart]);
  if (from <= headEnd) return to >= tailStart ? text : join([0, to], [tailStart]);
  if (to >= tailStart) return join([0, headEnd], [Math.min(from, tailStart)]);
  return join([0, headEnd], [from, to], [tailStart]);
}

function countShared(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

/** Moves a cut out of a number, so that no part of it reads like another number. */
function findCut(text: string, position: number, direction: 1 | -1): number {
  const at = Math.min(text.length, Math.max(0, position));
  for (let moved = 0; moved < AROUND; moved++) {
    const cut = at + direction * moved;
    if (!/^\d\d$/.test(text.slice(Math.max(0, cut - 1), cut + 1))) return cut;
  }
  return at;
}
