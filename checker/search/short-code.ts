import type { Json } from '../history/event.ts';
import { isList } from '../history/json.ts';

/** Every result of `shortCode` is less than this. */
export const CODES: number = 2 ** 18;

/** The result of `shortCode` for values that it cannot encode. */
export const NONE = -1;

const BITS = 6;
/** A code has two fields for the input, as in cas(1, 2). For write(3), this fills the second. */
const NO_SECOND = 63;
/** The largest integer that `shortCode` can encode. */
const MAX_INTEGER = 60;
/** The code for an output that repeats the input pair, as when cas [1, 2] returns [1, 2]. */
const AS_INPUT = 63;

/**
 * Encodes the input and output of an operation in 18 bits, or returns NONE. This covers the common
 * values: undefined, null, small integers, and pairs of these.
 */
export function shortCode(input: Json | undefined, output: Json | undefined): number {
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
