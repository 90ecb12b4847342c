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
  const keys = ['not linearizable', 'not linearizable', 'outage', 'not linearizable'];
  const verdict = {
    sentence: 'violation: a wrong cas on k1',
    reasons: keys,
    findings: keys.map((key) => ({ kind: 'counterexample', key })),
  };
  expect(verdictLines(verdict as unknown as VerdictFile, ['diagnosis   it', '  ✗ 1  cas'])).toEqual(
    [
      'violation: a wrong cas on k1',
      '  diagnosis   it',
      '    ✗ 1  cas',
      '  also        3 more findings in the report: not linearizable (2), outage',
    ],
  );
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
