import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { HistoryEvent } from './event.ts';
import { mergeHistories } from './merged.ts';
import { paired, toOperations } from './operations.ts';

/** The events of each client, one client after another, as `cat` joins their files. */
function byProcess(events: readonly HistoryEvent[]): HistoryEvent[][] {
  const processes = [...new Set(events.map(({ process }) => process))];
  return processes.map((client) => events.filter(({ process }) => process === client));
}

const withoutIndex = ({ index: _, ...event }: HistoryEvent) => event;

test('parts count their times from their own start, and equal processes are other clients', () => {
  const [first, second] = ['0 1 2 write 1', '0 1 2 read null'].map((text) =>
    paired(historyOf(text)),
  );
  if (first === undefined || second === undefined) throw new Error('two parts');
  const startingAt = (startsAt: number) =>
    mergeHistories([
      { history: first },
      { history: second, startsAt, eventsBefore: 2, name: 'b.jsonl' },
    ]);
  expect(startingAt(0).table.list).toMatchObject([
    { id: 0, process: 0, callAt: 1e6, returnAt: 2e6 },
    { id: 2, process: '0 of b.jsonl', callAt: 1e6, returnAt: 2e6 },
  ]);
  const verdicts = [0, 1e6, 1e6 + 1].map((at) => check(startingAt(at), 'register').verdict);
  expect(verdicts).toEqual(['valid', 'valid', 'violation']);
});

test('events whose times or indices fall are put in the order of their calls', () => {
  const [read = [], write = []] = byProcess(historyOf('0 5 6 write 1 \n 1 2 9 read 1'));
  const { operations, lines } = toOperations([...write, ...read]);
  expect(operations).toMatchObject([
    { id: 2, f: 'read', callAt: 2e6, returnAt: 9e6 },
    { id: 0, f: 'write', callAt: 5e6, returnAt: 6e6 },
  ]);
  expect(lines).toEqual([3, 1]);
});

test('a process with two operations at a time is an error, with the line', () => {
  const parts = ['0 5 6 write 1', '0 1 2 read 1'].flatMap((client) => historyOf(client));
  expect(() => toOperations(parts.map(withoutIndex))).toThrow(
    'line 3 (event 2): process 0 invokes read at 1000000 ns, before its last operation returned at 6000000 ns',
  );
});

test.each([
  ['ns', 1],
  ['ms with a fraction', 1.1e-6],
  ['seconds with a fraction', 1e-9],
])('times in %s order the events of joined clients', (_, unit) => {
  const verdictOf = (...clients: string[]) => {
    const joined = clients.flatMap((text) => historyOf(text)).map(withoutIndex);
    const events = joined.map((event) => ({ ...event, time: (event.time ?? 0) * unit }));
    return check(events, 'register').verdict;
  };
  expect(verdictOf('1 7 9 read null', '0 5 6 write 1')).toBe('violation');
  expect(verdictOf('1 6 9 read null', '0 5 6 write 1')).toBe('valid');
  // The client makes its next call at the instant it gets its answer.
  expect(verdictOf('0 3 5 write 1', '0 5 8 write 2', '1 4 5 read 2')).toBe('valid');
});
