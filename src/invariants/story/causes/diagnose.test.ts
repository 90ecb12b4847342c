import { expect, test } from 'vitest';
import { checkObserved } from '../../check-traces.ts';
import type { RaftEvent, TraceLine } from '../../events.ts';
import type { BrokenInvariant } from '../../finding.ts';
import { checkMessages, type Program, type Script } from '../../testing/conversation.ts';
import { diagnoseEarlyCommit } from './commits.ts';
import { diagnoseElection } from './elections.ts';
import { Records } from './records.ts';

type Play = Parameters<typeof checkMessages>[0];

/** Node 2 is elected in term 2 by node 3. */
const elect = (script: Script) => script.askVote(2, 3, 2, [2, 1])();
/** Node 1 sends its third entry, and announces it as committed. */
const commitThird = (script: Script) => script.append(1, 3, 1, [2, 1], [1], 3);
const refuseVote = (script: Script, term: number) =>
  script.call(
    2,
    3,
    { type: 'RequestVote', term, lastLogIndex: 2, lastLogTerm: 1 },
    { voteGranted: false },
  )();

/** The guess is empty where the events fit several mistakes. */
const MISTAKES: readonly (readonly [guess: string, play: Play])[] = [
  [
    'without checking that votedFor is empty',
    (script) => {
      elect(script);
      script.askVote(1, 3, 2, [2, 1])();
    },
  ],
  [
    'clears votedFor when it becomes a follower',
    (script) => {
      elect(script);
      script.append(2, 3, 2, [2, 1], [])();
      script.askVote(1, 3, 2, [2, 1])();
    },
  ],
  [
    '',
    (script) => {
      elect(script);
      script.askVote(1, 2, 2, [2, 1])();
      script.append(2, 3, 2, [2, 1], []);
    },
  ],
  [
    'has not written and synced its vote',
    (script, restart) => {
      elect(script);
      restart(3, true);
      script.askVote(1, 3, 2, [2, 1])();
    },
  ],
  [
    'its disk kept everything that it had written',
    (script, restart) => {
      restart(3, false);
      script.askVote(3, 2, 2, [1, 1]);
    },
  ],
  [
    'has not written and synced its entries',
    (script, restart) => {
      restart(3, true);
      script.askVote(3, 2, 2, [1, 1]);
    },
  ],
  [
    'its reply says term 3. So c probably answers RequestVote without checking the term',
    (script, restart) => {
      script.askVote(2, 3, 3, [2, 1])();
      restart(3, false);
      const request = { type: 'RequestVote', term: 2, lastLogIndex: 2, lastLogTerm: 1 };
      script.call(1, 3, request, { voteGranted: true, term: 3 })();
    },
  ],
  [
    'Its log survived, and its term did not',
    (script, restart) => {
      elect(script);
      script.append(2, 3, 2, [2, 1], [2])();
      restart(3, true);
      script.askVote(3, 2, 1, [3, 2]);
    },
  ],
  [
    '',
    (script) => {
      elect(script);
      script.append(2, 3, 2, [2, 1], [2], 3);
    },
  ],
  [
    '',
    (script, restart) => {
      script.append(1, 3, 1, [2, 1], [1], 2)();
      for (const term of [2, 3, 4, 5]) {
        restart(3, true);
        script.askVote(3, 1, term, [3, 1]);
      }
      script.askVote(2, 3, 6, [2, 1])();
    },
  ],
  [
    'truncates its log after every request',
    (script) => {
      script.append(1, 3, 1, [0, 0], [1])();
      script.askVote(3, 2, 2, [1, 1]);
    },
  ],
  [
    '',
    (script) => {
      script.append(1, 3, 1, [2, 1], [1, 1]);
      script.askVote(2, 1, 2, [2, 1])();
      script.append(2, 3, 2, [2, 1], [2])();
      script.askVote(3, 2, 3, [4, 1]);
    },
  ],
  [
    'accepts AppendEntries without checking the term',
    (script) => {
      elect(script);
      script.append(1, 3, 1, [2, 1], [1])();
    },
  ],
  [
    'compares lastLogIndex even when the last terms differ',
    (script) => {
      elect(script);
      script.append(2, 3, 2, [2, 1], [2])();
      script.askVote(1, 3, 3, [5, 1])();
    },
  ],
  [
    'does not check that its log reaches prevLogIndex',
    (script) => script.append(1, 3, 1, [7, 1], [1])(),
  ],
  ['', (script) => script.append(1, 3, 2, [2, 1], [])],
  [
    'it had led term 1. So it probably adopts a higher term',
    (script) => {
      script.askVote(2, 1, 2, [2, 1])();
      script.append(1, 3, 2, [2, 1], []);
    },
  ],
  [
    'With the votes of its earlier campaigns',
    (script) => {
      elect(script);
      script.askVote(1, 3, 3, [2, 1])();
      script.append(1, 3, 3, [2, 1], [3])();
      script.append(1, 3, 3, [3, 3], [], 3);
      script.askVote(2, 1, 4, [2, 1]);
      script.append(2, 3, 4, [2, 1], []);
    },
  ],
  [
    'counts a reply without comparing its term',
    (script) => {
      const grant = script.askVote(2, 3, 2, [2, 1]);
      script.askVote(2, 1, 3, [2, 1]);
      grant();
      script.append(2, 3, 3, [2, 1], []);
    },
  ],
  [
    'does not reset its votes',
    (script) => {
      elect(script);
      script.askVote(2, 1, 3, [2, 1]);
      script.append(2, 3, 3, [2, 1], []);
    },
  ],
  [
    'without looking at voteGranted',
    (script) => {
      refuseVote(script, 2);
      script.append(2, 3, 2, [2, 1], []);
    },
  ],
  ['sets matchIndex to what it has sent so far', commitThird],
  [
    'followers probably report the end of their own log',
    (script) => {
      const heartbeat = { term: 1, prevLogIndex: 2, prevLogTerm: 1, entries: [], leaderCommit: 2 };
      script.call(
        1,
        2,
        { type: 'AppendEntries', ...heartbeat },
        { success: true, matchIndex: 9 },
      )();
      commitThird(script);
    },
  ],
  [
    'sorts them as strings',
    (script) => {
      script.append(1, 2, 1, [2, 1], Array(7).fill(1))();
      script.append(1, 3, 1, [2, 1], Array(8).fill(1))();
      script.append(1, 3, 1, [10, 1], [1], 11);
    },
  ],
  [
    'without checking that the term of that entry is its current term',
    (script) => {
      script.append(1, 2, 1, [2, 1], [1], 2);
      script.askVote(1, 3, 2, [3, 1])();
      script.append(1, 3, 2, [2, 1], [1], 2)();
      script.append(1, 3, 2, [3, 1], [], 3);
    },
  ],
];

test.each(MISTAKES)('the values point at the mistake %#: %s', (guess, play) => {
  const { advice, clues = [] } = checkMessages(play);
  expect(advice?.look).toEqual(guess && expect.stringContaining(guess));
  const cited = advice?.cited ?? [];
  expect(cited.length > 0).toBe(guess !== '');
  expect(clues.map(({ id }) => ({ clue: id }))).toEqual(expect.arrayContaining([...cited]));
  expect(clues.filter(({ isWrong }) => isWrong)).toHaveLength(1);
});

test('the clues have the deciding messages with their values', () => {
  const { clues = [] } = checkMessages((script, restart) => {
    restart(3, true);
    script.askVote(3, 2, 2, [1, 1]);
  });
  expect(clues.map(({ text, messages = [] }) => [text, ...messages])).toEqual([
    [
      'acknowledges entries up to 2 in term 1',
      'From a in term 1: AppendEntries with prevLogIndex 0, prevLogTerm 0, entries up to 2, leaderCommit 0',
    ],
    ['restarts after a power cut'],
    ['stands for election in term 2, with a log up to entry 1 of term 1'],
  ]);
});

const CONTEXT = { nodes: [1, 2, 3], hasTrueTime: true, isComplete: true };

function listStateLines(...events: readonly (readonly [number, number, RaftEvent])[]): TraceLine[] {
  return events.map(([node, term, event], time) => {
    return { time, node, term, incarnation: 1, source: 'state lines', ...event };
  });
}

test('of two states, the part that differs is named', () => {
  const apply = (index: number, sessions: number): RaftEvent => ({
    ev: 'apply',
    index,
    stateHash: JSON.stringify({ data: 'x', sessions }),
  });
  const lines = listStateLines(
    [1, 1, apply(4, 1)],
    [2, 1, apply(4, 1)],
    [1, 1, apply(5, 1)],
    [2, 1, apply(5, 2)],
  );
  const { clues, advice } = checkObserved(lines, CONTEXT);
  expect(clues?.at(-1)?.messages).toEqual(['sessions is 1 on n1, but 2 on n2']);
  expect(advice?.look).toBe('');
});

test.each([
  [1, 'n2 already led term 2 when n1, last seen as the leader of term 1, answered'],
  [2, 'n2 was not yet seen to commit an entry of its own term 2'],
])('a stale read from node %i is explained by what that node was', (node, guess) => {
  const leader: RaftEvent = { ev: 'role', role: 'leader' };
  const lines = listStateLines([1, 1, leader], [2, 2, leader]);
  const wrongRead = { node, calledNs: 5, answeredNs: 6 };
  const { advice } = checkObserved(lines, { ...CONTEXT, violatedNs: 6, wrongRead });
  expect(advice?.look).toContain(guess);
});

test("a follower's stale read has a cause only if its last request is known", () => {
  const advise = (...events: (readonly [number, number, RaftEvent])[]) => {
    const lines = listStateLines([1, 1, { ev: 'role', role: 'leader' }], ...events);
    const wrongRead = { node: 2, calledNs: 5, answeredNs: 6 };
    return checkObserved(lines, { ...CONTEXT, violatedNs: 6, wrongRead }).advice;
  };
  expect(advise([2, 1, { ev: 'acknowledge', index: 1 }])?.look).toContain('n2 did not lead');
  expect(advise()).toBeUndefined();
});

test('exactly half of the copies or votes fits several mistakes', () => {
  const nodes = [1, 2, 3, 4];
  const heard = [
    { from: 2, term: 1, inTerm: 1, isYes: true, lastIndex: 2 },
    { from: 3, term: 1, inTerm: 1, isYes: true, lastIndex: 1 },
  ];
  const base = { time: 1, node: 1, term: 1, incarnation: 1, source: 'messages' } as const;
  const commit: TraceLine = { ...base, ev: 'commit', index: 2, heard };
  const campaign: TraceLine = { ...base, time: 0, ev: 'role', role: 'candidate' };
  const twice = heard.map((reply) => ({ ...reply, from: 2 }));
  const leader: TraceLine = { ...base, ev: 'role', role: 'leader', heard: twice };
  const traces = [{ node: 1, unread: null, lines: [campaign] }];
  const records = new Records(traces, [], 1, { ...CONTEXT, nodes });
  const find = (event: TraceLine) => ({ events: [event] }) as unknown as BrokenInvariant;
  expect(diagnoseEarlyCommit(find(commit), records)).toMatchObject({ guess: undefined });
  expect(diagnoseElection(find(leader), records)).toMatchObject({ guess: undefined });
  const ofFive = new Records(traces, [], 1, { ...CONTEXT, nodes: [...nodes, 5] });
  expect(diagnoseEarlyCommit(find(commit), ofFive)?.guess?.cause).toBe('counts what it has sent');
  expect(diagnoseElection(find(leader), ofFive)?.guess?.cause).toBe('counts a vote twice');
  // So does an index with more digits than the others, because they may be sorted as text.
  const wider = { ...commit, index: 10, heard: [{ ...heard[0], lastIndex: 10 }, heard[1]] };
  expect(diagnoseEarlyCommit(find(wider as TraceLine), ofFive)?.guess?.cause).not.toBe(
    'counts what it has sent',
  );
});

test('a broken rule is told, even if clients saw a violation earlier', () => {
  const lines = listStateLines([1, 2, { ev: 'term' }], [1, 1, { ev: 'term' }]);
  const { advice, clues } = checkObserved(lines, { ...CONTEXT, violatedNs: 0 });
  expect(clues?.at(-1)).toMatchObject({ time: 1, isWrong: true });
  expect(advice?.rule).toContain('term');
});

const LOSSY: Program = { arrives: ({ data }) => data !== 'lost' };

function sendSnapshot(script: Script, from: number, term: number, index: number, data = '') {
  const end = { lastIncludedIndex: index, lastIncludedTerm: term };
  script.call(from, 3, { type: 'InstallSnapshot', term, ...end, data }, {});
}

test('a cause cites only a snapshot that arrived after the entries were acknowledged', () => {
  const check = (before: readonly string[], after: readonly string[]) =>
    checkMessages((script) => {
      for (const data of before) sendSnapshot(script, 1, 1, 2, data);
      script.append(1, 3, 1, [2, 1], [1])();
      for (const data of after) sendSnapshot(script, 1, 1, 2, data);
      script.askVote(3, 2, 2, [2, 1]);
    }, LOSSY);
  const { advice, lines, clues } = check([], ['arrives', 'lost']);
  expect(advice).toMatchObject({
    cause: 'drops entries after a snapshot',
    cited: [{ clue: 0 }],
  });
  const sent = lines.find(({ ev }) => ev === 'snapshotSent');
  expect(clues?.find(({ id }) => id === 0)?.time).toBe(sent?.time);
  expect(check(['arrives'], ['lost']).advice?.look).toBe('');
});

test.each([
  [false, 'c had acknowledged entry 3 of term 2, but later its log ends with entry 4 of term 1'],
  [true, 'c had acknowledged entry 3 of term 2, but its log ends with entry 4 of term 1'],
])(
  'a long log of an old term shows both terms and its snapshot, but no cause (restart: %s)',
  (restarts, claim) => {
    const {
      advice,
      clues = [],
      findings,
    } = checkMessages((script, restart) => {
      elect(script);
      script.append(2, 3, 2, [2, 1], [2])();
      sendSnapshot(script, 2, 2, 4);
      if (restarts) restart(3);
      script.askVote(3, 2, 3, [4, 1]);
    }, LOSSY);
    expect(findings[0]?.statement?.claim ?? findings[0]?.message).toBe(claim);
    expect(clues.map(({ text }) => text)).toContain('sends c a snapshot up to entry 4 of term 2');
    expect(advice?.look).toBe('');
  },
);

test.each([
  [false, 'sends a AppendEntriesReply with the higher term 3'],
  [true, 'sends a RequestVote with the higher term 2'],
])('the first higher term ends a leadership, whatever follows (campaign: %s)', (stands, text) => {
  const { advice, clues = [] } = checkMessages((script) => {
    script.append(1, 2, 1, [2, 1], [1], 2);
    if (stands) script.askVote(2, 1, 2, [2, 1]);
    const request = { term: 1, prevLogIndex: 3, prevLogTerm: 1, entries: [], leaderCommit: 2 };
    for (const term of [1, 3, 4]) {
      script.call(1, 3, { type: 'AppendEntries', ...request }, { success: false, term })();
    }
    script.askVote(1, 3, 5, [3, 1])();
    script.append(1, 3, 5, [3, 1], [], 3);
  }, LOSSY);
  expect(advice?.cause).toBe('commit index rises between terms');
  expect(clues.filter(({ to }) => to === 1)).toMatchObject([{ text }]);
});

test('a state does not pass off the answer to a late request as all that a node has acknowledged', () => {
  const { story = [] } = checkMessages((script) => {
    script.append(1, 3, 1, [0, 0], [1])();
    script.askVote(3, 2, 2, [1, 1]);
  });
  expect(story.at(-1)?.states?.[3]).toContain('last acknowledged up to 1 in term 1');
});
