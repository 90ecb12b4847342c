import { describe, expect, it } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import { describeFinding } from '../findings/kinds/index.ts';
import { logOrderProblems } from './log-order.ts';

type Line = readonly [
  process: number,
  type: HistoryEvent['type'],
  f: string,
  key: string,
  logIndex?: number,
];

function problemsIn(...lines: readonly Line[]): readonly string[] {
  return problemsAt((index) => index * 1e9, lines);
}

function problemsAt(timeOf: (index: number) => number, lines: readonly Line[]): readonly string[] {
  const history = lines.map(([process, type, f, key, logIndex], index): HistoryEvent => {
    return { index, time: timeOf(index), process, type, f, key, ...(logIndex && { logIndex }) };
  });
  return logOrderProblems(history, ['read']).map(describeFinding);
}

const WRITTEN: readonly Line[] = [
  [1, 'invoke', 'write', 'x'],
  [1, 'ok', 'write', 'x', 7],
];

describe('the log indices of answers', () => {
  it('reveal an old read, even if its key was never written', () => {
    const read = (entry: number): Line[] => [
      [2, 'invoke', 'read', 'y'],
      [2, 'ok', 'read', 'y', entry],
    ];
    expect(problemsIn(...WRITTEN, ...read(7))).toEqual([]);
    expect(problemsIn(...WRITTEN, ...read(6))).toEqual([
      "stale read: process 2's read of y (called at 2.000 s, answered at 3.000 s) saw the log only up to entry 6, but entry 7, process 1's write of x, had been answered at 1.000 s",
    ]);
  });

  it.each([
    [1e3, /called at 1.000002 s.* had been answered at 1.000001 s$/],
    [0, /at 1.000 s. At equal times, .*: process 1's answer comes before process 2's call$/],
  ])('show why the answer came first, if events are %i ns apart', (stepNs, text) => {
    const lines: Line[] = [...WRITTEN, [2, 'invoke', 'read', 'y'], [2, 'ok', 'read', 'y', 6]];
    expect(problemsAt((index) => 1e9 + index * stepNs, lines)[0]).toMatch(text);
  });

  it('can have any order if the operations overlap', () => {
    expect(problemsIn([2, 'invoke', 'read', 'y'], ...WRITTEN, [2, 'ok', 'read', 'y', 3])).toEqual(
      [],
    );
  });

  it('reveal two writes at the same index', () => {
    expect(problemsIn([2, 'invoke', 'write', 'y'], ...WRITTEN, [2, 'ok', 'write', 'y', 7])).toEqual(
      [
        "answers out of order: process 1's write of x (answered at 2.000 s) and process 2's write of y (answered at 3.000 s) both became log entry 7",
      ],
    );
  });

  it('say nothing about writes that may not have happened', () => {
    expect(
      problemsIn(...WRITTEN, [2, 'invoke', 'write', 'y'], [2, 'info', 'write', 'y', 3]),
    ).toEqual([]);
  });
});
