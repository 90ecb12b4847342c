import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Json } from '../../core/history/event.ts';
import type { Access, Write } from './accesses.ts';
import { checkWatches } from './check-watches.ts';
import type { WatchItem, WatchLevel, WatchRecord } from './records.ts';

type Event = readonly [key: string, value: Json, position?: Json];
type Options = {
  level?: WatchLevel;
  oneOrder?: boolean;
  after?: Json;
  prefix?: string;
  readyAt?: number;
};

let watches = 0;

/** All items arrive after all writes, each in a batch of its own. */
function listen(items: readonly (Event | WatchItem)[], options: Options = {}): WatchRecord[] {
  const { level = 'every', oneOrder = false, readyAt = 0, ...request } = options;
  const watch = ++watches;
  const toItem = (item: Event | WatchItem): WatchItem =>
    'type' in item
      ? item
      : { type: 'events', events: [{ key: item[0], value: item[1], position: item[2] }] };
  return [
    { watch, time: 0, type: 'open', ...request },
    { watch, time: readyAt, type: 'ready', level, oneOrder },
    ...items.map((item) => ({ watch, time: 1000, ...toItem(item) })),
  ];
}

/** Write `id` lasts from `10 * id` for 5 ns. */
function write(id: number, key: string, value: Json, more: Partial<Write> = {}): Write {
  return { id, process: id, key, value, callAt: 10 * id, returnAt: 10 * id + 5, ...more };
}

const WRITES = [
  write(1, 'x', 1),
  write(2, 'y', 2),
  write(3, 'x', 3),
  write(4, 'x', null),
  write(5, 'x', 5),
];
const ALL = WRITES.map(({ key, value, id }): Event => [key, value, id]);
const numbered = (...ids: number[]) => ids.map((id) => ALL[id - 1] as Event);
const opaque = (...ids: number[]) =>
  numbered(...ids).map(([key, value, id]): Event => [key, value, `p${id}`]);
const mark = (position: Json): WatchItem => ({ type: 'progress', position });
const judge = (records: WatchRecord[], writes = WRITES, reads: Access[] = []) =>
  checkWatches({ writes, reads }, records).wrong;

test.each([
  ['all changes', undefined, listen(ALL, { oneOrder: true })],
  ['a skipped write', 'missing event', listen(opaque(1, 4, 5))],
  ['a skipped first write', 'missing event', listen(opaque(3, 4))],
  ['one that began before ready', undefined, listen(opaque(3, 4), { readyAt: 10 })],
  ['a skipped delete', 'missing event', listen(opaque(1, 3, 5))],
  ['a key that lags', undefined, listen(opaque(1, 3))],
  ['a key that lags in one order', 'missing event', listen(opaque(1, 3), { oneOrder: true })],
  ['a skip after a gap', undefined, listen([...opaque(1), { type: 'gap' }, ...opaque(5)])],
  ['skips and repeats of the latest', undefined, listen(opaque(1, 1, 5, 5), { level: 'latest' })],
  ['a latest that goes back', 'misplaced event', listen(opaque(3, 1), { level: 'latest' })],
  ['a repeat', 'repeated event', listen(numbered(1, 2, 1))],
  ['an unknown value', 'made-up event', listen([['x', 2]])],
  ['a delete that nobody did', 'made-up event', listen([['y', null]])],
  ['another key', 'made-up event', listen(ALL, { prefix: 'x' })],
  ['positions that fall', 'misplaced event', listen(numbered(2, 1))],
  ['an event behind its mark', 'misplaced event', listen([mark(1), ...numbered(1)])],
  ['a mark behind an event', 'misplaced event', listen([...numbered(1, 2), mark(1)])],
  ['a mark before the start', 'misplaced event', listen([mark(1)], { after: 2 })],
  ['a mark at the start', undefined, listen([mark(2)], { after: 2 })],
  ['an event behind its token', 'misplaced event', listen([mark('p1'), ...opaque(1)])],
  ['a token behind an event', 'misplaced event', listen([...opaque(1, 3), mark('p1')])],
  ['keys in any order', undefined, listen(numbered(2, 1, 2, 3, 2), { level: 'latest' })],
  [
    'keys that break their one order',
    'misplaced event',
    listen(numbered(2, 1), { level: 'latest', oneOrder: true }),
  ],
  [
    'a latest value behind its mark',
    'misplaced event',
    listen([mark(3), ...numbered(3)], { level: 'latest' }),
  ],
  ['a value ahead of a delete', undefined, listen(opaque(1, 5, 4, 5), { level: 'latest' })],
  [
    'a delete that comes back',
    'misplaced event',
    listen(opaque(1, 3, 4, 5, 4), { level: 'latest' }),
  ],
  ['a value from before a delete', 'misplaced event', listen(opaque(4, 3), { level: 'latest' })],
  [
    'a transaction in two batches',
    'misplaced event',
    listen(
      [
        ['x', 1, 1],
        ['y', 2, 1],
      ],
      { oneOrder: true },
    ),
  ],
])('%s: %s', (_, kind, records) => {
  expect(judge(records)?.kind).toBe(kind);
});

test.each([
  [undefined, numbered(2, 3), 1],
  ['repeated event', numbered(1, 2), 1],
  ['missing event', numbered(3), 1],
  ['missing event', [mark(2)], 1],
  ['misplaced event', [['y', 2, 7] as const], 6],
  [undefined, opaque(2, 3), 'p1'],
  ['repeated event', opaque(3, 4), 'p3'],
  ['missing event', opaque(4), 'p2'],
])('%s after a resume: %j after %j', (kind, items, after) => {
  const first = listen(typeof after === 'number' ? ALL : opaque(1, 2, 3, 4, 5));
  expect(judge([...first, ...listen(items, { after })])?.kind).toBe(kind);
});

test.each([
  [undefined, numbered(3, 2)],
  ['repeated event', numbered(1, 2)],
])('%s if a watch for the latest value resumes after 3 with %j', (kind, items) => {
  expect(judge([...listen(ALL), ...listen(items, { level: 'latest', after: 3 })])?.kind).toBe(kind);
});

test('a mark may pass a change from before the watch, but no later one', () => {
  for (const [all, position] of [
    [ALL, 2],
    [opaque(1, 2), 'p2'],
  ] as const) {
    const check = (readyAt: number) =>
      judge([...listen(all), ...listen([mark(position)], { readyAt })])?.claim;
    expect(check(20)).toBeUndefined();
    expect(check(19)).toMatch(/never got y = 2/);
  }
});

test('a read shows which of two overlapping writes came first', () => {
  const writes = [write(1, 'x', 1, { returnAt: 40 }), write(2, 'x', 2, { returnAt: 50 })];
  const records = listen([['x', 2]]);
  expect(judge(records, writes)).toBeNull();
  expect(judge(records, writes, [write(4, 'x', 2)])).toBeNull();
  expect(judge(records, writes, [write(6, 'x', 2)])?.claim).toMatch(/never got x = 1/);
});

test.each([1, null])('a read after an event must not return the replaced %j', (old) => {
  const writes = [
    ...[old, 2, old].map((value, id) => write(id, 'x', value)),
    write(3, 'x', 3, { returnAt: 5000 }),
  ];
  const records = listen([['x', 3]], { readyAt: 25 });
  expect(judge(records, writes, [write(50, 'x', old)])).toBeNull();
  expect(judge(records, writes, [write(200, 'x', old)])?.kind).toBe('contradicted event');
});

test('a delete that has timed out needs an event once a read shows that it has happened', () => {
  const writes = [write(1, 'x', 1), write(2, 'x', null, { returnAt: Infinity }), write(4, 'x', 4)];
  const records = listen([
    ['x', 1],
    ['x', 4],
  ]);
  expect(judge(records, writes)).toBeNull();
  expect(judge(records, writes, [write(0, 'x', null)])).toBeNull();
  expect(judge(records, writes, [write(3, 'x', null)])?.claim).toMatch(/never got the delete of x/);
});

test('of two deletes at the same time, one needs an event', () => {
  const writes = [write(1, 'x', 1), write(2, 'x', null), write(2, 'x', null), write(3, 'x', 3)];
  const check = (...values: Json[]) => judge(listen(values.map((value) => ['x', value])), writes);
  expect(check(1, null, 3)).toBeNull();
  expect(check(1, 3)?.claim).toMatch(/never got the delete of x/);
});

test('a value that was written in another form is named', () => {
  expect(judge(listen([['x', '1']]))?.proof).toMatch(/^1 was written, but a string is not equal/);
  expect(judge(listen([['x', 1]]), [write(1, 'x', '1')])?.proof).toMatch(/^"1" was written/);
});

test('an event needs a write that had begun and did not fail', () => {
  const records = listen([['x', 1]]);
  expect(judge(records, [write(1, 'x', 1, { hasFailed: true })])?.proof).toMatch(/had failed/);
  expect(judge(records, [write(101, 'x', 1)])?.proof).toMatch(/began only/);
  expect(judge(records, [write(1, 'x', 1, { returnAt: Infinity })])).toBeNull();
});

test('an event proves a write with an unknown outcome, so a later read must have it', () => {
  const writes = [write(1, 'x', 1), write(2, 'x', 2, { returnAt: Infinity })];
  const records = listen([
    ['x', 1],
    ['x', 2],
  ]);
  expect(judge(records, writes, [write(50, 'x', 1)])).toBeNull();
  expect(judge(records, writes, [write(200, 'x', 1)])).toMatchObject({
    kind: 'contradicted event',
    operations: [2, 200],
  });
});

test('a delete of nothing needs no event, and repeated values are counted', () => {
  expect(judge(listen([['x', 2]]), [write(1, 'x', null), write(2, 'x', 2)])).toBeNull();
  const writes = [write(1, 'x', 1), write(2, 'x', 1)];
  expect(
    checkWatches(
      { writes, reads: [] },
      listen([
        ['x', 1],
        ['x', 1],
      ]),
    ),
  ).toMatchObject({ wrong: null, ambiguous: 2 });
});

test('a missing event is shown with its write, and the events around it', () => {
  expect(judge(listen(opaque(1, 4)))).toMatchObject({
    claim: expect.stringMatching(/^watch \d+ never got x = 3$/),
    event: { text: 'event deleted' },
    others: [{ text: 'event 1' }],
    operations: [4, 1, 3],
  });
});

/** Overlapping writes, in the order in which they took effect. */
const anyWrites = (maxLength: number, values: readonly ('unique' | null | 0)[]) =>
  fc
    .array(
      fc.record({
        key: fc.constantFrom('x', 'y'),
        early: fc.nat(25),
        late: fc.nat(25),
        kind: fc.constantFrom('write', 'write', 'cas', 'lost'),
        value: fc.constantFrom(...values),
      }),
      { minLength: 1, maxLength, size: 'max' },
    )
    .map((drawn) => {
      const held = new Map<string, Json>();
      return drawn.map(({ key, early, late, kind, value }, id) => {
        const old = held.get(key) ?? null;
        held.set(key, value === 'unique' ? id + 1 : value);
        const times = {
          callAt: 30 + 10 * id - early,
          returnAt: kind === 'lost' ? Infinity : 30 + 10 * id + late,
        };
        return {
          ...write(id, key, held.get(key) ?? null, times),
          from: kind === 'cas' ? old : undefined,
          old,
        };
      });
    });

const anyLevel = fc.constantFrom<WatchLevel>('every', 'latest');

function* permute<T>(items: readonly T[]): Iterable<T[]> {
  if (items.length === 0) yield [];
  for (const [at, first] of items.entries())
    for (const rest of permute(items.toSpliced(at, 1))) yield [first, ...rest];
}

type Seen = { level: WatchLevel; readyAt: number; writes: readonly Write[] };

/** The rules as they are written, by trying every order of the writes that have happened. */
function isWrongByBruteForce(all: readonly Write[], streams: readonly Seen[]): boolean {
  const writes = all.filter(
    (write) => write.returnAt < Infinity || streams.some((seen) => seen.writes.includes(write)),
  );
  const mustPrecede = (a: Write, b: Write) =>
    a.returnAt < b.callAt ||
    b.from === a.value ||
    streams.some(
      (seen) => seen.writes.includes(a) && seen.writes.indexOf(a) < seen.writes.indexOf(b),
    );
  const orders = [...permute(writes)].filter((order) =>
    order.every((b, at) => order.slice(at + 1).every((a) => !mustPrecede(a, b))),
  );
  const isCovered = (order: readonly Write[], write: Write, seen: Seen) => {
    const start = order.findIndex(
      (other) => other.callAt > seen.readyAt || seen.writes.includes(other),
    );
    return (
      start <= order.indexOf(write) &&
      order.indexOf(write) < order.indexOf(seen.writes.at(-1) as Write)
    );
  };
  const lacksOne = (seen: Seen) =>
    writes.some(
      (write) =>
        !seen.writes.includes(write) && orders.every((order) => isCovered(order, write, seen)),
    );
  return orders.length === 0 || streams.some((seen) => seen.level === 'every' && lacksOne(seen));
}

test('agrees with brute force on skipped and swapped events', () => {
  const anyStream = fc.record({
    level: anyLevel,
    readyAt: fc.nat(80),
    skipped: fc.array(fc.nat(7), { maxLength: 3 }),
    moved: fc.nat(9),
    by: fc.constantFrom(1.5, 2.5),
  });
  const counts = { true: 0, false: 0 };
  const property = fc.property(
    anyWrites(5, ['unique']),
    fc.array(anyStream, { minLength: 1, maxLength: 3 }),
    fc.boolean(),
    (writes, drawn, oneOrder) => {
      const streams = drawn.map(({ skipped, moved, by, ...options }) => {
        const rank = ({ id }: Write) => (id === moved ? id + by : id);
        return {
          ...options,
          writes: writes
            .filter(({ id }) => !skipped.includes(id))
            .sort((a, b) => rank(a) - rank(b)),
        };
      });
      const isWrong = (oneOrder ? ['xy'] : ['x', 'y']).some((keys) => {
        const select = (some: readonly Write[]) => some.filter(({ key }) => keys.includes(key));
        return isWrongByBruteForce(
          select(writes),
          streams.map((stream) => ({ ...stream, writes: select(stream.writes) })),
        );
      });
      const records = streams.flatMap(({ writes, ...options }) =>
        listen(
          writes.map(({ key, value }): Event => [key, value]),
          { ...options, oneOrder },
        ),
      );
      expect(judge(records, writes) !== null).toBe(isWrong);
      counts[`${isWrong}`] += 1;
    },
  );
  fc.assert(property, { seed: 1, numRuns: 1500 });
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(150);
});

test('never accuses a correct store, with deletes, repeated values, resumes, prefixes and reads', () => {
  const anyStream = fc.record({
    level: anyLevel,
    oneOrder: fc.boolean(),
    prefix: fc.constantFrom('', 'x'),
    start: fc.nat(8),
    length: fc.nat(14),
    resumes: fc.boolean(),
    lag: fc.nat(30),
  });
  const property = fc.property(
    anyWrites(14, ['unique', 'unique', 'unique', null, 0]),
    fc.array(anyStream, { maxLength: 5 }),
    fc.boolean(),
    (writes, streams, isOpaque) => {
      const locate = (id: number) => (isOpaque ? { token: id } : id);
      const records = streams.flatMap(({ start, length, resumes, lag, ...options }) => {
        const opening = listen([], {
          ...options,
          readyAt: 25 + 10 * start,
          ...(resumes && { after: locate(start - 1) }),
        });
        const events = writes
          .slice(start, start + length)
          .filter(
            ({ key, value, old, id }) =>
              key.startsWith(options.prefix) &&
              (value ?? old) !== null &&
              (options.level === 'every' || id % 2 === 0),
          )
          .map(
            ({ key, value, id }): WatchRecord => ({
              watch: watches,
              time: 30 + 10 * id + lag,
              type: 'events',
              events: [{ key, value, position: locate(id) }],
            }),
          );
        return [...opening, ...events];
      });
      const reads = writes.map(({ id, key, old }) =>
        write(100 + id, key, old, { callAt: 28 + 10 * id, returnAt: 29 + 10 * id }),
      );
      expect(judge(records, writes, reads)).toBeNull();
    },
  );
  fc.assert(property, { seed: 1, numRuns: 1500 });
});
