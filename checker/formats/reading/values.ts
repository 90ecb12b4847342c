import type { Json } from '../../core/history/event.ts';
import { sameJson } from '../../core/history/json.ts';
import { areSteps, TXN } from '../../core/history/steps.ts';
import { parseYesNo } from '../../core/models/answer-meanings.ts';
import { findOperations } from '../../core/models/declared.ts';
import { isZeroValue } from '../../core/models/objections.ts';
import { CHANGED, type DeclaredOperations } from '../../core/models/operation-table.ts';
import { memoize } from '../values/memoize.ts';
import { toText } from './ending.ts';
import type { Draft, ParsedRecord, UnusedValues } from './fields.ts';
import type { Question } from './question.ts';
import {
  entry,
  findByPath,
  getLastName,
  isObject,
  type Properties,
  type Reading,
} from './reading.ts';
import {
  CAS_NAMES,
  findAnswerKind,
  isAttempt,
  isConditional,
  PLACEHOLDERS,
  parseBoolean,
  READS,
  toRegisterOperation,
  WITH_ANSWER,
  WRITES,
} from './vocabulary.ts';

/** What a record holds: a call, a completion, or both. */
export type RecordKind = 'call' | 'completion' | 'operation';

const isInCapitals = memoize((word) => /^[A-Z_-]+$/.test(word));

/** Extracts an operation's name, key, argument and result from the fields of a record. */
export class ValueReader {
  /**
   * For each placeholder like `NA` that was read as null, whether it is a real value. A
   * client in another file may have written the string `NA`.
   */
  readonly questions: Question[] = [];
  /** The operations that had an answer which `--fields` leaves unchecked. */
  readonly unchecked: Set<string> = new Set();
  readonly #reading: Reading;
  readonly #isLog: boolean;
  readonly #isCounter: boolean;
  readonly #table: DeclaredOperations | undefined;
  readonly #guesses: Set<string>;
  /** For each placeholder such as `NA`: true if it is a real value, false if it stands for null. */
  readonly #placeholders = new Map<unknown, boolean>();

  constructor(reading: Reading, isLog: boolean, guesses: Set<string>, model?: string) {
    this.#isCounter = model === 'counter';
    this.#table = findOperations(model);
    this.#reading = reading;
    this.#isLog = isLog;
    this.#guesses = guesses;
  }

  /** Whether `read` would leave this value of a standard event as it is. */
  isPlain(value: unknown): boolean {
    if (typeof value === 'string')
      return !this.#isCounter && !(this.#isLog && PLACEHOLDERS.has(value));
    return !isResult(value);
  }

  /**
   * Sets `f` and `value` in `draft`, the event being built. For a whole operation (a call and its
   * completion in one object or row), it sets `input` and `output` instead of `value`.
   *
   * @param call the call of a completion
   */
  read(parsed: ParsedRecord, kind: RecordKind, call: Draft | undefined): void {
    const { draft, others } = parsed;
    const isOperation = kind === 'operation';
    const isCall = kind === 'call';
    const name = this.#readName(draft, isOperation) ?? (call?.f as string);
    // With `add=incr,add-and-get=add`, both entries apply.
    const answering = this.#reading.operations.get(name);
    const f = WITH_ANSWER.get(answering)?.includes(name) ? answering : name;
    // An entry for `put` also applies to `get-and-put=SWAP`, but not to the file's own
    // `get-and-put`.
    const isRenamed = name !== draft.f && !this.#reading.byOperation.has(name);
    const forms = isRenamed ? WITH_ANSWER.get(name) : undefined;
    const plain = forms?.find((form) => this.#reading.byOperation.has(form)) ?? name;
    draft.f = f;
    if (mayBeWrapped(draft.value)) this.#unwrap(draft, 'value', isOperation, isCall);
    if (mayBeWrapped(draft.input)) this.#unwrap(draft, 'input', isOperation, isCall);
    if (mayBeWrapped(draft.output)) this.#unwrap(draft, 'output', isOperation, isCall);
    // PostgreSQL writes booleans as `t` and `f`.
    const isTruth = this.#isLog && (draft.output === 't' || draft.output === 'f');
    if (isTruth && (isConditional(name) || findAnswerKind(name) === 'present'))
      draft.output = draft.output === 't';
    // Beside a field for answers, `value` is the argument of an operation that has both.
    const { paths, byOperation } = this.#reading;
    const isArgument = isOperation && !byOperation.get(plain)?.some(({ role }) => role === 'input');
    const isApart = WITH_ANSWER.has(f) && (isArgument || paths.has('output'));
    if (isOperation && draft.value !== undefined) {
      // In a read, `value` is the result and must not become the input.
      if (draft.input === undefined && !READS.includes(f)) draft.input = draft.value;
      if (draft.output === undefined && !isApart) draft.output = draft.value;
    } else if (!isOperation) {
      const value = isCall ? draft.input : draft.output;
      if (isApart && !isCall) draft.value = value;
      else if (value !== undefined) draft.value = value ?? draft.value ?? null;
    }
    const input = kind === 'completion' ? null : isCall ? 'value' : 'input';
    const output = isCall ? null : isOperation ? 'output' : 'value';
    this.#readOwnFields(parsed, plain, input, output, call);
    if (toRegisterOperation(toText(f)) === 'cas') this.#pairCas(draft, others, input, output, call);
    const { omitted } = this.#reading;
    if (input !== null && draft[input] === undefined && WRITES.includes(plain))
      draft[input] = omitted;
    if (output !== null && draft[output] === undefined && (READS.includes(f) || WITH_ANSWER.has(f)))
      draft[output] = omitted ?? (WITH_ANSWER.has(f) ? null : undefined);
    for (const name of this.#reading.nulls === null ? [] : [input, output])
      if (name !== null) draft[name] = this.#replaceNulls(draft[name], f === 'cas');
    const versioned = READS.includes(f) ? output : input;
    if (versioned !== null) this.#addVersion(parsed, plain, versioned);
  }

  /** Reads a value that belongs to no operation. Call this after the last record. */
  readAlone(value: unknown): unknown {
    const { omitted, optional } = this.#reading;
    if (this.#placeholders.get(value) === false) return null;
    const filled = value === undefined && optional.includes('value') ? null : value;
    return this.#replaceNulls(filled === undefined ? omitted : filled, false);
  }

  #readName(draft: Draft, isOperation: boolean): string | undefined {
    const { f: word = areSteps(draft.value) ? TXN : undefined, type = '' } = draft;
    if (word === undefined || word === null) return undefined;
    // Convert a name such as `WRITE` to lower case if it seems to be an enum constant.
    const isConstant = isInCapitals(toText(word)) && (isOperation || isInCapitals(toText(type)));
    const named = this.#reading.operations.get(toText(word));
    if (WITH_ANSWER.get(named)?.includes(word as string)) return word as string;
    return named ?? (isConstant ? `${word}`.toLowerCase() : (word as string));
  }

  /**
   * Applies entries such as `cas.input=to` and `cas.answer=swapped`.
   *
   * @param input the property of the draft that takes the argument; null in a completion
   * @param output the one that takes the answer; null in a call
   */
  #readOwnFields(
    { record, draft, endingFields }: ParsedRecord,
    f: string,
    input: string | null,
    output: string | null,
    call: Draft | undefined,
  ): void {
    for (const { role, path } of this.#reading.byOperation.get(f) ?? []) {
      const value = findByPath(record, path)?.value;
      if (role === 'input') {
        if (input === null) continue;
        // `add.input=1` is for increments without an amount.
        const constant = /^-?\d+$/.test(path) ? Number(path) : undefined;
        const isEcho = output !== null && constant === undefined && draft[output] === draft[input];
        if (isEcho) draft[output] = undefined;
        draft[input] =
          value ?? constant ?? (this.#reading.omitted === undefined ? null : undefined);
      } else if (output === null || role === 'version') continue;
      else if (role === 'output') {
        const old = draft[output] as Json;
        const sent = (input === null ? call?.value : draft[input]) as Json;
        if (path === '' && !isZeroValue(old) && !sameJson(old, sent ?? null)) this.unchecked.add(f);
        draft[output] = value ?? (READS.includes(f) ? undefined : null);
      } else {
        const isYes = parseBoolean(value ?? false) ?? (value !== '' && value !== 0);
        const isAnswer = role === 'answer';
        const kind = findAnswerKind(f, this.#table);
        if (isAnswer && kind === 'present')
          draft[output] = draft[output] === value ? isYes : (draft[output] ?? isYes);
        // A model of one's own knows the count of changes, and not our marker.
        else if (isAnswer && isYes && kind === 'changed' && !WITH_ANSWER.has(draft.f))
          draft[output] = this.#table === undefined ? 1 : CHANGED;
        // The flag is the answer, so a 0 beside it is none. A fenced lock keeps its token.
        else if (isAnswer && isYes && isAttempt(f) && (kind === 'granted' || kind === 'before'))
          draft[output] = null;
        else endingFields.push({ name: path, kind: 'answer', value: isYes, role });
      }
    }
  }

  /** Applies an entry such as `put.version=expected`. Go leaves out a version that is 0. */
  #addVersion({ record, draft }: ParsedRecord, f: string, field: string): void {
    const own = this.#reading.byOperation.get(f)?.find(({ role }) => role === 'version');
    if (own === undefined) return;
    const version = findByPath(record, own.path)?.value ?? 0;
    const sent = draft[field];
    draft[field] = [sent ?? null, version];
    // One field may hold the argument and the answer.
    if (field === 'input' && draft.output === sent) draft.output = undefined;
  }

  /** Applies entries such as `null=-1` and `null=""`, also to the two values of a cas. */
  #replaceNulls(value: unknown, isPair: boolean): unknown {
    if (isPair && Array.isArray(value)) return value.map((item) => this.#replaceNulls(item, false));
    const word = value === '' ? '""' : typeof value === 'object' ? null : `${value}`;
    return word !== null && this.#reading.nulls?.includes(word) ? null : value;
  }

  /** Replaces a placeholder such as `NA` with null, and a Rust `Result` with its content. */
  #unwrap(draft: Draft, name: string, isOperation: boolean, isCall: boolean): void {
    const value = draft[name];
    const isWritten = WRITES.includes(draft.f) && name !== 'output' && (isOperation || isCall);
    // Redis's clients return sums as text.
    if (this.#isCounter && typeof value === 'string' && /^-?\d{1,15}$/.test(value))
      draft[name] = Number(value);
    if (typeof value === 'string' && this.#isNull(value, isWritten)) draft[name] = null;
    if (!isResult(value) || isCall || name === 'input' || Object.keys(value).length > 1) return;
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
    const guess = `null=${text}`;
    if (!isValue && !this.#guesses.has(guess)) {
      this.#guesses.add(guess);
      this.questions.push({
        subject: 'null',
        usual: { claim: `${text} stands for no value`, entries: [entry('null', text)] },
        alternatives: [
          { claim: `${text} is a value`, entries: [entry('null', '')], standing: 'weaker' },
        ],
      });
    }
    if (isValue || !isWritten) return !isValue;
    const problem = `${text} is written here, but earlier it seemed to stand for no value`;
    throw new SyntaxError(`${problem}; pass --fields null= if it is a value, else null=${text}`);
  }

  /**
   * Builds the `[from, to]` argument of a cas from two properties: those that `--fields` names, or
   * else ones like `old` and `new`. Does nothing if it is unclear which properties to use.
   */
  #pairCas(
    draft: Draft,
    others: UnusedValues,
    input: string | null,
    output: string | null,
    call: Draft | undefined,
  ): void {
    const field = input ?? 'value';
    if (Array.isArray(draft[field])) return;
    const { paths, omitted = null } = this.#reading;
    const pair = paths.has('expected')
      ? [draft.expected ?? omitted, draft[field] ?? omitted]
      : this.#guessPair(draft[field] ?? null, others, field);
    if (input !== null && pair !== null) draft[input] = pair;
    const sent = input === null ? call?.value : pair;
    // Drop an output that merely echoes the new value: it does not show whether the cas succeeded.
    const isEcho = Array.isArray(sent) && sameJson((draft[output ?? ''] ?? null) as Json, sent[1]);
    // A `false` or a 0 is the store's no, unless its field is the one that holds the new value.
    const isShared =
      pair !== null && (input === null ? draft.output === undefined : draft.value === draft.output);
    if (output !== null && isEcho && (isShared || parseYesNo(draft[output]) === undefined))
      draft[output] = undefined;
  }

  #guessPair(value: unknown, others: UnusedValues, field: string): unknown[] | null {
    const [[from, ...moreFrom] = [], [to, ...moreTo] = []] = CAS_NAMES.map((names) => {
      return [...others.keys()].filter((name) => names.test(getLastName(name)));
    });
    const isClear =
      moreFrom.length + moreTo.length === 0 && (to === undefined) !== (value === null);
    if (from === undefined || !isClear) return null;
    const pair = [others.get(from) ?? null, to === undefined ? value : (others.get(to) ?? null)];
    this.#guesses.add(`cas from ${from} to ${to ?? field}`);
    for (const name of [from, to ?? from]) others.delete(name);
    return pair;
  }
}

/** Rust writes a `Result` as `{"Ok":7}` or `{"Err":"timeout"}`. */
function isResult(value: unknown): value is Properties {
  return isObject(value) && !Array.isArray(value) && ('Ok' in value || 'Err' in value);
}

function mayBeWrapped(value: unknown): boolean {
  return typeof value === 'string' || isResult(value);
}
