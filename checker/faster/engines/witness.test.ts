import { expect, test } from 'vitest';
import { casRegister } from '../../core/models/register/registers.ts';
import { subjectsOf } from '../../testing/brute-force/subjects.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { withLogIndexes } from '../../testing/histories/log-indexes.ts';
import type { Decision } from './engine.ts';
import { createWitnessEngine } from './witness.ts';

const witness = createWitnessEngine(casRegister);

function getDecision(text: string, ...indices: (number | undefined)[]): Decision | null {
  const [subject] = subjectsOf(withLogIndexes(historyOf(text), (id) => indices[id / 2]));
  return subject === undefined ? null : witness.decide(subject);
}

test('a read that waited for an entry comes after the write of that entry', () => {
  const text = '0 1 2 read 5 \n 1 3 4 write 5';
  expect(getDecision(text, 7, 7)).toBeNull();
  const late = '0 1 9 read 5 \n 1 2 4 write 5';
  const [subject] = subjectsOf(withLogIndexes(historyOf(late), () => 7));
  expect(subject && witness.decide(subject)).toEqual({ verdict: 'valid', order: [1, 0] });
});

test('an info write is inserted where it was read, and every answer needs an index', () => {
  const text = '0 1 2 write 5 info \n 1 3 4 read null \n 1 5 6 read 5';
  expect(getDecision(text, undefined, 3, 3)).toEqual({ verdict: 'valid', order: [2, 0, 4] });
  expect(getDecision(text, undefined, 3, undefined)).toBeNull();
});
