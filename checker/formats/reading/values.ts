import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import { areSteps, TXN } from '../../history/steps.ts';
import type { Doubt } from './doubts.ts';
import { toText } from './ending.ts';
import type { Draft, Others } from './fields.ts';
import { isObject, lastName, type Reading } from './reading.ts';
import { CAS_NAMES, LOCKS, PLACEHOLDERS, READS, registerOperation, WRITES } from './vocabulary.ts';

const CAPITALS = /^[A-Z_-]+$/;

/** Reads what an operation asked for, and what it was answered. */
export class Values {
  /** Another file of the history may have written a word that is null here. */
  readonly doubts: Doubt[] = [];
  readonly #reading: Reading;
  readonly #isLog: boolean;
  readonly #guesses: Set<string>;
  /** Whether a word like `NA` was written as a value, or read as null. */
  readonly #placeholders = new Map<unknown, boolean>();
  /** The key of each client's last call. */
  readonly #keys = new Map<unknown, unknown>();

  constructor(reading: Reading, isLog: boolean, guesses: Set<string>) {
    this.#reading = reading;
    this.#isLog = isLog;
    this.#guesses = guesses;
  }

  /** Gives an event its `f`, `key` and `value`, or an operation its `input` and `output`. */
  read(draft: Draft, others: Others, isOperation: boolean, isCall: boolean): void {
    const { f: word = areSteps(draft.value) ? TXN : undefined, type = '', process } = draft;
    // Constants of a program are in capitals: `WRITE`.
    const isConstant = CAPITALS.test(toText(word)) && (isOperation || CAPITALS.test(toText(type)));
    const f =
      this.#reading.operations.get(toText(word)) ?? (isConstant ? `${word}`.toLowerCase() : word);
    draft.f = f;
    // Loggers may name the key only in the call.
    if (this.#reading.places.has('key') && !isOperation) {
      if (isCall) this.#keys.set(process, draft.key);
      else draft.key ??= this.#keys.get(process);
    }
    for (const name of ['value', 'input', 'output']) {
      const value = draft[name];
      const isWritten = WRITES.includes(f) && name !== 'output' && (isOperation || isCall);
      if (typeof value === 'string' && this.#isNull(value, isWritten)) draft[name] = null;
      // Rust writes a `Result` as `{"Ok":7}` or `{"Err":"timeout"}`.
      const isResult = isObject(value) && ('Ok' in value || 'Err' in value);
      if (!isResult || isCall || name === 'input' || Object.keys(value).length > 1) continue;
      draft[name] = value.Ok;
      if ('Err' in value) draft.error ??= value.Err ?? 'error';
    }
    // PostgreSQL writes truth values like this.
    const isTruth = this.#isLog && (draft.output === 't' || draft.output === 'f');
    if (isTruth && ['contains', 'cas', ...LOCKS].includes(f)) draft.output = draft.output === 't';
    if (isOperation && draft.value !== undefined) {
      // Loggers may repeat the answer of a read in place of its argument.
      if (draft.input === undefined && !READS.includes(f)) draft.input = draft.value;
      if (draft.output === undefined) draft.output = draft.value;
    } else if (!isOperation) {
      const value = isCall ? draft.input : draft.output;
      if (value !== undefined) draft.value = value ?? draft.value ?? null;
    }
    const isCas = others.size > 0 && registerOperation(toText(f)) === 'cas';
    if (isCas) this.#pairCas(draft, others, isOperation ? 'input' : 'value');
  }

  /** A word like `NA` in a table is null, unless a client has written it. */
  #isNull(text: string, isWritten: boolean): boolean {
    const { nulls } = this.#reading;
    if (nulls !== null) return nulls.includes(text) && text !== '';
    if (!this.#isLog || !PLACEHOLDERS.has(text)) return false;
    const isValue = this.#placeholders.get(text) ?? isWritten;
    this.#placeholders.set(text, isValue);
    const otherwise = `null=${text}`;
    if (!isValue && !this.#guesses.has(otherwise)) {
      this.#guesses.add(otherwise);
      const claim = `${text} is a value`;
      this.doubts.push({ role: 'null', fields: 'null=', claim, otherwise, only: 'violation' });
    }
    if (isValue || !isWritten) return !isValue;
    const problem = `${text} is written here, but earlier it seemed to stand for no value`;
    throw new SyntaxError(`${problem}; pass --fields null= if it is a value, else null=${text}`);
  }

  /** Makes `[from, to]` of a cas that has its two values in members of their own, as far as these are clear. */
  #pairCas(draft: Draft, others: Others, place: string): void {
    const [[from, ...moreFrom] = [], [to, ...moreTo] = []] = CAS_NAMES.map((names) => {
      return [...others.keys()].filter((name) => names.test(lastName(name)));
    });
    const value = draft[place] ?? null;
    const isClear =
      moreFrom.length + moreTo.length === 0 && (to === undefined) !== (value === null);
    if (from === undefined || !isClear || Array.isArray(value)) return;
    const next = (to === undefined ? value : (others.get(to) ?? null)) as Json;
    draft[place] = [others.get(from) ?? null, next];
    // It may repeat the value of the call.
    if (sameJson((draft.output ?? null) as Json, next)) draft.output = undefined;
    this.#guesses.add(`cas from ${from} to ${to ?? place}`);
    for (const name of [from, to ?? from]) others.delete(name);
  }
}
