import { describe, expect, it } from 'vitest';
import type { HistoryEvent } from '../../../../checker/index.ts';
import { describeFinding } from '../kinds/index.ts';
import { wrongAnswers } from './wrong-answers.ts';

type Line = Omit<HistoryEvent, 'index' | 'time'>;

function historyOf(...lines: readonly Line[]): readonly HistoryEvent[] {
  return lines.map((line, index) => ({ index, time: index * 1e9, ...line }));
}

const WRITE = { process: 1, type: 'invoke', f: 'write', key: 'x', value: 5 } as const;
const READ = { process: 2, type: 'ok', f: 'read', key: 'x', value: 5 } as const;

describe('wrong answers', () => {
  it('are errors that a client cannot get, with the reason', () => {
    const history = historyOf(WRITE, { ...WRITE, type: 'info', error: 'stale_sequence' });
    expect(wrongAnswers(history, {})).toEqual([]);
    expect(
      wrongAnswers(history, { stale_sequence: 'nothing came later' }).map(describeFinding),
    ).toEqual([
      "wrong answer: process 1's write of x, which ended at 1.000 s, was answered 'stale_sequence': nothing came later",
    ]);
  });

  it('are values that were written only to another key', () => {
    expect(wrongAnswers(historyOf(WRITE, READ), {})).toEqual([]);
    expect(wrongAnswers(historyOf(WRITE, { ...READ, key: 'y' }), {}).map(describeFinding)).toEqual([
      "wrong answer: process 2's read of y, which ended at 1.000 s, returned 5, which was written to x but never to y",
    ]);
  });

  it('are not searched for in lists, which no single operation writes', () => {
    const append = { process: 1, type: 'invoke', f: 'append', key: 'y', value: 5 } as const;
    const list = { process: 2, type: 'ok', f: 'get', key: 'y', value: [5] } as const;
    const history = historyOf({ ...WRITE, f: 'put', value: [5] }, append, list);
    expect(wrongAnswers(history, {})).toEqual([]);
  });
});
