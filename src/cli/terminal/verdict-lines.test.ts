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

test('each symptom has a line, also if its finding is of the same kind as the first', () => {
  const reasons = ['a wrong cas on k1', 'a wrong cas on k2', 'k3 came back', 'a wrong cas on k4'];
  const symptom = (kind: string, reason?: string) => ({
    kind,
    what: '',
    ...(reason && { reason }),
  });
  const verdict = {
    sentence: `violation: ${reasons[0]}`,
    reasons,
    findings: reasons.map(() => ({ kind: 'counterexample', key: 'not linearizable' })),
    symptoms: [symptom('deleted value came back', reasons[2]), symptom('wrong cas')],
  };
  expect(verdictLines(verdict as unknown as VerdictFile)).toEqual([
    'violation: a wrong cas on k1',
    '  also: k3 came back',
    '  and 2 more findings of the same kinds, listed in the report',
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
