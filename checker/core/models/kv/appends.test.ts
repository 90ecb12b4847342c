import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { randomRun } from '../../../testing/histories/random-run.ts';
import { sequence } from '../../../testing/histories/sequence.ts';
import type { HistoryEvent } from '../../history/event.ts';

const SEED = 7_000_000;

test('2,000 operations on one key, some of them without an answer', () => {
  const style = { unique: true, reads: true, removes: true, delta: null };
  const rates = { crashes: 2, wrongAnswers: 0, equalTimes: 0, timed: true };
  const plan = { model: 'kv', operations: 2_000, clients: 10, ...rates, style };
  // A comparison with a list that nobody read could have failed for any reason.
  const history = withoutFailures(randomRun(plan, new Chance(SEED)));
  expect(check(history, 'kv')).toMatchObject({ verdict: 'valid', engine: 'search' });
  for (const wrong of [['a'], ['b'], ['b', 'a'], ['a', 'c', 'b']]) {
    const end = sequence(history.length, [
      ['delete', undefined, undefined],
      ['append', 'a', undefined],
      ['append', 'b', undefined],
      ['get', undefined, ['a', 'b']],
      ['get', undefined, wrong],
    ]);
    const { counterexample, verdict } = check([...history, ...end], 'kv');
    expect(verdict).toBe('violation');
    const culprits = new Set(counterexample?.culprits);
    expect(culprits.size).toBeLessThan(6);
    const alone = end.filter(({ index, type }) => culprits.has(type === 'ok' ? index - 1 : index));
    expect(check(alone, 'kv').verdict).toBe('violation');
  }
});

test('a list with a foreign element between two appends is not mistaken for a written list', () => {
  const padding = Array.from({ length: 100 }, (_, at) => `0 ${at} ${at}.5 get null`);
  const history = historyOf(`${padding.join('\n')}
    0 101 102 put [0]
    1 103 104 append 4 info
    0 105 106 append 5
    0 107 108 get [4,0,5]`);
  expect(check(history, 'kv').verdict).toBe('violation');
});

function withoutFailures(history: readonly HistoryEvent[]): HistoryEvent[] {
  const failed = new Set<HistoryEvent>();
  const open = new Map<unknown, HistoryEvent>();
  for (const event of history) {
    const call = open.get(event.process);
    if (event.type === 'invoke') open.set(event.process, event);
    else if (event.type === 'fail' && call !== undefined) failed.add(event).add(call);
  }
  return history.filter((event) => !failed.has(event)).map((event, index) => ({ ...event, index }));
}
