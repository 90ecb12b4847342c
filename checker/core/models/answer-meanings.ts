import type { Json } from '../history/event.ts';
import { sameJson } from '../history/json.ts';
import { isConfirmation } from './objections.ts';
import {
  type AnswerKind,
  type DeclaredOperations,
  isChanged,
  type OperationSpec,
} from './operation-table.ts';

/** The sorts of answers, as bits of a set. */
export const SORT = {
  nothing: 1,
  /** The argument again, a word like "OK", or `CHANGED`: nothing is left to interpret. */
  echo: 2,
  /** The argument again, which could also be a yes or a no: `add(1)` answers 1. */
  echoOrBit: 4,
  true: 8,
  false: 16,
  one: 32,
  zero: 64,
  emptyText: 128,
  /** "0" or "1", as some clients return counts. */
  bitAsText: 256,
  number: 512,
  text: 1_024,
  object: 2_048,
  /** Like `echoOrBit`, for `true` and `false`. */
  echoOrTruth: 4_096,
} as const;

/** The answers that say more than "it worked", and no more than yes or no. */
const YES_OR_NO = SORT.false | SORT.one | SORT.zero | SORT.bitAsText;
const VALUES = SORT.number | SORT.text | SORT.object;
const EMPTY = SORT.nothing | SORT.zero | SORT.emptyText;
/** A stream must not remember every value. */
const RECENT_VALUES = 1_024;

/** The meaning of answers that are a yes or a no in another spelling than the model's. */
export const FLAG = 'flag';

/** What the operations of one name have answered. */
interface Answers {
  readonly f: string;
  readonly isPair: boolean;
  /** Whether it answers with a value, and has no argument that it could echo. */
  readonly isNeverEcho: boolean;
  sorts: number;
  /**
   * The answers, as long as each spells yes or no. Null after any other, and if the store cannot
   * say no.
   */
  flags: Set<unknown> | null;
  /** True for a write until it has answered with a value that another one wrote. */
  needsProof: boolean;
  /** True for a delete until it has answered with a number that nobody wrote. */
  areNumbersWritten: boolean;
}

/** Reads `true`, 1 and "1" as yes, and `false`, 0 and "0" as no. */
export function parseYesNo(answer: unknown): boolean | undefined {
  if (answer === true || answer === 1 || answer === '1') return true;
  return answer === false || answer === 0 || answer === '0' ? false : undefined;
}

/**
 * Like `parseYesNo`, but also reads "OK" as yes and null as no. Alone, each of these only
 * acknowledges.
 */
export function parseFlag(answer: unknown): boolean | undefined {
  if (answer === 'OK' || answer === 'ok') return true;
  return answer === null ? false : parseYesNo(answer);
}

/** Whether the store may answer this operation with yes or no. */
export function canSayNo({ answer, refusal }: OperationSpec): boolean {
  return refusal !== undefined || ['changed', 'swapped', 'granted', 'present'].includes(answer);
}

/**
 * Says what the answers of writes mean in one history. That depends on which sorts of answers occur
 * anywhere in it, and never on how often: one delete that answers `false` makes every `true` a yes.
 */
export class AnswerSummary {
  /** The values that were written last, in no order. */
  readonly recentValues: unknown[] = [];
  readonly #table: DeclaredOperations;
  readonly #answers: Answers[];
  /** How many operations may have stored each value that also spells yes or no. */
  readonly #storedFlags = new Map<unknown, number>();
  #writes = 0;

  constructor(table: DeclaredOperations) {
    this.#table = table;
    this.#answers = [...table].map(([f, spec]) => {
      const needsProof = (spec.answer === 'none' || spec.answer === 'changed') && !this.#isSum(f);
      return {
        f,
        isPair: spec.arguments === 2,
        isNeverEcho: spec.answer === 'value' || (spec.answer === 'before' && spec.arguments === 0),
        sorts: 0,
        flags: canSayNo(spec) ? new Set() : null,
        needsProof,
        areNumbersWritten: spec.answer === 'changed',
      };
    });
  }

  addCall(f: string, input: unknown): void {
    if (input === undefined || input === null) return;
    const isPair = Array.isArray(input) && this.#find(f)?.isPair;
    const value = isPair ? input[1] : input;
    this.recentValues[this.#writes++ % RECENT_VALUES] = value;
    this.#countStored(value, 1);
  }

  /** Adds the answer of an operation that completed with `ok`. */
  addAnswer(f: string, input: unknown, output: unknown): void {
    const answers = this.#find(f);
    if (answers === undefined) return;
    // Go writes 0 or "" as the argument of an operation that has none.
    const sort = classifyAnswer(answers.isNeverEcho ? null : input, output);
    answers.sorts |= sort;
    if (answers.flags !== null && output !== undefined) {
      answers.flags = parseFlag(output) === undefined ? null : answers.flags.add(output);
      // If this is the value that a `put-if-absent` found, it has not stored its own.
      if (output !== null && this.#table.get(f)?.answer === 'before') this.#countStored(input, -1);
    }
    if (sort === SORT.number) answers.areNumbersWritten &&= this.isWritten(output);
    if (answers.needsProof && sort & (VALUES | SORT.one) && this.isWritten(output))
      answers.needsProof = false;
  }

  /** Adds another file of the same history. */
  merge(other: AnswerSummary): void {
    for (const { f, sorts, flags, needsProof, areNumbersWritten } of other.#answers) {
      const answers = this.#find(f);
      if (answers === undefined) continue;
      answers.sorts |= sorts;
      answers.flags &&= flags && new Set([...answers.flags, ...flags]);
      answers.needsProof &&= needsProof;
      answers.areNumbersWritten &&= areNumbersWritten;
    }
    for (const value of other.recentValues) this.recentValues.push(value);
    for (const [value, count] of other.#storedFlags) this.#countStored(value, count);
  }

  /** Whether one of the recent writes had this value. A no proves nothing. */
  isWritten(value: unknown): boolean {
    if (typeof value !== 'object') return this.recentValues.includes(value);
    return this.recentValues.some((recent) => sameJson(recent as Json, value as Json));
  }

  /** Whether the operation ever gave an answer of one of these sorts. */
  has(f: string, sorts: number): boolean {
    return ((this.#find(f)?.sorts ?? 0) & sorts) !== 0;
  }

  /**
   * Lists what the answers of a write can mean: `acknowledgement`, `yes or no`, `flag`, or the
   * names of operations that answer so, such as `add-and-get`. The list is empty if nothing fits.
   */
  listMeanings(f: string): string[] {
    const kind = this.#table.get(f)?.answer;
    // A value that nobody stored may still be the initial one.
    if (this.isFlag(f)) return kind === 'before' ? [FLAG, f] : [FLAG];
    if (kind !== 'none' && kind !== 'changed' && kind !== 'swapped') return [f];
    if (this.#isSum(f)) {
      if (this.has(f, SORT.text | SORT.object | SORT.false)) return [];
      const isFirstSum = this.has(f, SORT.zero) && this.has(f, SORT.echo | SORT.echoOrBit);
      const hasSums = isFirstSum || this.has(f, SORT.one | SORT.number);
      return hasSums ? this.listForms(f) : ['acknowledgement'];
    }
    if (this.has(f, kind === 'none' ? VALUES | (YES_OR_NO & ~SORT.zero) : VALUES)) {
      return this.#areOldValues(f, kind) ? this.listForms(f) : [];
    }
    return kind !== 'none' && this.#saysYesOrNo(f, kind) ? ['yes or no'] : ['acknowledgement'];
  }

  /**
   * Whether all answers of an operation are a yes or a no, which its model would not take as such.
   */
  isFlag(f: string): boolean {
    const flags = this.#find(f)?.flags;
    if (!flags) return false;
    const { answer, refusal } = this.#table.get(f) ?? {};
    const words = [...flags].filter((flag) => flag !== null);
    // A value that was stored may be the one that the operation found.
    const mayBeValue = answer === 'before' || answer === 'changed';
    if (words.every((word) => mayBeValue && (this.#storedFlags.get(word) ?? 0) > 0)) return false;
    if (flags.has(null))
      return words.every((word) => isConfirmation(word as Json) && (word !== true || refusal));
    return answer === 'before' || (answer === 'present' && this.has(f, YES_OR_NO & ~SORT.false));
  }

  /** Lists the operations that do the same as `f`, and answer with the object's value. */
  listForms(f: string): string[] {
    return [...this.#table].flatMap(([name, { formOf, answer }]) =>
      formOf === f && (answer === 'before' || answer === 'after') ? name : [],
    );
  }

  #countStored(value: unknown, count: number): void {
    if (parseFlag(value) === undefined) return;
    this.#storedFlags.set(value, (this.#storedFlags.get(value) ?? 0) + count);
  }

  /** Every event needs this, and a short list is faster than a `Map`. */
  #find(f: string): Answers | undefined {
    const all = this.#answers;
    for (let at = 0; at < all.length; at++) if (all[at]?.f === f) return all[at];
    return undefined;
  }

  #isSum(f: string): boolean {
    for (const { formOf, answer } of this.#table.values())
      if (formOf === f && answer === 'after') return true;
    return false;
  }

  /** Revisions and sizes can equal a written value by chance. */
  #areOldValues(f: string, kind: AnswerKind): boolean {
    const answers = this.#find(f);
    if (answers === undefined || answers.needsProof) return false;
    if (kind === 'changed') return answers.areNumbersWritten;
    // The first put has nothing to replace, but it does get a revision.
    if (this.has(f, SORT.number | SORT.one)) return this.has(f, SORT.nothing);
    return this.has(f, EMPTY) || this.#table.get(f)?.accumulates === true;
  }

  #saysYesOrNo(f: string, kind: AnswerKind): boolean {
    // Go writes 0 where there is no answer. If it does so for a put, it does so for a delete.
    const hasOnlyZeros = (name: string) =>
      this.has(name, SORT.zero) && !this.has(name, SORT.one | VALUES);
    const isZeroUnset = hasOnlyZeros(f) && this.#listOfKind('none').some(hasOnlyZeros);
    const bits = isZeroUnset ? YES_OR_NO & ~SORT.zero : YES_OR_NO;
    if (this.has(f, bits)) return true;
    // A set's `add` and `remove` answer alike: both with truth values, or both with counts.
    const proof =
      (this.has(f, SORT.true | SORT.echoOrTruth) ? SORT.false : 0) |
      (this.has(f, SORT.echoOrBit) ? bits & ~SORT.false : 0);
    return !this.has(f, SORT.echo) && this.#listOfKind(kind).some((name) => this.has(name, proof));
  }

  #listOfKind(kind: AnswerKind): string[] {
    return [...this.#table].flatMap(([f, { answer }]) => (answer === kind ? f : []));
  }
}

function classifyAnswer(input: unknown, output: unknown): number {
  if (output === undefined || output === null) return SORT.nothing;
  if (output === input && typeof output === 'boolean') return SORT.echoOrTruth;
  if (output === input) return parseYesNo(output) === undefined ? SORT.echo : SORT.echoOrBit;
  if (typeof output === 'number')
    return output === 0 ? SORT.zero : output === 1 ? SORT.one : SORT.number;
  if (typeof output === 'boolean') return output ? SORT.true : SORT.false;
  if (typeof output !== 'string') {
    // Comparing lists would be slow. The model refuses one that is no echo.
    const isEcho = Array.isArray(output) || sameJson(output as Json, (input ?? null) as Json);
    return isEcho || isChanged(output as Json) ? SORT.echo : SORT.object;
  }
  if (output === '') return SORT.emptyText;
  if (isConfirmation(output)) return SORT.echo;
  return parseYesNo(output) === undefined ? SORT.text : SORT.bitAsText;
}
