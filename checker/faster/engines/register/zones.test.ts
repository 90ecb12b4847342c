import { expect, test } from 'vitest';
import { subjectsOf } from '../../../testing/brute-force/subjects.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import type { Decision } from '../engine.ts';
import { zones } from './zones.ts';

function getDecision(text: string): Decision | null {
  const [subject] = subjectsOf(historyOf(text));
  return subject === undefined ? null : zones.decide(subject);
}

test.each([
  ['a read value that was written twice', '0 1 2 write 1 \n 1 1 2 write 1 \n 2 3 4 read 1'],
  ['a null that was written and read', '0 1 2 write 1 \n 1 3 4 write null \n 2 5 6 read null'],
  [
    'a failed cas that only an info write explains',
    '0 1 2 write 9 info \n 1 5 6 cas null 3 mismatch',
  ],
])('zones do not decide %s', (_, text) => {
  expect(getDecision(text)).toBeNull();
});

test('values that are never read may be written more than once', () => {
  const text =
    '0 1 2 write 1 \n 1 3 4 write 1 \n 2 5 6 write null \n 3 7 8 write 2 \n 0 9 10 read 2';
  expect(getDecision(text)).toEqual({ verdict: 'valid', order: [0, 2, 4, 6, 8] });
});

test('a failed cas is inserted where the register holds another value', () => {
  const text = `
    0 1 20 write 1
    1 2 30 cas null 5 mismatch
    2 3 40 cas 1 6 mismatch
    3 4 50 read 1`;
  expect(getDecision(text)).toEqual({ verdict: 'valid', order: [2, 0, 1, 3] });
});
