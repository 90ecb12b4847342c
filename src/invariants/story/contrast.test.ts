import { expect, test } from 'vitest';
import { checkTraces } from '../check-traces.ts';
import type { TraceLine } from '../events.ts';
import { START, snapshot, vote } from '../testing/traces.ts';

/** A node that votes, takes snapshots and restarts, again and again. */
function contrastOf(lives: readonly { snapshots: number; keepsVote: boolean }[]) {
  const events = lives.flatMap(({ snapshots, keepsVote }, at) => {
    const term = at + 1;
    return [
      ...[vote(term, 1), ...Array(snapshots).fill(snapshot(0, 0))].map((event) => ({
        ...event,
        term,
        incarnation: term,
      })),
      { ...START, votedFor: keepsVote ? 1 : null, term, incarnation: term + 1 },
    ];
  });
  const lines = [{ ...START, term: 0, incarnation: 1 }, ...events].map(
    (event, time): TraceLine => ({ ...event, time, node: 1 }),
  );
  const context = { nodes: [1, 2, 3], hasTrueTime: true, isComplete: false };
  return checkTraces([{ node: 1, lines, unread: null }], context).advice?.contrast;
}

const LOST = { snapshots: 2, keepsVote: false };
const KEPT = { snapshots: 1, keepsVote: true };

test('the contrast names what all wrong events have in common', () => {
  expect(contrastOf([...Array(7).fill(LOST), ...Array(3).fill(KEPT)])).toBe(
    'In this run, it went wrong in 7 of 7 restarts after the node had taken two snapshots, and in 0 of 3 others.',
  );
});

test('what may be chance is not named', () => {
  expect(contrastOf([LOST, KEPT, KEPT])).toBe('In this run, it went wrong in 1 of 3 restarts.');
});

test('a circumstance is not named if it also went wrong without it', () => {
  const lives = [...Array(9).fill(LOST), ...Array(9).fill(KEPT), { ...KEPT, keepsVote: false }];
  expect(contrastOf(lives)).toBe('In this run, it went wrong in 10 of 19 restarts.');
});
