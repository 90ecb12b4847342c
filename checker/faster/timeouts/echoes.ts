import type { Json } from '../../core/history/event.ts';
import type { TimeoutSearchConfiguration } from './configurations.ts';
import type { Schedule } from './schedule.ts';

/**
 * The answers are indexed in blocks of this many marks. "Soon" reaches to the end of the next
 * block.
 */
const MARKS_PER_BLOCK = 64;
const MAX_BLOCKS = 16;

type Parts = Readonly<Record<string, Json>>;

/**
 * Guesses whether a step was right, without knowing the model. If a put leaves `[7, 12]` in the
 * state, and a read soon returns `[7, 12]` too, the put probably came at the right moment. Only
 * lists and objects count, because single numbers recur by chance.
 */
export class Echoes {
  readonly #schedule: Schedule;
  /** The hashes of all lists and objects in the answers. */
  readonly #blocks = new Map<number, Set<number>>();

  constructor(schedule: Schedule) {
    this.#schedule = schedule;
  }

  /** Whether a part of the state that the step has changed appears in one of the next answers. */
  isSeenSoon({ mark, state }: TimeoutSearchConfiguration, next: Json): boolean {
    if (typeof next !== 'object') return false;
    return hasNewPartIn(this.#indexAnswers(Math.floor(mark / MARKS_PER_BLOCK)), state, next);
  }

  #indexAnswers(block: number): Set<number> {
    const known = this.#blocks.get(block);
    if (known !== undefined) return known;
    if (this.#blocks.size === MAX_BLOCKS) this.#blocks.clear();
    const { operations, due } = this.#schedule;
    const hashes = new Set<number>();
    for (const position of due.subarray(block * MARKS_PER_BLOCK, (block + 2) * MARKS_PER_BLOCK)) {
      hashValue(operations[position]?.output ?? null, hashes);
    }
    this.#blocks.set(block, hashes);
    return hashes;
  }
}

function hasNewPartIn(hashes: Set<number>, before: Json | undefined, after: Json): boolean {
  if (typeof after !== 'object' || after === null || after === before) return false;
  const hash = hashValue(after);
  if (hash === hashValue(before ?? null)) return false;
  const old = (before ?? {}) as Parts;
  const isIn = ([name, part]: [string, Json]) => hasNewPartIn(hashes, old[name], part);
  return hashes.has(hash) || Object.entries(after).some(isIn);
}

/** @param parts collects the hashes of the lists and objects in the value */
function hashValue(value: Json, parts?: Set<number>): number {
  if (typeof value === 'number') return (value % 2 ** 30) | 0;
  let hash = 1;
  if (typeof value !== 'object' || value === null) {
    const text = String(value);
    for (let at = 0; at < text.length; at++) hash = mix(hash, text.charCodeAt(at));
    return hash;
  }
  for (const part of Object.values(value)) hash = mix(hash, hashValue(part, parts));
  parts?.add(hash);
  return hash;
}

function mix(hash: number, word: number): number {
  const product = Math.imul(hash ^ Math.imul(word, 0x85ebca6b), 0x9e3779b1);
  return (product ^ (product >>> 15)) >> 2;
}
