import type { Json } from '../../history/event.ts';
import { sameJson } from '../../history/json.ts';
import { areSteps, TXN } from '../../history/steps.ts';
import { memoize } from '../values/memoize.ts';
import type { Doubt } from './doubts.ts';
import { toText } from './ending.ts';
import type { Draft, UnusedValues } from './fields.ts';
import { getLastName, isObject, type Reading } from './reading.ts';
import {
  CAS_NAMES,
  LOCKS,
  PLACEHOLDERS,
  READS,
  toRegisterOperation,
  WRITES,
} from './vocabulary.ts';

const isInCapitals = memoize((word) => /^[A-Z_-]+$/.test(word));

/** Extracts an operation's name, key, argument and result from the fields of a record. */
export class ValueReader {
  /**
   * For each placeholder like `NA` that was read as null, the guess that it is a real value. A
   * client in another file may have written the string `NA`.
   */
  readonly doubts: Doubt[] = [];
  readonly #reading: Reading;
  readonly #isLog: boolean;
  readonly #guesses: Set<string>;
  /** For each placeholder such as `NA`: true if it is a real value, false if it stands for null. */
  readonly #placeholders = new Map<unknown, boolean>();
  /** The key of each client's last call. */
  readonly #keys = new Map<unknown, unknown>();

  constructor(reading: Reading, isLog: boolean, guesses: Set<string>) {
    this.#reading = reading;
    this.#isLog = isLog;
    this.#guesses = guesses;
  }

  /**
   * Sets `f`, `key` and `value` in `draft`, the event being built. For a whole operation (a call
   * and its completion in one object or row), it sets `input` and `output` instead of `value`.
   */
  read(draft: Draft, others: UnusedValues, isOperation: boolean, isCall: boolean): void {
    const { f: word = areSteps(draft.value) ? TXN : undefined, type = '', process } = draft;
    // Convert a name such as `WRITE` to lower case if it seems to be an enum constant.
    const isConstant = isInCapitals(toText(word)) && (isOperation || isInCapitals(toText(type)));
    const f =
      this.#reading.operations.get(toText(word)) ?? (isConstant ? `${word}`.toLowerCase() : word);
    draft.f = f;
    // Some loggers write the key only in the call, so copy it to the completion.
    if (this.#reading.paths.has('key') && !isOperation) {
      if (isCall) this.#keys.set(process, draft.key);
      else draft.key ??= this.#keys.get(process);
    }
    if (mayBeWrapped(draft.value)) this.#unwrap(draft, 'value', isOperation, isCall);
    if (mayBeWrapped(draft.input)) this.#unwrap(draft, 'input', isOperation, isCall);
    if (mayBeWrapped(draft.output)) this.#unwrap(draft, 'output', isOperation, isCall);
    // PostgreSQL writes booleans as `t` and `f`.
    const isTruth = this.#isLog && (draft.output === 't' || draft.output === 'f');
    if (isTruth && ['contains', 'cas', ...LOCKS].includes(f)) draft.output = draft.output === 't';
    if (isOperation && draft.value !== undefined) {
      // In a read, `value` is the result and must not become the input.
      if (draft.input === undefined && !READS.includes(f)) draft.input = draft.value;
      if (draft.output === undefined) draft.output = draft.value;
    } else if (!isOperation) {
      const value = isCall ? draft.input : draft.output;
      if (value !== undefined) draft.value = value ?? draft.value ?? null;
    }
    const isCas = others.size > 0 && toRegisterOperation(toText(f)) === 'cas';
    if (isCas) this.#pairCas(draft, others, isOperation ? 'input' : 'value');
  }

  /** Replaces a placeholder such as `NA` with null, and a Rust `Result` with its content. */
  #unwrap(draft: Draft, name: string, isOperation: boolean, isCall: boolean): void {
    const value = draft[name];
    const isWritten = WRITES.includes(draft.f) && name !== 'output' && (isOperation || isCall);
    if (typeof value === 'string' && this.#isNull(value, isWritten)) draft[name] = null;
    // Rust writes a `Result` as `{"Ok":7}` or `{"Err":"timeout"}`.
    const isResult = isObject(value) && ('Ok' in value || 'Err' in value);
    if (!isResult || isCall || name === 'input' || Object.keys(value).length > 1) return;
    draft[name] = value.Ok;
    if ('Err' in value) draft.error ??= value.Err ?? 'error';
  }

  /** Whether `text` means null. By default, `NA` does, unless it is the value of some write. */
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

  /**
   * Builds the `[from, to]` argument of a cas from two properties, such as `old` and `new`. Does
   * nothing if it is unclear which properties to use.
   */
  #pairCas(draft: Draft, others: UnusedValues, field: string): void {
    const value = draft[field] ?? null;
    if (Array.isArray(value)) return;
    const [[from, ...moreFrom] = [], [to, ...moreTo] = []] = CAS_NAMES.map((names) => {
      return [...others.keys()].filter((name) => names.test(getLastName(name)));
    });
    const isClear =
      moreFrom.length + moreTo.length === 0 && (to === undefined) !== (value === null);
    if (from === undefined || !isClear) return;
    const next = (to === undefined ? value : (others.get(to) ?? null)) as Json;
    draft[field] = [others.get(from) ?? null, next];
    // Drop an output that merely echoes the new value: it does not show whether the cas succeeded.
    if (sameJson((draft.output ?? null) as Json, next)) draft.output = undefined;
    this.#guesses.add(`cas from ${from} to ${to ?? field}`);
    for (const name of [from, to ?? from]) others.delete(name);
  }
}

function mayBeWrapped(value: unknown): boolean {
  return typeof value === 'string' || (isObject(value) && !Array.isArray(value));
}
