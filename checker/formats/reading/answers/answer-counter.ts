import { type Doubt, doubtGuess } from '../doubts.ts';
import { isFlag, readEnding } from '../ending.ts';
import type { Draft, FieldFinder, ParsedRecord } from '../fields.ts';
import type { Reading } from '../reading.ts';
import { parseBoolean, WRITES } from '../vocabulary.ts';
import { AnswerStats } from './answer-stats.ts';

/** At most this many unused fields are tested as flags. */
const MAX_FLAGS = 200;
const MAX_PLAIN_EVENTS = 4_000;

/** Follows each client from its call to its completion, and counts the answers in `stats`. */
export class AnswerCounter {
  readonly stats: AnswerStats = new AnswerStats();
  /** Whether any call so far had a key. */
  hasKeys = false;
  readonly #reading: Reading;
  readonly #finder: FieldFinder;
  /** Whether `--fields` says what true and false mean, so that nothing is left to find out. */
  readonly #areFlagsDeclared: boolean;
  /** The open calls. Every event needs this, and an array is faster than a `Map`. */
  readonly #numberedCalls: (Draft | undefined)[] = [];
  readonly #namedCalls = new Map<unknown, Draft>();
  #plainEvents = 0;
  #hasFlags = false;
  /** The guessed fields that made some operation anything but `ok`. */
  readonly #decisive = new Set<string>();
  /** The unused fields that have held something other than a truth value. */
  readonly #notFlags = new Set<string>();

  constructor(reading: Reading, finder: FieldFinder) {
    const { outcomes } = reading;
    this.#reading = reading;
    this.#finder = finder;
    this.#areFlagsDeclared =
      outcomes.get('false') !== 'invoke' && (outcomes.has('false') || outcomes.has('true'));
  }

  /** The readings without the guessed fields that decided an outcome. */
  get doubts(): Doubt[] {
    return [...this.#decisive].filter((path) => !path.includes(',')).map(doubtGuess);
  }

  /** Returns the open call of a client. */
  findCall(process: unknown): Draft | undefined {
    return typeof process === 'number'
      ? this.#numberedCalls[process]
      : this.#namedCalls.get(process);
  }

  /**
   * Follows an event that is in the standard form. As long as the file has no flags, only the first
   * of these are counted: that is enough to see what it answers, and keeps reading fast.
   */
  addEvent(event: Draft): void {
    if (this.#plainEvents < MAX_PLAIN_EVENTS || this.#hasFlags) {
      this.#plainEvents += 1;
      this.#count(event, event.type === 'ok');
    } else this.#follow(event);
  }

  #follow(event: Draft): void {
    const { process } = event;
    const call = event.type === 'invoke' ? event : undefined;
    if (typeof process === 'number') this.#numberedCalls[process] = call;
    else if (call === undefined) this.#namedCalls.delete(process);
    else this.#namedCalls.set(process, call);
  }

  /**
   * Returns whether the event is an answer that is filled.
   *
   * @param isAnswered whether it is a completion without an error, whatever its flags say
   */
  #count(event: Draft, isAnswered: boolean): boolean {
    const { process, type, f, value } = event as Draft & { f: string };
    if (process === 'nemesis') return false;
    const sent = isAnswered ? this.findCall(process)?.value : undefined;
    this.#follow(event);
    if (isAnswered) return this.stats.addAnswer(f, sent, value);
    if (type !== 'invoke') this.stats.troubled += 1;
    else {
      this.hasKeys ||= event.key !== undefined;
      if (value !== undefined && value !== null && WRITES.includes(f))
        this.stats.addArgument(value);
    }
    return false;
  }

  /** Counts an event whose record may have flags. Returns whether it is an answer. */
  addRecord(event: Draft, parsed: ParsedRecord, hasReturned: boolean, isWhole: boolean): boolean {
    const { stats } = this;
    const { process, type, f } = event as Draft & { f: string };
    const { endingFields, others } = parsed;
    const isAnswered =
      type === 'ok' || (type !== 'invoke' && hasReturned && this.#isDenied(f, parsed));
    const isFilled = this.#count(event, isAnswered);
    if (type === 'invoke' || process === 'nemesis') return false;
    const answered = isAnswered ? f : null;
    for (const field of endingFields) {
      const { name, kind, value, guess, role } = field;
      if (isFlag(field) && role === undefined && !this.#areFlagsDeclared)
        stats.addFlag([name, value === true, kind], answered, isFilled);
      const isCause = isFlag(field) ? isAnswered && !value : !isAnswered && value !== false;
      if (guess !== undefined && type !== 'ok' && isCause) this.#decisive.add(name);
    }
    others.forEach((value, name) => {
      if (this.#notFlags.has(name) || (value ?? '') === '') return;
      const truth = stats.flags.size < MAX_FLAGS ? parseBoolean(value) : undefined;
      if (truth !== undefined) stats.addFlag([name, truth, undefined], answered, isFilled);
      else if (this.#notFlags.size < MAX_FLAGS) this.#notFlags.add(name);
      if (truth === undefined && stats.flags.get(name)?.kind === undefined)
        stats.flags.delete(name);
    });
    this.#hasFlags = stats.flags.size > 0;
    stats.hasWholeOperations ||= isWhole;
    // The first answers show where the file has its values.
    if (isFilled && (stats.kinds.get(f)?.filled ?? 0) <= 2)
      stats.paths = { input: this.#findPath('input'), output: this.#findPath('output') };
    return isAnswered;
  }

  /** Whether nothing but a flag keeps an operation from being `ok`. */
  #isDenied(f: string, { endingFields }: ParsedRecord): boolean {
    const rest = endingFields.filter((field) => !isFlag(field) || field.role === 'acked');
    if (rest.length === endingFields.length) return false;
    const { outcome = 'ok', error } = readEnding(f, rest, this.#reading);
    return outcome === 'ok' && error === undefined;
  }

  #findPath(field: string): string {
    return this.#finder.findPath(field) ?? this.#finder.findPath('value') ?? field;
  }
}
