import { describe, expect, it } from 'vitest';
import {
  append,
  apply,
  commit,
  durable,
  FOLLOWER,
  IDLE,
  LEADER,
  restart,
  role,
  START,
  type Trace,
  vote,
} from './testing/traces.ts';
import { tracesFolder } from './testing/traces-folder.ts';

const traces = tracesFolder();
const { check } = traces;

const broken = (...nodes: Trace[]) => check(...nodes).findings.map(({ invariant }) => invariant);

describe("Raft's invariants over traces", () => {
  it('hold for an election, a replication, a truncation and a crash', () => {
    const late: Trace = [
      [0, START],
      [1, append([1, 1, 'x'])],
      [2, { ev: 'truncate', from: 1 }],
      // The truncation never reached the disk, so the old entry is back.
      [2, restart(1, 1)],
    ];
    expect(check(LEADER, FOLLOWER).findings).toEqual([]);
    expect(check(LEADER, FOLLOWER).events).toBe(13);
    expect(broken([], [], late)).toEqual([]);
  });

  it('election safety: at most one leader per term', () => {
    const { findings } = check(LEADER, [[1, role('leader')]]);
    expect(findings[0]).toMatchObject({
      invariant: 'election safety',
      message: 'n1 and n2 were both elected in term 1',
      events: [{ node: 1 }, { node: 2 }],
    });
  });

  it('one vote per term, even across restarts', () => {
    const twice: Trace = [
      [2, vote(2, 1)],
      [2, { ...START, votedFor: 1 }],
      [2, vote(2, 3)],
    ];
    expect(broken(twice)).toEqual(['one vote per term']);
  });

  it('a vote that was sent survives a restart', () => {
    const forgot: Trace = [
      [2, vote(2, 1)],
      [2, START],
    ];
    expect(broken(forgot)).toEqual(['one vote per term']);
    // In a later term the vote no longer matters.
    expect(
      broken([
        [2, vote(2, 1)],
        [3, START],
      ]),
    ).toEqual([]);
  });

  it('a restarted node has a new incarnation', () => {
    const { findings } = check([
      [0, START],
      [0, { ...START, incarnation: 1 }],
    ]);
    expect(findings).toMatchObject([
      {
        invariant: 'new incarnation after a restart',
        message: 'n1 restarted as incarnation 1 after incarnation 1',
      },
    ]);
  });

  it('a vote may be sent after its node has learned of a later term', () => {
    const late: Trace = [
      [3, role('follower')],
      [3, vote(2, 1)],
    ];
    expect(broken(late)).toEqual([]);
  });

  it('a leader commits an entry of its own term before it commits older ones', () => {
    const leads = (...entries: [number, number, string][]): Trace => [
      [1, append([1, 1, 'a'])],
      [2, role('leader')],
      [2, append(...entries)],
      [2, commit(entries.length)],
    ];
    const holds = (trace: Trace) => broken(trace).includes('leader commits own term');
    expect(holds(leads([2, 2, 'b'], [3, 2, 'c']))).toBe(false);
    expect(holds(leads([2, 2, 'b']))).toBe(true);
  });

  it('leader append-only: a leader removes no entry', () => {
    const cuts: Trace = [
      [1, append([1, 1, 'a'])],
      [2, role('leader')],
      [2, { ev: 'truncate', from: 1 }],
    ];
    expect(broken(cuts)).toEqual(['leader append-only']);
  });

  it('log matching: an index and a term identify one command, and logs have no gaps', () => {
    const other: Trace = [[1, append([1, 1, 'b'])]];
    expect(broken(LEADER, FOLLOWER, other)).toEqual(['log matching']);
    expect(broken([[1, append([5, 1, 'b'])]])).toEqual(['log matching']);
  });

  it('terms never decrease, neither on a node nor along a log', () => {
    expect(
      broken([
        [3, START],
        [2, START],
      ]),
    ).toEqual(['terms never decrease']);
    expect(
      broken([
        [3, role('follower')],
        [2, role('follower')],
      ]),
    ).toEqual(['terms never decrease']);
    expect(broken([[3, append([1, 2, 'a'], [2, 1, 'b'])]])).toEqual(['terms never decrease']);
  });

  it('a term may be lost in a crash before it was on disk, but not after', () => {
    const undone: Trace = [
      [2, durable(0, 2)],
      [3, role('follower')],
      [2, START],
    ];
    expect(broken(undone)).toEqual([]);
    const lost: Trace = [
      [3, durable(0, 3)],
      [2, START],
    ];
    expect(broken(lost)).toEqual(['terms never decrease']);
  });

  it('leader completeness: a later leader has all committed entries', () => {
    const empty: Trace = [[2, role('leader')]];
    expect(broken(LEADER, [], empty)).toEqual(['leader completeness']);
  });

  it('committed entries are neither replaced nor removed', () => {
    const other: Trace = [
      [2, append([1, 2, 'b'])],
      [2, commit(1)],
    ];
    expect(broken(LEADER, FOLLOWER, other)).toEqual(['committed entries never change']);
    const cuts: Trace = [...FOLLOWER, [2, { ev: 'truncate', from: 1 }]];
    expect(broken(LEADER, cuts)).toEqual(['committed entries never change']);
  });

  it('an entry is on the disks of a majority before a leader commits it', () => {
    expect(broken(LEADER, IDLE, IDLE)).toEqual(['committed on a majority']);
    const late: Trace = [
      ...Array.from({ length: 9 }, () => [1, durable(0)] as const),
      ...FOLLOWER.slice(1),
    ];
    expect(broken(LEADER, late, IDLE)).toEqual(['committed on a majority']);
  });

  it('entries that a node finds on its disk at a start are durable', () => {
    const cameBack: Trace = [...FOLLOWER.slice(0, 3), [1, restart(1, 1)]];
    const slow: Trace = [LEADER[0] ?? [0, START], ...LEADER];
    expect(broken(slow, cameBack)).toEqual([]);
  });

  it('a trace that was cut off by a kill does not prove that an entry was not on disk', () => {
    expect(broken(LEADER, IDLE, IDLE)).toEqual(['committed on a majority']);
    expect(traces.checkAgain({ isComplete: false }).findings).toEqual([]);
  });

  it('state machine safety: nodes have the same state after the same entries', () => {
    const other: Trace = [...FOLLOWER.slice(0, -1), [1, apply(1, 'h2')]];
    expect(broken(LEADER, other)).toEqual(['state machine safety']);
  });

  it('the commit and applied index always increase, and nothing uncommitted is applied', () => {
    expect(broken(LEADER, [...FOLLOWER, [1, commit(1)]])).toEqual(['monotonic progress']);
    expect(broken(LEADER, [...FOLLOWER, [1, apply(2, 'h')]])).toEqual(['monotonic progress']);
  });

  it('durable entries survive a restart', () => {
    expect(broken(LEADER, [...FOLLOWER, [1, restart(0, 0)]])).toEqual(['durable entries survive']);
    expect(broken(LEADER, [...FOLLOWER, [1, restart(1, 7)]])).toEqual(['durable entries survive']);
  });

  it('a disk has no entry and no term that its node does not have', () => {
    const { findings } = check(LEADER, [...FOLLOWER, [1, durable(99)]]);
    expect(findings).toMatchObject([
      {
        invariant: 'disk not ahead of memory',
        message: 'n2 reported entry 99 as synced, but its log ends at entry 1',
        events: [{ ev: 'append' }, { ev: 'durable', index: 99 }],
      },
    ]);
    expect(broken(LEADER, [...FOLLOWER, [1, durable(1, 7)]])).toEqual(['disk not ahead of memory']);
    expect(broken(LEADER, [...FOLLOWER, [7, durable(1, 7)]])).toEqual([]);
  });

  it('a node never restarts in a term before that of its last entry', () => {
    const ahead: Trace = [
      [5, append([1, 5, 'a'])],
      [5, durable(1, 3)],
      [3, restart(1, 5)],
    ];
    expect(check(ahead).findings[0]).toMatchObject({
      invariant: 'terms never decrease',
      message: 'n1 restarted with an entry of term 5 but is in term 3',
    });
    expect(broken([...ahead.slice(0, 2), [5, restart(1, 5)]])).toEqual([]);
  });

  it('a leader does not become a candidate again in the same term', () => {
    const again: Trace = [...LEADER, [1, role('candidate')]];
    expect(check(again, FOLLOWER).findings).toMatchObject([
      {
        invariant: 'election safety',
        message: 'n1 became a candidate in term 1 after leading it',
        events: [{ role: 'leader' }, { role: 'candidate' }],
      },
    ]);
    // It may step down within the term, and become a candidate in the next.
    expect(broken([...LEADER, [1, role('follower')], [2, role('candidate')]], FOLLOWER)).toEqual(
      [],
    );
    expect(broken([...LEADER, [1, role('follower')], [1, role('candidate')]], FOLLOWER)).toEqual([
      'election safety',
    ]);
  });

  const cut = { ev: 'truncate', from: 1 } as const;
  const late: Trace = [
    ...Array.from({ length: 9 }, () => [1, durable(0)] as const),
    ...FOLLOWER.slice(1),
  ];
  it.each<{ name: string; nodes: Trace[]; events: object[] }>([
    {
      name: 'a lost entry, and the sync that had made it durable',
      nodes: [LEADER, [...FOLLOWER, [1, restart(0, 0)]]],
      events: [{ ev: 'durable' }, { ev: 'start' }],
    },
    {
      name: 'a restart with an unknown log, and the last append before it',
      nodes: [LEADER, [...FOLLOWER, [1, restart(1, 7)]]],
      events: [{ ev: 'append' }, { ev: 'start' }],
    },
    {
      name: 'an entry that a leader removed, and the election of this leader',
      nodes: [
        [
          [1, append([1, 1, 'a'])],
          [2, role('leader')],
          [2, cut],
        ],
      ],
      events: [{ role: 'leader' }, cut],
    },
    {
      name: 'an entry that was removed, and its commit',
      nodes: [LEADER, [...FOLLOWER, [1, cut]]],
      events: [{ ev: 'commit' }, cut],
    },
    {
      name: 'a commit index that did not increase, and the commit before',
      nodes: [LEADER, [...FOLLOWER, [1, commit(1)]]],
      events: [
        { ev: 'commit', time: 4 },
        { ev: 'commit', time: 6 },
      ],
    },
    {
      name: 'an entry that was applied too early, and the last commit',
      nodes: [LEADER, [...FOLLOWER, [1, apply(2, 'h')]]],
      events: [{ ev: 'commit' }, { ev: 'apply', index: 2 }],
    },
    {
      name: 'a commit after the end of the log, and the last append',
      nodes: [LEADER, [...FOLLOWER, [1, commit(2)]]],
      events: [{ ev: 'append' }, { ev: 'commit', index: 2 }],
    },
    {
      name: 'a gap in the log, and the entry before it',
      nodes: [
        [
          [1, append([1, 1, 'a'])],
          [1, append([5, 1, 'b'])],
        ],
      ],
      events: [{ entries: [[1, 1, 'a']] }, { entries: [[5, 1, 'b']] }],
    },
    {
      name: 'a commit without a majority, and the nodes that lacked the entry',
      nodes: [LEADER, IDLE, IDLE],
      events: [{ ev: 'start', node: 2 }, { ev: 'start', node: 3 }, { ev: 'commit' }],
    },
    {
      name: 'a commit without a majority, and a sync that came too late',
      nodes: [LEADER, late, IDLE],
      events: [
        { ev: 'durable', index: 1, node: 2 },
        { ev: 'start', node: 3 },
        { ev: 'commit', node: 1 },
      ],
    },
  ])('a finding has the events on both sides: $name', ({ nodes, events }) => {
    const { findings } = check(...nodes);
    expect(findings).toHaveLength(1);
    expect(findings[0]?.events).toMatchObject(events);
    expect(findings[0]?.events).toHaveLength(events.length);
  });

  it.each([
    ['assertion', 'failed assertion'],
    ['fatal', 'internal error'],
    ['corrupted', 'corrupted log'],
  ] as const)('a node that stops by itself is a finding: %s', (ev, invariant) => {
    const { findings } = check([[1, { ev, message: 'two leaders in one term' }]]);
    const message = 'n1 stopped: two leaders in one term';
    expect(findings).toMatchObject([{ invariant, message }]);
  });

  it('tell whether a node refused to start, or stopped later', () => {
    const line = { ev: 'corrupted', message: 'a gap' } as const;
    expect(check([[1, { ...line, incarnation: 0 }]]).findings[0]?.isAtStart).toBe(true);
    expect(check([[1, line]]).findings[0]?.isAtStart).toBeUndefined();
  });

  it('are listed earliest first, across nodes', () => {
    const late: Trace = [...Array(5).fill([1, durable(0)]), [1, { ev: 'fatal', message: 'late' }]];
    expect(broken(late, [[1, { ev: 'corrupted', message: 'early' }]])).toEqual([
      'corrupted log',
      'internal error',
    ]);
  });

  it('are listed at most five times for each invariant', () => {
    const many: Trace = Array.from({ length: 100 }, (_, i) => [100 - i, durable(0)] as const);
    expect(broken(many)).toHaveLength(5);
  });
});
