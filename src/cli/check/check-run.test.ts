import { expect, test } from 'vitest';
import { mentionStoredViolation } from './check-run.ts';

const judged = (...reasons: readonly string[]) =>
  ({ verdict: 'violation', sentence: `violation: ${reasons[0]}`, reasons }) as const;

test('a run that was reported with another violation is shown with both', () => {
  expect(mentionStoredViolation(judged('read 3.'), judged('read 9.'))).toMatchInlineSnapshot(
    `"violation: read 3. The run was reported with another violation: read 9."`,
  );
  for (const same of [null, judged('read 3.'), judged('read 9.', 'read 3.')]) {
    expect(mentionStoredViolation(judged('read 3.', 'read 9.'), same)).toBe('violation: read 3.');
  }
  const valid = { verdict: 'valid', sentence: 'valid', reasons: [] } as const;
  expect(mentionStoredViolation(valid, judged('read 9.'))).toBe('valid');
  expect(mentionStoredViolation(judged('read 3.'), valid)).toBe('violation: read 3.');
});
