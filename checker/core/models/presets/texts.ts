import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Simplified } from '../hints.ts';
import { rewriteAppendsAsCas } from '../kv/appends.ts';

/** The maximum total length of all answers, in characters. Longer histories are not rewritten. */
const MAX_TOTAL_TEXT_LENGTH = 50_000_000;
/** A prefix that distinguishes the `Map` key of a list from the key of a string. */
const LIST_KEY_PREFIX = '\0';

/**
 * Rewrites the history of a string-valued key as a register history, which has far fewer states.
 * First, strings become lists: after `append("a")` and `append("b")`, a get of "ab" becomes a get
 * of `["a", "b"]`. Then `rewriteAppendsAsCas` rewrites the history of lists.
 *
 * @param initial the string before the first operation
 * @returns null if an answer can be split in several ways, or if an append has an answer
 */
export function rewriteTextsAsRegister(
  operations: readonly Operation[],
  initial: Json,
): Simplified | null {
  if (!operations.some(({ f }) => f === 'append')) return null;
  if (operations.some(({ f }) => f === 'get-and-append')) return null;
  const texts = [initial, ...operations.map(({ input }) => input)];
  if (texts.some((text) => typeof text === 'string' && text.startsWith(LIST_KEY_PREFIX)))
    return null;
  const parts = new TextSplitter(operations, initial);
  const lists: Operation[] = [];
  let length = 0;
  for (const operation of operations) {
    const { f, input, output } = operation;
    if (f === 'append') {
      if (input === '') return null;
      lists.push(operation);
    } else if (f === 'put') lists.push({ ...operation, input: toPutPart(input) });
    else if (typeof output !== 'string') lists.push(operation);
    else {
      length += output.length;
      const list = length > MAX_TOTAL_TEXT_LENGTH ? 'several' : parts.split(output);
      if (list === 'several') return null;
      lists.push({ ...operation, output: list });
    }
  }
  const simpler = rewriteAppendsAsCas(lists, toPutPart(initial));
  if (simpler === null) return null;
  return {
    ...simpler,
    operations: simpler.operations.map(restoreTexts),
    states: simpler.states.map(restoreText),
  };
}

/**
 * Converts the argument of a put to a list: "a" becomes `[["a"]]`, and "" becomes null. The inner
 * brackets distinguish a put from an append: `put("a")` and then `append("b")` give `[["a"], "b"]`.
 */
function toPutPart(text: Json | undefined): Json {
  return text === '' || text === undefined ? null : [[text]];
}

/**
 * Converts the list form of a put back to its string: `[["a"]]` becomes "a", and null becomes "".
 * Any other value is returned unchanged.
 */
function restoreText(value: Json): Json {
  const [first, ...more] = isList(value) ? value : [''];
  return isList(first) && more.length === 0 ? (first[0] ?? '') : (value ?? '');
}

function restoreTexts(operation: Operation): Operation {
  const { f, input, output } = operation;
  if (f === 'get') return { ...operation, output: restoreText(output ?? null) };
  if (f === 'cas' && isList(input)) return { ...operation, input: input.map(restoreText) };
  return { ...operation, input: restoreText(input ?? null) };
}

/** The written strings, grouped by length. Matching a get's result takes one lookup per length. */
type TextsByLength = Map<number, Set<string>>;

/** Splits the result of a get into the strings that were put and appended. */
class TextSplitter {
  readonly #put: TextsByLength = new Map();
  readonly #appended: TextsByLength = new Map();
  readonly #known = new Map<string, Json | 'several'>();

  constructor(operations: readonly Operation[], initial: Json) {
    add(this.#put, initial);
    for (const { f, input } of operations) {
      if (f === 'put') add(this.#put, input);
      if (f === 'append') add(this.#appended, input);
    }
  }

  /**
   * Splits the result of a get into the arguments of the put and the appends that produced it. For
   * example, "ab" becomes `[["a"], "b"]` if "a" was put and "b" was appended.
   *
   * @returns `'several'` if there is more than one split. If there is none, it returns a dummy list
   *   that matches no state
   */
  split(text: string): Json | 'several' {
    const known = this.#known.get(text);
    if (known !== undefined) return known;
    const parts = this.#divide(text);
    this.#known.set(text, parts);
    return parts;
  }

  #divide(text: string): Json | 'several' {
    if (text === '') return null;
    /**
     * The arguments of puts and appends found in `text` so far, as a map from end offset to start
     * offset. If "abc" splits into "a" and "bc", then 1 maps to 0, and 3 maps to 1. `'several'`
     * means that the text up to this offset can be split in more than one way.
     */
    const from = new Map<number, number | 'several'>([[0, 0]]);
    const reach = (begin: number, texts: TextsByLength) => {
      for (const [length, some] of texts) {
        const end = begin + length;
        if (length === 0 || end > text.length || !some.has(text.slice(begin, end))) continue;
        from.set(end, from.has(end) || from.get(begin) === 'several' ? 'several' : begin);
      }
    };
    reach(0, this.#put);
    const bases = new Set(from.keys());
    for (let offset = 0; offset < text.length; offset++) {
      if (from.has(offset)) reach(offset, this.#appended);
    }
    const parts: Json[] = [];
    for (let end = text.length; end > 0; ) {
      const begin = from.get(end);
      if (begin === undefined) return [[text, 'never']];
      if (begin === 'several') return 'several';
      parts.unshift(begin === 0 && bases.has(end) ? [text.slice(0, end)] : text.slice(begin, end));
      end = begin;
    }
    return parts;
  }
}

function add(texts: TextsByLength, text: Json | undefined): void {
  if (typeof text !== 'string') return;
  const some = texts.get(text.length);
  if (some === undefined) texts.set(text.length, new Set([text]));
  else some.add(text);
}

/** Returns the `Map` key for a state. A state is a string, or a list in a rewritten history. */
export function toTextKey(state: Json): JsonKey {
  // Strings can be long, so avoid the copy that `jsonKey` would make.
  return typeof state === 'string' ? state : `${LIST_KEY_PREFIX}${jsonKey(state)}`;
}
