import { expect, test } from 'vitest';
import type { NodeStatus } from '../contract/system.ts';
import { type CatchUpRecord, CatchUps } from './catch-ups.ts';

type Story = (second: number) => readonly Partial<NodeStatus>[];

/** Looks at the nodes once a second, with a whole wait of 30 s. */
function watch(story: Story, seconds = 100) {
  let nowNs = 0;
  const records: CatchUpRecord[] = [];
  const catchUps = new CatchUps({
    clock: { nowNs: () => nowNs },
    runStartNs: 0,
    patienceMs: 30_000,
    lagMs: 2000,
    record: (record) => records.push(record),
  });
  catchUps.begin();
  for (let second = 0; second <= seconds; second++) {
    nowNs = second * 1e9;
    const statuses = story(second).map((status, i) => ({ node: i + 1, incarnation: 1, ...status }));
    const rest = { atNs: nowNs, wallOffsetMs: null, offeredByClients: {} };
    catchUps.note(statuses.map((status) => ({ node: status.node, status, ...rest })));
  }
  return { lastSecond: catchUps.countFrom(0) / 1e9, records };
}

test.each<[string, Story, number]>([
  [
    'a log that grows towards that of the leader',
    (s) => [{ lastIndex: 500 }, { lastIndex: s }],
    100,
  ],
  [
    'a node that applies old entries',
    (s) => [{ appliedIndex: 40 }, { appliedIndex: Math.min(s, 40) }],
    40,
  ],
  [
    'a log that grows faster than that of the leader',
    (s) => [{ lastIndex: 500 + s }, { lastIndex: 3 * s }],
    100,
  ],
  [
    'a crawl, once the leader has stopped',
    (s) => [{ lastIndex: 500 + 9 * Math.min(s, 50) }, { lastIndex: s }],
    100,
  ],
  [
    'a node that applies old entries before it takes new ones',
    (s) => [
      { lastIndex: 500 + s, appliedIndex: 500 },
      { lastIndex: 500, appliedIndex: s },
    ],
    100,
  ],
  ['a snapshot that keeps coming', (s) => [{}, { catchUp: s }], 100],
  ['a snapshot that a new leader begins anew', (s) => [{}, { catchUp: s % 60 }], 100],
  [
    'a snapshot that begins again and again, for three attempts',
    (s) => [{}, { catchUp: s % 10 }],
    29,
  ],
  [
    'a node that replays its log after each start, once',
    (s) => [{ appliedIndex: 50 }, { appliedIndex: s % 20 }],
    19,
  ],
])('%s is progress', (_, story, lastSecond) => {
  expect(watch(story).lastSecond).toBe(lastSecond);
});

test.each<[string, Story]>([
  ['a node that stays behind', () => [{ lastIndex: 500 }, { lastIndex: 7, catchUp: 3 }]],
  ['a crawl behind a faster leader', (s) => [{ lastIndex: 500 + 9 * s }, { lastIndex: s >> 2 }]],
  [
    'a crawl behind a log that grows in bursts',
    (s) => [{ lastIndex: 500 + 30 * ((s + 1) >> 1) }, { lastIndex: s }],
  ],
  [
    'a crawl in rare batches',
    (s) => [{ lastIndex: 500 + 9 * s }, { lastIndex: 100 * Math.floor(s / 20) }],
  ],
  [
    'a crawl that only nears the commit index',
    (s) => [
      { lastIndex: 500 + 9 * s, commitIndex: 400 },
      { lastIndex: s, commitIndex: s },
    ],
  ],
  [
    'a crawl behind a leader that misses looks',
    (s) => [s % 3 === 2 ? {} : { lastIndex: 500 + 9 * s }, { lastIndex: s }],
  ],
  [
    'retries that lengthen all logs',
    (s) => [
      { lastIndex: 10 * s, commitIndex: 0 },
      { lastIndex: 10 * s - 5, commitIndex: 0 },
    ],
  ],
  [
    'commits without an answer to any client',
    (s) => [{ commitIndex: 10 * s }, { commitIndex: 10 * s - 5 }],
  ],
  [
    'a new entry in each new term',
    (s) => [{ lastIndex: 500 }, { term: s >> 2, lastIndex: s >> 2 }],
  ],
  ['a longer search in each new term', (s) => [{}, { term: s, catchUp: s }]],
  ['a snapshot that begins again at once', (s) => [{}, { catchUp: s % 2 }]],
])('%s is no progress', (_, story) => {
  expect(watch(story)).toEqual({ lastSecond: 0, records: [] });
});

test('progress earns ten whole waits, and one record says that it went on', () => {
  const { lastSecond, records } = watch((s) => [{}, { catchUp: s }], 400);
  expect(lastSecond).toBe(300);
  expect(records.filter(({ isPastLimit }) => isPastLimit)).toEqual([
    { atNs: 301e9, node: 2, lastedNs: 301e9, isPastLimit: true },
  ]);
});
