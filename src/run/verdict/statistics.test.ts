import { describe, expect, it } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { PhaseRecord } from '../records/results.ts';
import { countRounds, rateShortfall } from './statistics.ts';

const phase = (name: PhaseRecord['name'], seconds: number, okReads: number): PhaseRecord => ({
  name,
  startNs: 0,
  endNs: seconds * 1e9,
  okReads,
  okWrites: 0,
  fail: 0,
  info: 0,
});

describe('the rate that clients reached', () => {
  const phases = [phase('warm-up', 10, 5800), phase('healed', 50, 29_000)];

  it('is reported if it is clearly less than the requested one', () => {
    expect(rateShortfall([], phases, { rate: 2000, concurrency: 10 })).toBe(
      '580 operations per second instead of 2000',
    );
    expect(rateShortfall([], phases, { rate: 700, concurrency: 10 })).toBeNull();
  });

  it.each([
    ['succeed', { type: 'ok' }, 9, true],
    ['end with a mismatch', { type: 'fail', error: 'mismatch' }, 9, true],
    ['are short', { type: 'ok' }, 5, false],
    ['time out', { type: 'info', error: 'timeout' }, 9, false],
    ['fail', { type: 'fail', error: 'no leader' }, 9, false],
  ] as const)('blames the number of clients or not if operations %s', (_, end, seconds, blames) => {
    const history: HistoryEvent[] = [
      { index: 0, time: 0, process: 0, f: 'cas', type: 'invoke' },
      { index: 1, time: seconds * 1e9, process: 0, f: 'cas', ...end },
    ];
    const advice =
      ': the clients spent nearly all their time in successful operations. Raise --concurrency.';
    expect(rateShortfall(history, [phase('warm-up', 10, 20)], { rate: 9, concurrency: 1 })).toBe(
      `2 operations per second instead of 9${blames ? advice : ''}`,
    );
  });

  it('does not include faults, which slow clients down, and final reads, which have no target rate', () => {
    const others = [...phases, phase('faults', 50, 0), phase('final', 1, 90_000)];
    expect(rateShortfall([], others, { rate: 2000, concurrency: 10 })).toMatch(/^580 /);
  });

  it('is not reported if no rate was requested or nothing ran', () => {
    expect(
      rateShortfall([], [phase('faults', 10, 10)], { rate: 200, drawn: ['rate'], concurrency: 10 }),
    ).toBeNull();
    expect(rateShortfall([], [], { rate: 2000, concurrency: 10 })).toBeNull();
  });
});

const roundsWith = (...problems: readonly (string | null)[]) =>
  problems.map((problem, i) => ({ round: i + 1, problem }));

it('names the most common problem of the rounds in which the scenario did not happen', () => {
  expect(countRounds(roundsWith('no target', null, 'no leader', 'no leader'))).toEqual({
    total: 4,
    happened: 1,
    problem: 'no leader',
  });
  expect(countRounds(roundsWith(null, null))).toEqual({ total: 2, happened: 2 });
});
