import type { Json } from '../history/event.ts';
import { isList, jsonKey } from '../history/json.ts';
import type { Operation } from '../history/operation.ts';
import { OUTCOMES, outcomeNumber } from '../history/table/outcomes.ts';

/** Every result of `shortCode` is less than this. */
const CODES = 2 ** 18;
/** The result of `shortCode` for values that it cannot encode. */
const NONE = -1;
const BITS = 6;
/** A code has two fields for the input, as in cas(1, 2). For write(3), this fills the second. */
const NO_SECOND = 63;
/** The largest integer that `shortCode` can encode. */
const MAX_INTEGER = 60;
/** The code for an output that repeats the input pair, as when cas [1, 2] returns [1, 2]. */
const AS_INPUT = 63;

/**
 * Gives operations the same id, their "kind", if the model cannot tell them apart. For example, all
 * successful calls of write(3) on a register have one kind, whatever their times.
 */
export class OperationKinds {
  /** One operation of each kind. */
  readonly examples: Operation[] = [];
  readonly #byProcess: boolean;
  readonly #numbers = new Map<number | string, number>();
  readonly #fs: string[] = [];

  /** @param byProcess if true, operations of one kind must also have the same process and key */
  constructor(byProcess: boolean) {
    this.#byProcess = byProcess;
  }

  /** Returns the id of the operation's kind. Ids start at 0. */
  of(operation: Operation): number {
    const name = this.#makeKey(operation);
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.examples.length);
    return this.examples.push(operation) - 1;
  }

  #makeKey({ f, key, input, output, outcome, process }: Operation): number | string {
    const what = this.#internF(f) * OUTCOMES.length + outcomeNumber(outcome);
    const code = this.#byProcess ? NONE : shortCode(input, output);
    if (code !== NONE) return what * CODES + code;
    const texts = [stringify(input), stringify(output)];
    if (this.#byProcess) texts.push(stringify(process), stringify(key));
    // The lengths are included so that the concatenation is unambiguous.
    return `${what} ${texts.map(({ length }) => length).join()} ${texts.join('')}`;
  }

  #internF(f: string): number {
    // A history has few distinct values of `f`, and for so few a loop is faster than `indexOf`.
    for (let number = 0; number < this.#fs.length; number++)
      if (this.#fs[number] === f) return number;
    return this.#fs.push(f) - 1;
  }
}

function stringify(value: Json | undefined): string {
  return value === undefined ? '' : String(jsonKey(value));
}

/**
 * Encodes the input and output of an operation in 18 bits, or returns NONE. This covers the common
 * values: undefined, null, small integers, and pairs of these.
 */
function shortCode(input: Json | undefined, output: Json | undefined): number {
  const isPair = isList(input) && input.length === 2;
  const first = isPair ? encodeValue(input[0]) : encodeValue(input);
  const second = isPair ? encodeValue(input[1]) : NO_SECOND;
  const answer = isPair && isSamePair(input, output) ? AS_INPUT : encodeValue(output);
  if (first < 0 || second < 0 || answer < 0) return NONE;
  return (((first << BITS) | second) << BITS) | answer;
}

function encodeValue(value: Json | undefined): number {
  if (value === undefined) return 0;
  if (value === null) return 1;
  if (typeof value !== 'number') return NONE;
  return value >= 0 && value <= MAX_INTEGER && (value | 0) === value ? value + 2 : NONE;
}

function isSamePair(input: readonly Json[], output: Json | undefined): boolean {
  if (!isList(output) || output.length !== 2) return false;
  return output[0] === input[0] && output[1] === input[1];
}
