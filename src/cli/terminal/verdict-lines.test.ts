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
