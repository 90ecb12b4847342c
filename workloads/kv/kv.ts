import type { Json } from '../../checker/core/history/event.ts';
import type { Random } from '../../src/base/random.ts';
import { KeyedGenerator, type KeyInUse, type Mix } from '../keyed-generator.ts';
import type { Invocation, Workload } from '../workload.ts';

const MIX: Mix = {
  nameOf: nameKey,
  read: 'get',
  change: (key, count, random) =>
    isList(key.number) ? changeList(key, count, random) : changeValue(key, count, random),
};

/**
 * Clients use all operations of a key-value store: `get`, `put`, `cas`, `delete` and `append`.
 * Values have every JSON type and many sizes, and some keys have unusual names.
 */
export const kv: Workload = {
  name: 'kv',
  describe: 'All operations of a key-value store, with values of every JSON type and many sizes.',
  model: 'kv',
  reads: ['get'],
  writes: ['put', 'cas', 'delete', 'append'],
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
};

/** A third of the keys are lists, so that no append hits a value that is not a list. */
function isList(number: number): boolean {
  return number % 3 === 0;
}

/**
 * Some stores take a shortcut if a write changes nothing. These values are not unique, so they must
 * be rare.
 */
const UNCHANGED_PERCENT = 10;

function changeValue(
  { name: key, lastValue }: KeyInUse,
  count: number,
  random: Random,
): Invocation {
  const draw = random.int(100);
  if (draw < 10) return { f: 'delete', key, value: null };
  const isAgain = random.chance(UNCHANGED_PERCENT) && !isLong(lastValue);
  const value = isAgain ? lastValue : drawValue(count, random);
  return draw < 70 ? { f: 'put', key, value } : { f: 'cas', key, value: [lastValue, value] };
}

/** A cas that contains the longest values twice would exceed the limit for a request. */
function isLong(value: Json): boolean {
  return typeof value === 'string' && value.length > 10_000;
}

function changeList({ name: key, lastValue }: KeyInUse, count: number, random: Random): Invocation {
  const draw = random.int(100);
  if (draw < 5) return { f: 'delete', key, value: null };
  if (draw < 10) return { f: 'cas', key, value: [lastValue, [count]] };
  return { f: 'append', key, value: drawElement(count, random) };
}

/** Names that every JavaScript object already has. */
const SPECIAL = ['__proto__', 'constructor', 'toString'];

/** Longer than the part that a careless store compares, but short enough for the bundled one. */
const LONG = 'long'.repeat(200);

/**
 * The name of the key with this number, from 1. Most names are ordinary. Some differ only in what
 * careless stores ignore: upper and lower case, leading zeros, or the end of a long name.
 */
export function nameKey(number: number): string {
  const pair = Math.floor(number / 2);
  const isFirst = number % 2 === 0;
  switch (pair % 8) {
    case 1:
      return isFirst ? `a${pair}` : `A${pair}`;
    case 3:
      return isFirst ? `${pair}` : `0${pair}`;
    case 5:
      return `${LONG}${number}`;
    case 7:
      return (isFirst ? SPECIAL[Math.floor(pair / 8)] : undefined) ?? `é ${number} 😀`;
    default:
      return `k${number}`;
  }
}

/** Some stores confuse these with a missing value. They are not unique, so they must be rare. */
const EMPTY: readonly Json[] = [0, '', false, [], {}];
const EMPTY_PERCENT = 6;

/** Lengths of long texts in characters, and how many of 10,000 values have them. */
const LONG_TEXTS = [
  { per10k: 1, length: 500_000 },
  { per10k: 10, length: 100_000 },
  { per10k: 100, length: 4000 },
  { per10k: 1000, length: 200 },
] as const;

/** Draws a value of any JSON type. Most contain `count`, which makes them unique. */
function drawValue(count: number, random: Random): Json {
  if (random.chance(EMPTY_PERCENT)) return random.pick(EMPTY);
  const draw = random.int(10_000);
  const text = LONG_TEXTS.find(({ per10k }) => draw < per10k);
  if (text !== undefined) return `${count} ${'é'.repeat(text.length)}`;
  return random.pick<Json>([
    count,
    -count - 0.5,
    `${count}`,
    `"${count}" \u2028 😀`,
    [count, null, true],
    { id: count, tags: ['a', { b: null }] },
  ]);
}

/**
 * Draws an element to append to a list. Some are lists, because some stores append their elements
 * instead.
 */
function drawElement(count: number, random: Random): Json {
  return random.chance(80) ? count : random.pick<Json>([[count], [[count, 0]], { id: count }]);
}
