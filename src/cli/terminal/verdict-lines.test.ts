import { expect, test } from 'vitest';
import type { VerdictFile } from '../../run/records/results.ts';
import { verdictLines } from './verdict-lines.ts';

test('the exchange that repeats during an outage is below the verdict', () => {
  const verdict: Partial<VerdictFile> = {
    sentence: 'violation: no service',
    reasons: [],
    findings: [],
    advice: { rule: '', look: '', loop: 'n1 sent n2 the same snapshot 12 times.' },
  };
  expect(verdictLines(verdict as VerdictFile)).toEqual([
    'violation: no service',
    '  stuck       n1 sent n2 the same snapshot 12 times.',
  ]);
});

test('faults that were left out for the same reason share a line', () => {
  const leftOut = { skew: 'ask', transfer: 'no lead', 'power-cut': 'ask' };
  const verdict: Partial<VerdictFile> = { sentence: 'valid', reasons: [], findings: [], leftOut };
  expect(verdictLines(verdict as VerdictFile).slice(1)).toEqual([
    '  left out    skew, power-cut: ask',
    '  left out    transfer: no lead',
  ]);
});

test('the steps of a violation follow its verdict, and the other findings share one line', () => {
  const kinds = ['counterexample', 'outdated state', 'no service', 'live check missed'];
  const verdict = {
    sentence: 'violation: a wrong read on k1',
    findings: kinds.map((kind) => ({ kind, key: kind })),
    symptoms: [
      { kind: 'stale read', group: 'answer' },
      { kind: 'missed write', group: 'answer' },
      { kind: 'lost write', group: 'answer', isLasting: true },
      { kind: 'outage' },
    ],
  };
  const diagnosis = {
    kind: 'stale read',
    broken: 'not linearizable',
    title: 'A read saw a stale value',
    steps: [{ number: 1, time: '2 s', what: 'read', why: 'It is old.', isWrong: true as const }],
    evidence: [],
  };
  expect(verdictLines(verdict as unknown as VerdictFile, diagnosis)).toEqual([
    'violation: not linearizable: a read saw a stale value [stale read]',
    '    ✗ 1  2 s  read',
    '              It is old.',
    '  also        3 more findings in the report; other kinds: lost write, outage, live check missed',
  ]);
});

test("a stack begins with the store's function, and not with its logger", () => {
  const frames = ['go.uber.org/zap.(*Logger).Panic()', '\tzap.go:1', 'main.apply()', '\tmain.go:2'];
  const sentence = ['violation: n1 ended with panic: gap', ...frames].join('\n');
  const verdict: Partial<VerdictFile> = { sentence, reasons: [], findings: [] };
  expect(verdictLines(verdict as VerdictFile).slice(1)).toEqual([
    '  | main.apply()',
    '  |     main.go:2',
  ]);
});

test('a run that proves nothing says what to do', () => {
  const findings = [{ kind: 'fault without effect', key: 'no effect' }];
  const verdict = { verdict: 'inconclusive', sentence: 'inconclusive', reasons: [], findings };
  expect(verdictLines(verdict as unknown as VerdictFile)).toEqual([
    'inconclusive',
    '  next        Use a longer --duration, or leave that kind out of --faults.',
  ]);
});
