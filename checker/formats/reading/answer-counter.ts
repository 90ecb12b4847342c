import { AnswerStats } from './answer-stats.ts';
import { type Doubt, doubtGuess } from './doubts.ts';
import { isFlag, readEnding } from './ending.ts';
import type { Draft, FieldFinder, ParsedRecord } from './fields.ts';
import type { Reading } from './reading.ts';
import { parseBoolean, WRITES } from './vocabulary.ts';

/** At most this many unused fields are tested as flags. */
const MAX_FLAGS = 200;

/** Follows each client from its call to its completion, and counts the answers in `stats`. */
export class AnswerCounter {
  readonly stats: AnswerStats = new AnswerStats();
  /** Whether any call so far had a key. */
  hasKeys = false;
  readonly #reading: Reading;
  readonly #finder: FieldFinder;
  /** Whether `--fields` says what true and false mean, so that nothing is left to find out. */
  readonly #areFlagsDeclared: boolean;
  readonly #calls = new Map<unknown, Draft | undefined>();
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
    return this.#calls.get(process);
  }

  /**
   * Remembers a call, or counts the answer to one. Returns whether that answer is filled.
   *
   * @param isAnswered whether the event is a completion without an error, whatever its flags say
   */
  addEvent(event: Draft, isAnswered: boolean = event.type === 'ok'): boolean {
    const { process, type, f, value } = event as Draft & { f: string };
    if (process === 'nemesis') return false;
    if (type === 'invoke') {
      this.#calls.set(process, event);
      this.hasKeys ||= event.key !== undefined;
      if (value !== undefined && value !== null && WRITES.includes(f))
        this.stats.addArgument(value);
      return false;
    }
    const call = this.#calls.get(process);
    // This is faster than `delete`, and the client usually calls again.
    this.#calls.set(process, undefined);
    if (isAnswered) return this.stats.addAnswer(f, call?.value, value);
    this.stats.troubled += 1;
    return false;
  }

  /** Like `addEvent`, for an event whose record may have flags. Returns whether it is an answer. */
  addRecord(event: Draft, parsed: ParsedRecord, hasReturned: boolean, isWhole: boolean): boolean {
    const { stats } = this;
    const { process, type, f } = event as Draft & { f: string };
    const { endingFields, others } = parsed;
    const isAnswered =
      type === 'ok' || (type !== 'invoke' && hasReturned && this.#isDenied(f, parsed));
    const isFilled = this.addEvent(event, isAnswered);
    if (type === 'invoke' || process === 'nemesis') return false;
    // Here each operation may be a process of its own.
    this.#calls.delete(process);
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
    stats.hasWholeOperations ||= isWhole;
    if (isFilled)
      stats.paths = { input: this.#findPath('input'), output: this.#findPath('output') };
    return isAnswered;
  }

  /** Whether nothing but a flag keeps an operation from being `ok`. */
  #isDenied(f: string, { endingFields }: ParsedRecord): boolean {
    const rest = endingFields.filter((field) => !isFlag(field));
    if (rest.length === endingFields.length) return false;
    const { outcome = 'ok', error } = readEnding(f, rest, this.#reading);
    return outcome === 'ok' && error === undefined;
  }

  #findPath(field: string): string {
    return this.#finder.findPath(field) ?? this.#finder.findPath('value') ?? field;
  }
}
