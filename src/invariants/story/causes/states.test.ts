import { expect, test } from 'vitest';
import { checkTraces } from '../../check-traces.ts';
import type { TraceLine } from '../../events.ts';
import {
  append,
  commit,
  FOLLOWER,
  install,
  LEADER,
  START,
  type Trace,
} from '../../testing/traces.ts';

const PARTS = { valuesHash: 7, sessionsHash: 8, timeMs: 9 };

function state(ev: 'apply' | 'capture' | 'restore', index: number, changes = {}) {
  const stateParts = { ...PARTS, ...changes };
  return [1, { ev, index, stateHash: Object.values(stateParts).join(), stateParts }] as const;
}

/** The wrong clue and the guess, if node 2 has this trace while node 1 applies entry 1. */
function explain(second: Trace) {
  const traces = [[...LEADER.slice(0, -1), state('apply', 1)] as Trace, second].map((trace, i) => {
    const lines = trace.map(([term, event], at): TraceLine => {
      return { time: 100 * i + at, node: i + 1, incarnation: 1, term, ...event };
    });
    return { node: i + 1, unread: null, lines };
  });
  const { clues, advice } = checkTraces(traces, {
    nodes: [1, 2, 3],
    hasTrueTime: true,
    isComplete: false,
  });
  return [clues?.find(({ isWrong }) => isWrong)?.messages, advice?.look];
}

const COMMITTED = FOLLOWER.slice(0, -1);

test('of two states after the same entries, the parts that differ are named', () => {
  expect(explain([...COMMITTED, state('apply', 1, { timeMs: 10 })])).toEqual([
    ['timeMs is 9 on n1, but 10 on n2'],
    '',
  ]);
});

test('a part that a snapshot lacks is named', () => {
  const lacking = state('restore', 1, { sessionsHash: 0 });
  expect(explain([[0, START], [1, install(1)], lacking])).toEqual([
    ['sessionsHash is 8 on n1, but 0 in the snapshot of n2'],
    'The states differ only in sessionsHash. So that is probably not saved in a snapshot, or not replaced when one is loaded.',
  ]);
});

test('no part is blamed if all differ', () => {
  const other = state('restore', 1, { valuesHash: 0, sessionsHash: 0, timeMs: 0 });
  const [parts, look] = explain([[0, START], [1, install(1)], other]);
  expect(parts).toHaveLength(3);
  expect(look).not.toContain('differ only');
});

test('a snapshot with a wrong label is not blamed on a part of its state', () => {
  const ahead: Trace = [
    [1, append([2, 1, 'b'])],
    [1, commit(2)],
    state('capture', 2, { timeMs: 10 }),
  ];
  const [, look] = explain([...COMMITTED, state('apply', 1), ...ahead]);
  expect(look).toContain('n2 had applied entry 1, but labelled its snapshot with entry 2');
});
