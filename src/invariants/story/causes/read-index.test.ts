import { expect, test } from 'vitest';
import type { RaftEvent, TraceLine } from '../../events.ts';
import { diagnoseReadIndex } from './read-index.ts';
import { Records } from './records.ts';

type Event = readonly [node: number, term: number, event: RaftEvent];

const CONTEXT = { nodes: [1, 2, 3], hasTrueTime: true, isComplete: true };
const lead = (node: number, term: number, lastIndex: number): Event => [
  node,
  term,
  { ev: 'role', role: 'leader', lastIndex, lastTerm: 1 },
];
const commit = (node: number, index: number): Event => [node, 1, { ev: 'commit', index }];
const lease = (index: number): Event => [1, 1, { ev: 'lease', index }];
/** Node 1 confirms its round 2^32 + 9, with the last rounds that nodes 2 and 3 answered. */
const confirm = (index: number, term = 1, answered = [9, 8]): Event => {
  const answers = answered.map((round, i) => [i + 2, round && 2 ** 32 + round] as const);
  return [1, term, { ev: 'read', index, round: 2 ** 32 + 9, answers }];
};
const LED = [lead(1, 1, 0), commit(1, 5)];

/** Explains a read that a node served at entry 4. */
function explain(node: number, beforeCall: readonly Event[], afterCall: readonly Event[]) {
  const lines = [...beforeCall, ...afterCall].map(
    ([node, term, event], time): TraceLine => ({ time, node, term, incarnation: 1, ...event }),
  );
  const records = new Records([{ node, unread: null, lines }], [], lines.length, CONTEXT);
  const read = { node, index: 4, calledNs: beforeCall.length - 0.5, answeredNs: lines.length };
  return diagnoseReadIndex(read, records);
}

const CASES: readonly (readonly [guess: string, ...Parameters<typeof explain>])[] = [
  ['its read index is probably too low', 1, LED, [confirm(4)]],
  ['n2 took the answer to an earlier request', 2, LED, [confirm(4), confirm(5)]],
  ['a new leader probably answers reads before', 2, [lead(1, 2, 5)], [confirm(4, 2)]],
  ['counts answers to earlier heartbeats', 1, [lead(2, 2, 4)], [confirm(4, 1, [8, 0])]],
  ['does not wait until a majority has answered', 1, [lead(2, 2, 4)], [confirm(4, 1, [3, 3])]],
  ['the lease probably lasts too long', 3, [lead(2, 2, 4)], [lease(4)]],
  ['n2 probably answers from its own state', 2, [lease(4), commit(2, 4)], [lease(5)]],
  ['confirmed before the read arrived', 2, [confirm(4)], []],
  [
    'does not wait for its entries',
    2,
    [[2, 1, { ev: 'apply', index: 3, stateHash: '' }]],
    [lease(4)],
  ],
];

test.each(CASES)('the guess about a stale read is: %s', (guess, ...events) => {
  expect(explain(...events)?.guess?.text).toContain(guess);
});

test('a read that was confirmed as it should be points at nothing', () => {
  expect(explain(1, [lead(1, 1, 0), commit(1, 4)], [confirm(4)])?.guess).toBeUndefined();
  expect(explain(1, [lead(2, 2, 4)], [confirm(4)])?.guess).toBeUndefined();
  expect(explain(2, [confirm(2)], [])?.guess).toBeUndefined();
  expect(explain(1, LED, [])).toBeNull();
});

test.each([
  [[9, 9], 'Answered: n2, n3'],
  [[0, 6], '3 rounds behind: n3. No answer yet: n2'],
])('the clue says which answers confirmed a read: %o', (answered, text) => {
  expect(explain(2, LED, [confirm(4, 1, answered)])?.clues.at(-1)?.text).toBe(
    `confirms reads at entry 4 by a round of heartbeats. ${text}`,
  );
});
