import { expect, test } from 'vitest';
import { sortFindings } from './certainty.ts';
import type { BrokenInvariant } from './finding.ts';

const ELECTED = { ev: 'role', role: 'leader', term: 1, time: 5, source: 'messages' } as const;
const TWO_LEADERS: BrokenInvariant = {
  invariant: 'election safety',
  message: 'two leaders in term 1',
  events: [1, 2].map((node) => ({ ...ELECTED, node, incarnation: 0 })),
};
const CALM = { nodes: [1, 2, 3], hasTrueTime: true, isComplete: true, calmUntilNs: 10 };

test('a rule that messages break before any fault is only a doubt', () => {
  expect(sortFindings([TWO_LEADERS], undefined, CALM)).toMatchObject({
    found: [],
    doubt: { invariant: 'election safety', because: 'no fault' },
  });
});

test.each([
  ['clients saw a violation too', { violatedNs: 20 }],
  ['a fault came first', { calmUntilNs: 4 }],
])('it is a finding if %s', (_, change) => {
  const sorted = sortFindings([TWO_LEADERS], undefined, { ...CALM, ...change });
  expect(sorted).toEqual({ found: [TWO_LEADERS], doubt: null });
});
