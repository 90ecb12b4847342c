import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../history/json.ts';
import type { Operation } from '../../history/operation.ts';
import type { Simplified } from '../hints.ts';
import { withoutAppends } from '../kv/appends.ts';

/** In characters, for all answers together. */
const MAX_TEXT = 50_000_000;
/** Begins the keys of states that are no texts. */
const OF_LISTS = '\0';

/**
 * Makes the history of a register out of that of a key that holds a text, if every answer shows
 * which texts were put and appended: see `withoutAppends`. This takes far fewer states.
 *
 * @param initial the text before the first operation
 * @returns null if an answer may have come about in several ways
 */
export function withoutTexts(operations: readonly Operation[], initial: Json): Simplified | null {
  if (!operations.some(({ f }) => f === 'append')) return null;
  const texts = [initial, ...operations.map(({ input }) => input)];
  if (texts.some((text) => typeof text === 'string' && text.startsWith(OF_LISTS))) return null;
  const parts = new Parts(operations, initial);
  const lists: Operation[] = [];
  let length = 0;
  for (const operation of operations) {
    const { f, input, output } = operation;
    if (f === 'append') {
      if (input === '') return null;
      lists.push(operation);
    } else if (f === 'put') lists.push({ ...operation, input: whole(input) });
    else if (typeof output !== 'string') lists.push(operation);
    else {
      length += output.length;
      const list = length > MAX_TEXT ? 'several' : parts.of(output);
      if (list === 'several') return null;
      lists.push({ ...operation, output: list });
    }
  }
  const simpler = withoutAppends(lists, whole(initial));
  if (simpler === null) return null;
  return {
    ...simpler,
    operations: simpler.operations.map(withoutNull),
    states: simpler.states.map(textOf),
  };
}

/**
 * A text that was put, as a list of one part; null if it is empty. A part that was appended is the
 * text itself.
 */
function whole(text: Json | undefined): Json {
  return text === '' || text === undefined ? null : [[text]];
}

/** Texts without appended parts stay as they were recorded. */
function textOf(value: Json): Json {
  const [first, ...more] = isList(value) ? value : [''];
  return isList(first) && more.length === 0 ? (first[0] ?? '') : (value ?? '');
}

function withoutNull(operation: Operation): Operation {
  const { f, input, output } = operation;
  if (f === 'get') return { ...operation, output: textOf(output ?? null) };
  if (f === 'cas' && isList(input)) return { ...operation, input: input.map(textOf) };
  return { ...operation, input: textOf(input ?? null) };
}

/** Texts by their lengths, to find those at a place in a longer one. */
type ByLength = Map<number, Set<string>>;

/** Divides answers into the texts that they consist of. */
class Parts {
  readonly #put: ByLength = new Map();
  readonly #appended: ByLength = new Map();
  readonly #known = new Map<string, Json | 'several'>();

  constructor(operations: readonly Operation[], initial: Json) {
    add(this.#put, initial);
    for (const { f, input } of operations) {
      if (f === 'put') add(this.#put, input);
      if (f === 'append') add(this.#appended, input);
    }
  }

  /** The parts of a text, as a list. A text that has none is a value that nothing leads to. */
  of(text: string): Json | 'several' {
    const known = this.#known.get(text);
    if (known !== undefined) return known;
    const parts = this.#divide(text);
    this.#known.set(text, parts);
    return parts;
  }

  #divide(text: string): Json | 'several' {
    if (text === '') return null;
    /**
     * For each place, where the part begins that ends there; or that there are several ways to get
     * there.
     */
    const from = new Map<number, number | 'several'>([[0, 0]]);
    const reach = (begin: number, texts: ByLength) => {
      for (const [length, some] of texts) {
        const end = begin + length;
        if (length === 0 || end > text.length || !some.has(text.slice(begin, end))) continue;
        from.set(end, from.has(end) || from.get(begin) === 'several' ? 'several' : begin);
      }
    };
    reach(0, this.#put);
    const bases = new Set(from.keys());
    for (let place = 0; place < text.length; place++) {
      if (from.has(place)) reach(place, this.#appended);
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

function add(texts: ByLength, text: Json | undefined): void {
  if (typeof text !== 'string') return;
  const some = texts.get(text.length);
  if (some === undefined) texts.set(text.length, new Set([text]));
  else some.add(text);
}

/** A key for a text, or for a state of `withoutTexts`. */
export function keyOfText(state: Json): JsonKey {
  // States can be long texts. `jsonKey` would copy them.
  return typeof state === 'string' ? state : `${OF_LISTS}${jsonKey(state)}`;
}
