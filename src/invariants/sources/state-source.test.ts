import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkObserved } from '../check-traces.ts';
import type { TraceLine } from '../events.ts';
import { parseStateLine, type RaftState, StateSource } from './state-source.ts';

type Step = readonly [node: number, change: Partial<RaftState> | 'restart'];

const EMPTY: RaftState = {
  term: 0,
  votedFor: null,
  role: 'follower',
  lastIndex: 0,
  lastTerm: 0,
  commitIndex: 0,
};

/** Node 1 is elected in term 1 with the vote of node 2, and commits two entries on both. */
const BEGIN: readonly Step[] = [
  [1, {}],
  [2, {}],
  [3, {}],
  [1, { term: 1, votedFor: 1, role: 'candidate' }],
  [2, { term: 1, votedFor: 1 }],
  [1, { role: 'leader', lastIndex: 2, lastTerm: 1 }],
  [2, { lastIndex: 2, lastTerm: 1 }],
  [1, { commitIndex: 2 }],
];

function check(...steps: readonly Step[]) {
  const lines: TraceLine[] = [];
  const nodes = [1, 2, 3];
  const states = nodes.map(() => EMPTY);
  const sources = nodes.map(
    (node) =>
      new StateSource('state lines', (record) =>
        lines.push({ time: lines.length, node, ...record }),
      ),
  );
  for (const source of sources) source.started();
  for (const [node, change] of [...BEGIN, ...steps]) {
    const state = { ...EMPTY, ...states[node - 1], ...(change !== 'restart' && change) };
    states[node - 1] = state;
    if (change === 'restart') sources[node - 1]?.started();
    else sources[node - 1]?.report(state);
  }
  return checkObserved(lines, {
    nodes,
    nodeNames: ['a', 'b', 'c'],
    hasTrueTime: true,
    isComplete: true,
  });
}

test('a second vote for the same node is not judged by the log after a restart', () => {
  const { findings } = check(
    [1, { term: 2, role: 'candidate' }],
    [2, { term: 2 }],
    [1, { role: 'leader', lastIndex: 3, lastTerm: 2 }],
    [2, { lastIndex: 3, lastTerm: 2 }],
    [2, 'restart'],
    [2, {}],
  );
  expect(findings).toEqual([]);
});

test('a leader that fails before it prints its role may have replaced entries', () => {
  const campaign: readonly Step[] = [
    [3, { term: 1, lastIndex: 2, lastTerm: 1 }],
    [1, { lastIndex: 4 }],
    [3, { term: 2, votedFor: 3, role: 'candidate' }],
  ];
  const replaced: Step = [
    1,
    { term: 2, votedFor: null, role: 'follower', lastIndex: 3, lastTerm: 2 },
  ];
  expect(check(...campaign, [2, { term: 2, votedFor: 3 }], replaced).findings).toEqual([]);
  // Without a majority, it has not led.
  expect(check(...campaign, replaced).findings).toMatchObject([
    { invariant: 'acknowledged entries stay' },
  ]);
});

test.each<[string, ...Step[]]>([
  ['b restarted in term 1 without its vote for a', [2, 'restart'], [2, { votedFor: null }]],
  ['the term of b went from 1 back to 0', [2, 'restart'], [2, { term: 0 }]],
  [
    'b had saved entry 2 of term 1, but later its log ends with entry 1 of term 1',
    [2, { lastIndex: 1 }],
  ],
  [
    'b had saved entry 2 of term 1, but after a restart its log is empty',
    [2, 'restart'],
    [2, { lastIndex: 0, lastTerm: 0 }],
  ],
  [
    'b voted for c in term 2, whose log was behind its own: that log ended with entry 0 of term 0, and its own had entry 2 of term 1',
    [3, { term: 2, votedFor: 3, role: 'candidate' }],
    [2, { term: 2, votedFor: 3 }],
  ],
  [
    'a committed entry 3 in term 1 when only 1 of 3 voters had it: in that term, b had saved entries up to 2, and c had saved nothing',
    [1, { lastIndex: 3, commitIndex: 3 }],
  ],
  [
    'a and b committed different entries at index 2, of terms 1 and 7',
    [2, { commitIndex: 2, commitTerm: 7 }],
  ],
  [
    'a and b have different states after applying 2 entries',
    [1, { lastApplied: 2, stateHash: 'x' }],
    [2, { lastApplied: 2, stateHash: 'y' }],
  ],
])('state lines show that %s', (message, ...steps) => {
  expect(check(...steps).findings[0]?.message).toBe(message);
});

test.each<[string, ...Step[]]>([
  [
    'records its leader as its vote',
    [3, { term: 2, votedFor: 3, role: 'candidate' }],
    [2, { term: 2, votedFor: 2, role: 'candidate' }],
    [1, { term: 2, votedFor: 2, role: 'follower' }],
    [2, { role: 'leader' }],
    [3, { votedFor: 2, role: 'follower' }],
    [3, 'restart'],
    [3, {}],
  ],
  [
    'calls itself a candidate while it asks for pre-votes',
    [1, { role: 'follower' }],
    [1, { role: 'candidate' }],
  ],
  [
    'keeps its old vote in a new term',
    [2, { lastIndex: 3 }],
    [1, { term: 2, votedFor: 1, role: 'candidate' }],
    [2, { term: 2 }],
  ],
  [
    'removes an entry that the next leader does not have',
    [1, { lastIndex: 3 }],
    [2, { term: 2, votedFor: 2, role: 'candidate' }],
    [3, { term: 2, votedFor: 2 }],
    [2, { role: 'leader' }],
    [1, { term: 2, votedFor: null, role: 'follower', lastIndex: 2 }],
  ],
  [
    'forgets its commit index in a restart',
    [1, 'restart'],
    [1, { role: 'follower', commitIndex: 0 }],
  ],
])('it is no mistake if a node %s', (_, ...steps) => {
  const { findings, rules } = check(...steps);
  expect(findings).toEqual([]);
  expect(rules?.['state lines']).toContain('acknowledged entries stay');
});

const findNode = (name: string | number) => (name === 'n1' || name === 1 ? 1 : undefined);

test.each([
  [
    '2026/01/02 raft-state {"Term":3,"voted_for":"n1","role":"Leader"}',
    { term: 3, votedFor: 1, role: 'leader' },
  ],
  ['raft-state {"term":3,"votedFor":-1}', { term: 3, votedFor: null }],
  ['raft-state {"term":3,"vot', null],
  ['the raft-state is fine', null],
  ['raft-state {term: 3}', 'it is not JSON'],
  ['raft-state {"role":"leader"}', 'it has no term'],
  ['raft-state {"term":"3"}', 'term is not a whole number'],
  ['raft-state {"term":3,"votedFor":"n7"}', 'votedFor is "n7", which is no node'],
  ['raft-state {"term":3,"lastIndex":4}', 'it needs both lastIndex and lastTerm, or neither'],
  ['raft-state {"term":3,"vote":"n1"}', expect.stringContaining("'vote' is none of term,")],
])('the line %s is read as %o', (line, expected) => {
  expect(parseStateLine(line, findNode)).toEqual(expected);
});

test('any object in a state line is a state with a term, or is refused in words', () => {
  const key = fc.constantFrom(
    'term',
    'votedFor',
    'role',
    'lastIndex',
    'lastTerm',
    'stateHash',
    '__proto__',
  );
  const property = fc.property(fc.dictionary(key, fc.jsonValue({ maxDepth: 1 })), (object) => {
    const read = parseStateLine(`raft-state ${JSON.stringify(object)}`, findNode);
    expect(typeof read === 'string' || Number.isSafeInteger(read?.term)).toBe(true);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
