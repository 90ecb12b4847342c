import { expect, test } from 'vitest';
import type { CheckSummary } from '../findings/check-summary.ts';
import { mentionStoredViolation } from './stored-violation.ts';

/** Each reason is about the operation with the number that it has. */
function judged(...reasons: readonly string[]) {
  const counterexamples = reasons.map((explanation) => ({
    explanation,
    violatingOperation: Number(/\d+/.exec(explanation)),
  }));
  const check = { counterexamples } as unknown as CheckSummary;
  const sentence = `violation: ${reasons[0]}`;
  const findings = reasons.map(
    () => ({ kind: 'counterexample', key: 'not linearizable' }) as const,
  );
  return { verdict: 'violation', sentence, reasons, findings, check, invariants: null } as const;
}

test('a run that was reported with another violation is shown with both', () => {
  expect(mentionStoredViolation(judged('read 3.'), judged('read 9.'))).toMatchInlineSnapshot(
    `"violation: read 3. The run was reported with another violation: read 9."`,
  );
  for (const same of [null, judged('in other words, 3.'), judged('read 9.', 'read 3.')]) {
    expect(mentionStoredViolation(judged('read 3.', 'read 9.'), same)).toBe('violation: read 3.');
  }
  const valid = {
    verdict: 'valid',
    sentence: 'valid',
    reasons: [],
    check: null,
    invariants: null,
  } as const;
  expect(mentionStoredViolation(valid, judged('read 9.'))).toBe('valid');
  expect(mentionStoredViolation(judged('read 3.'), valid)).toBe('violation: read 3.');
});
