import type { Json } from '../../core/history/event.ts';
import { isList } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { partOf, visible } from '../../core/history/visible.ts';
import { isAdd, showsSum } from '../../core/models/counter/facts.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { callSafely } from '../../core/models/model-words.ts';
import { decodeElements } from '../../core/models/set/set.ts';

/** Stands for a state that depends on an unknown initial value. */
export const UNKNOWN_STATE = 'unknown';

const MAX_LENGTH = 60;
/** No more elements from each end of a list fit into `MAX_LENGTH`. */
const MAX_AT_END = 10;
/** A larger set is shown in the model's own order, which sorts numbers as texts. */
const MAX_SORTED = 500;

/** The built-in models whose state is not simply the value that a read returns. */
const WORDS: Readonly<Record<string, (state: Json) => string>> = {
  set: describeSet,
  lock: describeHolder,
  'knossos-mutex': (isHeld) => (isHeld === true ? 'held' : 'free'),
  'reentrant-lock': (state) => {
    const [holder = null, count = 0] = toList(state);
    return describeHolder(holder) + (Number(count) > 1 ? `, ${count} times` : '');
  },
  'fenced-lock': (state) => {
    const [holder = null, token = null] = toList(state);
    return describeHolder(holder) + (token === null ? '' : `, last token ${token}`);
  },
  semaphore: (state) => {
    const [free, ...holders] = toList(state);
    if (holders.length === 0) return `${free} free`;
    return `${free} free, held by ${holders.length > 1 ? 'processes' : 'process'} ${holders.join(', ')}`;
  },
  'versioned-kv': describeVersion,
  'mit-kv': describeVersion,
  'revision-kv': (state) => {
    if (!isList(state)) return 'absent';
    const [value = null, revision, isExact] = state;
    return `${describeValue(value)} at revision ${revision}${isExact ? '' : ' or later'}`;
  },
};

/** Returns the function that puts a model's states into words. */
export function chooseStateWords(model: Model): (state: Json) => string {
  if (model.describeState !== undefined)
    return (state) => visible(callSafely(() => model.describeState?.(state)) ?? '');
  const describe = (isBuiltIn(model) && WORDS[model.name]) || describeValue;
  return (state) => (typeof state === 'number' ? describe(state) : shorten(describe(state)));
}

/** Whether the state after this operation is known, whatever the initial value was. */
export function revealsState(operation: Operation): boolean {
  const { f, outcome } = operation;
  return outcome !== 'mismatch' && f !== 'append' && (!isAdd(f) || showsSum(operation));
}

function describeValue(value: Json): string {
  if (isList(value)) return `[${joinElements(value, formatJson)}]`;
  return typeof value === 'number' ? String(value) : formatJson(value);
}

function describeSet(state: Json): string {
  const encoded = toList(state);
  if (encoded.length > MAX_SORTED)
    return `{${joinElements(encoded, (element) => formatJson(decodeElements([element])[0] ?? null))}}`;
  const elements = decodeElements(encoded);
  if (elements.every((element) => typeof element === 'number')) elements.sort((a, b) => a - b);
  return `{${joinElements(elements, formatJson)}}`;
}

function describeVersion(state: Json): string {
  const [value = null, version = 0] = toList(state);
  return version === 0 ? 'absent' : `${describeValue(value)} at version ${version}`;
}

function describeHolder(holder: Json): string {
  return holder === null ? 'free' : `held by process ${holder}`;
}

/** Leaves out the middle of a long list: `1, 2, … 96 more …, 99, 100`. */
function joinElements(list: readonly Json[], format: (element: Json) => string): string {
  const fits = (text: string) => text.length + 2 <= MAX_LENGTH;
  const all = list.length <= 2 * MAX_AT_END ? list.map(format).join(', ') : null;
  if (all !== null && (fits(all) || list.length <= 2)) return all;
  let [head, tail] = [format(list[0] ?? null), format(list.at(-1) ?? null)];
  const join = (first: string, last: string, shown: number) =>
    `${first}, … ${list.length - 2 * shown} more …, ${last}`;
  let shown = 1;
  for (; shown < 3 && list.length > 2 * shown + 2; shown++) {
    const first = `${head}, ${format(list[shown] ?? null)}`;
    const last = `${format(list.at(-shown - 1) ?? null)}, ${tail}`;
    if (!fits(join(first, last, shown + 1))) break;
    [head, tail] = [first, last];
  }
  return join(head, tail, shown);
}

function formatJson(value: Json): string {
  return typeof value === 'string'
    ? JSON.stringify(cutMiddle(value, 2 * MAX_LENGTH))
    : JSON.stringify(value);
}

function shorten(text: string): string {
  return cutMiddle(visible(cutMiddle(text, MAX_LENGTH)), MAX_LENGTH);
}

function cutMiddle(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  return `${partOf(text, 0, maxLength / 2)}…${partOf(text, 1 - maxLength / 2)}`;
}

function toList(state: Json): readonly Json[] {
  return isList(state) ? state : [];
}
