import { expect, test } from 'vitest';
import { LeaderTerms } from './leader-terms.ts';

/**
 * Each round has one letter per node: `L` leads, `.` does not lead, `?` did not answer. The result
 * shows the terms of the leaders in the same format.
 */
function terms(...rounds: readonly string[]): readonly string[] {
  const counted = new LeaderTerms();
  return rounds.map((round) => {
    const answers = [...round].map((letter) => (letter === '?' ? null : letter === 'L'));
    const found = counted.update(new Map(answers.map((leads, i) => [i + 1, leads])));
    return answers.map((_, i) => found.get(i + 1) ?? '.').join('');
  });
}

test('each new leader gets the next term, and keeps it', () => {
  expect(terms('...', 'L..', 'L..', '.L.', '...', '.L.', 'L..')).toEqual([
    '...',
    '1..',
    '1..',
    '.2.',
    '...',
    '.3.',
    '4..',
  ]);
});

test('a leader that did not answer for a while keeps its term', () => {
  expect(terms('L..', '?..', 'L..')).toEqual(['1..', '...', '1..']);
});

test('an old leader keeps its old term while a new one leads', () => {
  expect(terms('L..', '?L.', 'LL.', '.L.', 'L..')).toEqual(['1..', '.2.', '12.', '.2.', '3..']);
});

test('an old leader that was elected again while it did not answer gets a new term', () => {
  expect(terms('L..', '?L.', 'L..', 'L..')).toEqual(['1..', '.2.', '3..', '3..']);
});

test('several leaders at the start are shards, and none of them succeeds another', () => {
  const counted = new LeaderTerms(true);
  const update = (...leads: boolean[]) => [
    ...counted.update(new Map(leads.map((isLeader, i) => [i + 1, isLeader]))),
  ];
  update(true, true, false);
  expect(update(true, false, false)).toEqual([[1, 1]]);
  expect(update(true, false, true)).toEqual([
    [1, 1],
    [3, 3],
  ]);
  expect(counted.hasShards).toBe(true);
});

test('a second leader that comes later is a rival', () => {
  const counted = new LeaderTerms(true);
  for (const second of [false, true])
    counted.update(
      new Map([
        [1, true],
        [2, second],
      ]),
    );
  expect(counted.hasShards).toBe(false);
});
