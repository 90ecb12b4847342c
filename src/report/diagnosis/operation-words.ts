/** Words the calls and answers of the few operations of a failure. */
import type { Json } from '../../../checker/core/history/event.ts';
import { isList, nameOf, sameJson } from '../../../checker/core/history/json.ts';
import {
  APPEND,
  areSteps,
  isTransaction,
  kindOf,
  READ,
} from '../../../checker/core/history/steps.ts';
import { operationName } from '../../../checker/core/history/text.ts';
import { visible } from '../../../checker/core/history/visible.ts';
import { KNOWN_OPERATIONS } from '../../../checker/core/models/known-operations.ts';
import { isChanged } from '../../../checker/core/models/operation-table.ts';
import type { Candidate } from '../../../checker/states.ts';
import { makeAbbreviator } from '../abbreviate.ts';
import { isRead } from '../data/is-read.ts';
import type { ReportedOperation } from '../data/operations.ts';
import { joinWords, shorten } from '../format.ts';

const MAX_ERROR_LENGTH = 40;
const MAX_TEXT_LENGTH = 110;
const MAX_ALLOWED = 4;
/** How many values and brackets of a long answer stay on each side of the one that matters. */
const AROUND = 8;
/** They replace the value of their key. */
const WRITES = ['write', 'put', 'set'];

/** What the earlier steps allow instead of a wrong answer. */
interface Expectation {
  /** Such as `expected 8`. */
  readonly text: string;
  /** The state that rules the answer out, if `text` is not that state. */
  readonly state?: string;
  /** Whether it shows the contradiction by itself. */
  readonly isExact: boolean;
}

/** Gives all values of some operations forms that are short, and that differ if the values do. */
export class OperationWords {
  readonly #abbreviate: (text: string) => string;
  readonly #abbreviateKey: (text: string) => string;
  readonly #canCompare: boolean;
  /** The last value in the call of each operation that is no read, as JSON. */
  readonly #written: readonly string[];

  /** @param candidates the states in which the wrong one of them could have taken effect */
  constructor(operations: readonly ReportedOperation[], candidates: readonly Candidate[]) {
    const steps = operations.flatMap((operation) => listSteps(operation) ?? []);
    const values = [
      ...operations.flatMap((operation) =>
        isCas(operation) ? operation.input : [operation.input, operation.output],
      ),
      ...steps.map((step) => step[2]),
      ...candidates.map(({ answer }) => answer),
    ];
    this.#canCompare = candidates.length > 0;
    this.#written = operations
      .filter(({ f }) => !isRead(f))
      .map(({ input = null }) => toText(findLastValue(input)));
    this.#abbreviate = makeAbbreviator(values.map(toText));
    this.#abbreviateKey = makeAbbreviator([
      ...operations.map(({ key }) => quoteKey(key ?? '')),
      ...steps.map((step) => quoteKey(nameOf(step[1]))),
    ]);
  }

  /** `write k1 = 6`, `read k1`, `cas k1 6→8`. */
  describeCall(operation: ReportedOperation): string {
    const { f, input = null, key, text } = operation;
    const on = key === null ? [] : [this.#key(key)];
    if (text !== undefined) return [...on, visible(shorten(text, MAX_TEXT_LENGTH))].join(': ');
    const steps = listSteps(operation);
    if (steps !== null) return steps.map((step) => this.#describeStep(step, operation)).join(', ');
    const name = visible(shorten(operationName(f, input), MAX_ERROR_LENGTH));
    if (isCas(operation))
      return [name, ...on, operation.input.map((part) => this.#value(part)).join('→')].join(' ');
    if (input === null) return [name, ...on].join(' ');
    const value = this.#value(input);
    if (key === null) return `${name} ${value}`;
    return WRITES.includes(f) ? `${name} ${on} = ${value}` : `${name} ${on} ${value}`;
  }

  /** `ok`, `6`, `mismatch`, `no answer`. */
  describeAnswer(operation: ReportedOperation, isWrong: boolean): string {
    const { outcome, error, output, text } = operation;
    const why = error === null ? '' : visible(shorten(error, MAX_ERROR_LENGTH));
    if (outcome === 'info') return why ? `unknown: ${why}` : 'no answer';
    if (outcome === 'fail') return error === 'mismatch' ? error : why ? `failed: ${why}` : 'failed';
    if (isChanged(output)) return 'changed';
    // The words of a custom model say more than its raw object.
    if (text !== undefined && output !== null && typeof output === 'object' && !isWrong)
      return 'answered';
    if (!hasData(operation)) return 'ok';
    const isCompound = typeof output === 'object' && output !== null;
    return isWrong && isCompound && !this.#canCompare ? this.#quote(output) : this.#value(output);
  }

  /** No expected answer shows where this one is wrong, so it keeps what another step has written. */
  #quote(output: Json): string {
    const text = toText(output);
    if (text.length <= MAX_TEXT_LENGTH) return visible(text);
    const parts = text.split(/(?<=[,[])|(?=[,\]])/);
    const at = parts.findIndex((part) => this.#written.includes(part));
    if (at < 0) return this.#value(output);
    const excerpt = parts.slice(Math.max(0, at - AROUND), at + AROUND).join('');
    return visible(`…${shorten(excerpt, MAX_TEXT_LENGTH)}…`);
  }

  /** Undefined if the states do not tell. */
  expect(wrong: ReportedOperation, candidates: readonly Candidate[]): Expectation | undefined {
    if (candidates.length === 0 || wrong.outcome === 'info') return undefined;
    const list = (texts: readonly string[]) => {
      const all = [...new Set(texts)];
      return joinWords(
        all.length > MAX_ALLOWED ? [...all.slice(0, MAX_ALLOWED - 1), 'others'] : all,
        'or',
      );
    };
    const state = list(candidates.map((candidate) => candidate.state));
    if (wrong.outcome === 'fail' && isRead(wrong.f))
      return { text: `expected ${state}`, isExact: true };
    if (wrong.outcome === 'fail') return { text: 'expected ok', state, isExact: true };
    if (hasData(wrong) && candidates.every(({ answer }) => answer !== undefined)) {
      const answers = list(candidates.map(({ answer }) => this.#value(answer)));
      return { text: `expected ${answers}`, isExact: !isList(wrong.output) };
    }
    if (isRead(wrong.f)) return { text: `expected ${state}`, isExact: false };
    if (hasData(wrong) || wrong.text !== undefined)
      return { text: 'which is impossible', state, isExact: false };
    return {
      text: isCas(wrong) ? 'expected a mismatch' : 'expected to fail',
      state,
      isExact: true,
    };
  }

  #describeStep(step: readonly Json[], { outcome }: ReportedOperation): string {
    const [key, value] = [this.#key(nameOf(step[1] ?? null)), this.#value(step[2])];
    const kind = kindOf(step);
    if (kind === READ) return outcome === 'ok' ? `read ${key} → ${value}` : `read ${key}`;
    return kind === APPEND ? `append ${key} ${value}` : `write ${key} = ${value}`;
  }

  #value(value: Json | undefined): string {
    return this.#abbreviate(toText(value));
  }

  #key(key: string): string {
    return this.#abbreviateKey(quoteKey(key));
  }
}

function findLastValue(value: Json): Json {
  return isList(value) ? findLastValue(value.at(-1) ?? null) : value;
}

function toText(value: Json | undefined): string {
  return JSON.stringify(value ?? null);
}

/** A key must not read like a value, or like several words. */
function quoteKey(key: string): string {
  if (/^\d+$/.test(key)) return `key ${key}`;
  return /^[^\s"\d-][^\s"]*$/.test(key) ? key : JSON.stringify(key);
}

function isCas(
  operation: ReportedOperation,
): operation is ReportedOperation & { input: readonly Json[] } {
  return operation.f === 'cas' && isList(operation.input) && operation.input.length === 2;
}

/** Null unless it is a transaction. */
function listSteps({ f, input, output, outcome }: ReportedOperation) {
  const steps = outcome === 'ok' ? (output ?? input) : input;
  return isTransaction(f) && areSteps(steps) ? steps : null;
}

/** Whether its answer says more than that it has worked. */
function hasData(operation: ReportedOperation): boolean {
  const { f, input, output, text } = operation;
  if (listSteps(operation) !== null || (text !== undefined && output === null)) return false;
  const { answer } = KNOWN_OPERATIONS.get(f) ?? {};
  if (isRead(f) || answer === 'value' || answer === 'before' || answer === 'after') return true;
  return (output ?? null) !== null && !sameJson(output ?? null, input ?? null);
}
