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
