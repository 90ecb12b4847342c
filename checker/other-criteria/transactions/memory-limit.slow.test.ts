import { expect, test } from 'vitest';
import { check, checkTransactions } from '../../index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { parseTransactions } from './testing/history.ts';

const SMALL = { memoryLimitBytes: 2 ** 20 };

/**
 * 20,000 operations whose values repeat, so that only a search finds their order. Of the concurrent
 * writes before them, the first to return takes effect last, which defeats the first try.
 */
const repeated = historyOf(
  [
    ...Array.from({ length: 12 }, (_, i) => `${10 + i} ${i} ${20 + i} write ${10 + i}`),
    '1 40 41 read 10',
    ...Array.from({ length: 10_000 }, (_, i) => [
      `0 ${4 * i + 51} ${4 * i + 52} write ${i % 3}`,
      `1 ${4 * i + 53} ${4 * i + 54} read ${i % 3}`,
    ]).flat(),
  ].join('\n'),
);

test.each(['strict-serializable', 'serializable', 'sequential', 'all'] as const)(
  'the memory limit applies to %s, as for linearizability',
  (consistency) => {
    expect(check(repeated, 'register', SMALL).verdict).toBe('inconclusive');
    expect(checkTransactions(repeated, { consistency }).verdict).toBe('valid');
    expect(checkTransactions(repeated, { consistency, ...SMALL })).toMatchObject({
      verdict: 'inconclusive',
      exhausted: expect.stringContaining('memory'),
    });
  },
);

test('a limit that has room for the graph still ends a search that needs more', () => {
  const options = { consistency: 'serializable', memoryLimitBytes: 410 } as const;
  const ordered = parseTransactions('x+1', 'x+2', 'x?[1,2]', 'x?[1,2]');
  expect(checkTransactions(ordered, options).verdict).toBe('valid');
  const unordered = parseTransactions('x=1', 'x=2', 'x?1', 'x?2');
  expect(checkTransactions(unordered, { consistency: 'serializable' }).verdict).toBe('valid');
  expect(checkTransactions(unordered, options).exhausted).toContain('memory limit of 410 bytes');
});

test('the search of registers gets the limit, too', () => {
  const history = [...repeated, ...historyOf('2 90000 90001 cas 7 8 mismatch')].map(
    ({ index: _, ...event }) => event,
  );
  const limit = { memoryLimitBytes: 2_100_000 };
  expect(checkTransactions(history).verdict).toBe('valid');
  expect(checkTransactions(history, limit).exhausted).toBe(
    check(history, 'cas-register', limit).exhausted ?? 'enough',
  );
});
