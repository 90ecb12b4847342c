import { toText } from '../reading/ending.ts';
import { toSortableTime } from '../reading/time-fields.ts';
import { type EndingKind, findErrorWord, isNoError, parseBoolean } from '../reading/vocabulary.ts';
import { detectUnitSince1970 } from '../values/time-units.ts';

/** A field with more distinct values than this holds data, and is no status. */
export const MAX_WORDS = 8;
/** How many values are remembered to rule a role out. Past this, the role is tried instead. */
export const MAX_REMEMBERED = 1_024;

/** Counts answered operations, and those whose answer is not null, 0, "" or false. */
export class AnswerTally {
  count = 0;
  filled = 0;

  add(count: number, filled: number): this {
    this.count += count;
    this.filled += filled;
    return this;
  }
}

/** A `AnswerTally` for each name of an operation. */
export class Tallies extends Map<string, AnswerTally> {
  add(f: string, count: number, filled: number): void {
    const tally = this.get(f);
    if (tally === undefined) this.set(f, new AnswerTally().add(count, filled));
    else tally.add(count, filled);
  }

  merge(other: Tallies): this {
    for (const [f, { count, filled }] of other) this.add(f, count, filled);
    return this;
  }

  of(f: string): AnswerTally {
    return this.get(f) ?? new AnswerTally();
  }

  get total(): number {
    return [...this.values()].reduce((sum, { count }) => sum + count, 0);
  }
}

/** Something that at least one record shows about a field. */
type Trait =
  | 'varies'
  | 'is false'
  | 'is no flag'
  /** A completion has another value than its call. */
  | 'changes'
  /** A completion has a value that its call did not have yet, or there is no separate call. */
  | 'is result'
  | 'is outside reads'
  | 'is no time'
  /** As a time, it disagrees with the order of the lines. */
  | 'falls'
  /** Within a client, it grows by more than 1. */
  | 'jumps'
  | 'takes time'
  /** A read without an answer has a written value here. */
  | 'shows written'
  | 'equals argument'
  | 'differs from argument'
  | 'is no number';

/** What the whole history shows about one flag, or one field that the reader does not use. */
export class FieldProfile {
  /** What its name means. Undefined if the reader does not use the field. */
  kind: EndingKind | undefined;
  readonly traits: Set<Trait> = new Set();
  /** The number of records, of calls, and of calls of writes that have it. */
  records = 0;
  calls = 0;
  writes = 0;
  readonly callWords: Set<unknown> = new Set();
  /** The answered operations that have it, and those with each of its values. */
  readonly answers: Tallies = new Tallies();
  readonly words: Map<string, Tallies> = new Map();
  readonly errorWords: Set<string> = new Set();
  /** The operations in whose answers it is more than 0. */
  readonly filledIn: Set<string> = new Set();
  /** Its values in the answers of writes, as far as no client was seen to write them. */
  readonly unwritten: Set<unknown> = new Set();
  #first: unknown;
  #lastTime = 0;
  readonly #clientTimes = new Map<unknown, number>();

  /** Adds the value of any record. */
  addValue(value: unknown): void {
    this.records += 1;
    this.#first ??= value;
    if (value !== this.#first) this.traits.add('varies');
    if (this.traits.has('is no flag')) return;
    const truth = typeof value === 'boolean' ? value : parseBoolean(value);
    if (!truth) this.traits.add(truth === false ? 'is false' : 'is no flag');
  }

  /** Follows the value of an event without a time, as if it were that time. */
  addTime(value: unknown, process: unknown, isCall: boolean): void {
    const { traits } = this;
    if (traits.has('is no time')) return;
    const time = toSortableTime(value) ?? -1;
    const before = this.#clientTimes.get(process) ?? 0;
    if (time < before) traits.add('is no time');
    if (time < this.#lastTime) traits.add('falls');
    if (time - before > 1) traits.add('jumps');
    if (!traits.has('takes time')) {
      const isDate = detectUnitSince1970(toText(value)) !== null;
      if (isDate || (!isCall && time > before)) traits.add('takes time');
    }
    this.#lastTime = time;
    this.#clientTimes.set(process, time);
  }

  /** Adds the value of an operation that was answered. */
  addAnswer(value: unknown, f: string, isFilled: boolean): void {
    const { words, errorWords } = this;
    this.answers.add(f, 1, Number(isFilled));
    if (typeof value === 'number' && words.size > MAX_WORDS) return;
    const word = String(value);
    if (!words.has(word)) {
      if (words.size <= MAX_WORDS) words.set(word, new Tallies());
      const errorWord = errorWords.size < MAX_WORDS ? findErrorWord(word) : undefined;
      if (errorWord !== undefined && !isNoError(word)) errorWords.add(errorWord);
    }
    words.get(word)?.add(f, 1, Number(isFilled));
  }

  /** Counts the answered operations with a value that matches. */
  select(matches: (word: string) => boolean): Tallies {
    const sum = new Tallies();
    for (const [word, tallies] of this.words) if (matches(word)) sum.merge(tallies);
    return sum;
  }

  /** Adds the same field of another file. */
  merge(other: FieldProfile): void {
    this.kind ??= other.kind;
    this.#first ??= other.#first;
    if (other.#first !== this.#first) this.traits.add('varies');
    this.records += other.records;
    this.calls += other.calls;
    this.writes += other.writes;
    this.answers.merge(other.answers);
    for (const name of ['traits', 'callWords', 'errorWords', 'filledIn', 'unwritten'] as const)
      for (const value of other[name]) (this[name] as Set<unknown>).add(value);
    for (const [word, tallies] of other.words)
      this.words.set(word, (this.words.get(word) ?? new Tallies()).merge(tallies));
  }
}
