import { describe, expect, it } from 'vitest';
import {
  append,
  apply,
  capture,
  commit,
  durable,
  install,
  restart,
  restore,
  role,
  START,
  snapshot,
  type Trace,
  vote,
} from './testing/traces.ts';
import { tracesFolder } from './testing/traces-folder.ts';

const traces = tracesFolder();
const { check } = traces;

const broken = (...nodes: Trace[]) => check(...nodes).findings.map(({ invariant }) => invariant);

/** A leader or follower of term 1 with three entries. */
const ENTRIES = append([1, 1, 'a'], [2, 1, 'b'], [3, 1, 'c']);
const OF_THREE = (isLeader: boolean, ...then: Trace): Trace => [
  [0, START],
  [1, isLeader ? role('leader') : vote(1, 1)],
  [1, ENTRIES],
  [1, durable(3)],
  [1, commit(3)],
  [1, apply(3, 'h3')],
  ...then,
];
const LEADER_OF_THREE = OF_THREE(true, [1, capture(3, 'h3')], [1, snapshot(3)]);
const FOLLOWER_OF_THREE = OF_THREE(false);
/** A node with an empty log that receives a snapshot of three entries. */
const INSTALLED: Trace = [
  [0, START],
  [1, install(3)],
  [1, restore(3, 'h3')],
  [1, durable(3)],
];

describe("Raft's invariants across snapshots", () => {
  it('hold if a node takes a snapshot, sends it to another, and both restart from it', () => {
    const leader: Trace = [...LEADER_OF_THREE, [1, restart(3, 1)], [1, restore(3, 'h3')]];
    const installed: Trace = [
      ...INSTALLED,
      [1, append([4, 1, 'd'])],
      [1, durable(4)],
      [1, restart(4, 1)],
      [1, restore(3, 'h3')],
      [1, commit(4)],
      [1, apply(4, 'h4')],
      [2, role('leader')],
    ];
    const follower = OF_THREE(false, [2, vote(2, 3)]);
    expect(check(leader, follower, installed).findings).toEqual([]);
  });

  it('hold if a snapshot replaces a different log, and a crash undoes that', () => {
    const other: Trace = [
      [0, START],
      [0, append([1, 0, 'x'], [2, 0, 'y'], [3, 0, 'z'], [4, 0, 'z'])],
      [0, durable(4, 0)],
      [1, install(3)],
      // The power failed before the snapshot was complete: the old log is back, and the leader
      // sends the snapshot again.
      [1, restart(4, 0)],
      [1, install(3)],
      [1, restore(3, 'h3')],
      [1, append([4, 1, 'd'])],
    ];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, other)).toEqual([]);
  });

  it('log matching covers entries that a snapshot left in the log', () => {
    const kept: Trace = [
      [0, START],
      [1, append([1, 1, 'a'], [2, 1, 'b'], [3, 1, 'c'], [4, 1, 'd'])],
      [1, durable(4)],
      [1, install(3, 1, true)],
      [1, append([5, 1, 'e'])],
      [2, append([6, 1, 'e'])],
    ];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, kept)).toEqual([]);
    const other: Trace = [
      [1, vote(1, 1)],
      [1, append([1, 1, 'a'], [2, 1, 'b'], [3, 1, 'c'], [4, 1, 'x'])],
    ];
    expect(broken(LEADER_OF_THREE, kept, other)).toEqual(['log matching']);
  });

  it('logs have no gap and no decreasing term after a snapshot', () => {
    const gap: Trace = [...INSTALLED, [1, append([5, 1, 'e'])]];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, gap)).toEqual(['log matching']);
    const falls: Trace = [
      [0, START],
      [3, install(3, 3)],
      [3, append([4, 1, 'd'])],
    ];
    expect(broken([], [], falls)).toEqual(['terms never decrease']);
  });

  it('a snapshot has the state that other nodes had at the same entry', () => {
    const wrong: Trace = [
      [0, START],
      [1, install(3)],
      [1, restore(3, 'other')],
    ];
    const { findings } = check(LEADER_OF_THREE, FOLLOWER_OF_THREE, wrong);
    expect(findings).toMatchObject([
      { invariant: 'snapshot label equals state', events: [{ ev: 'apply' }, { ev: 'restore' }] },
    ]);
    const taken = OF_THREE(false, [1, capture(3, 'other')]);
    expect(broken(LEADER_OF_THREE, taken)).toEqual(['snapshot label equals state']);
    // Only snapshots report the state at that entry.
    const alone = (hash: string): Trace => [
      [0, START],
      [1, restore(2, hash)],
    ];
    expect(broken(alone('h2'), alone('other'))).toEqual(['snapshot label equals state']);
  });

  it('a snapshot is labelled with the entry that its node had applied', () => {
    const early = OF_THREE(false, [1, capture(2, 'h2')]);
    expect(broken(early)).toEqual(['snapshot label equals state']);
  });

  it('a snapshot has the right term for its last entry', () => {
    const wrong = OF_THREE(false, [1, snapshot(3, 0)]);
    expect(broken(LEADER_OF_THREE, wrong)).toContain('snapshot label equals state');
    expect(broken(OF_THREE(true), wrong)).toEqual(['snapshot label equals state']);
  });

  it('a snapshot never moves a node back, and has no entry that the node has not applied', () => {
    const back = OF_THREE(false, [1, install(2)]);
    expect(broken(back)).toContain('monotonic progress');
    const again = OF_THREE(false, [1, restore(3, 'h3')]);
    expect(broken(again)).toEqual(['monotonic progress']);
    const ahead: Trace = [
      [0, START],
      [1, ENTRIES],
      [1, restore(3, 'h3')],
    ];
    expect(broken(ahead)).toEqual(['monotonic progress']);
    const early: Trace = [
      [0, START],
      [1, ENTRIES],
      [1, commit(3)],
      [1, snapshot(3)],
    ];
    expect(broken(early)).toEqual(['monotonic progress']);
  });

  it('a durable snapshot is never replaced by an earlier one, even after a restart', () => {
    const back = OF_THREE(false, [1, snapshot(3)], [1, snapshot(2)]);
    expect(check(LEADER_OF_THREE, back).findings).toMatchObject([
      {
        invariant: 'monotonic progress',
        message: 'the snapshot of n2 went from 3 to 2',
        events: [
          { ev: 'snapshot', index: 3 },
          { ev: 'snapshot', index: 2 },
        ],
      },
    ]);
    const restarted = OF_THREE(false, [1, snapshot(3)], [1, restart(3, 1)], [1, restore(2, 'h2')]);
    expect(broken(LEADER_OF_THREE, restarted)).toEqual(['monotonic progress']);
    // A second snapshot may arrive before the first is restored.
    const several: Trace = [
      [0, START],
      [1, install(3)],
      [1, install(4)],
      [1, restore(3, 'h3')],
      [1, restore(4, 'h4')],
    ];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, several)).toEqual([]);
    // A crash may undo a snapshot that a leader sent.
    const undone: Trace = [...INSTALLED.slice(0, 2), [1, START], [1, install(2)]];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, undone)).toEqual([]);
  });

  it('a node receives no snapshot from a later term than its own', () => {
    const ahead: Trace = [
      [0, START],
      [1, install(4, 9)],
    ];
    expect(check([], [], ahead).findings).toMatchObject([
      {
        invariant: 'terms never decrease',
        message: 'n3 received a snapshot with an entry of term 9 but is in term 1',
      },
    ]);
    expect(
      broken(
        [],
        [],
        [
          [0, START],
          [9, install(4, 9)],
        ],
      ),
    ).toEqual([]);
  });

  it('a durable snapshot survives a restart, and so does its last entry’s term', () => {
    const lost: Trace = [...INSTALLED, [1, restart(0, 0)]];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, lost)).toEqual(['durable entries survive']);
    const other: Trace = [...INSTALLED, [1, restart(3, 0)]];
    expect(broken(LEADER_OF_THREE, FOLLOWER_OF_THREE, other)).toEqual(['durable entries survive']);
  });

  it('leader completeness counts entries that a snapshot covers, and none after it', () => {
    const later = Array.from({ length: 9 }, () => [1, durable(3)] as const);
    const elected: Trace = [...INSTALLED, ...later, [2, role('leader')]];
    const elects = [2, vote(2, 3)] as const;
    expect(broken(LEADER_OF_THREE, OF_THREE(false, elects), elected)).toEqual([]);
    const more: Trace = [
      [1, append([4, 1, 'd'])],
      [1, durable(4)],
      [1, commit(4)],
    ];
    const leader = OF_THREE(true, ...more);
    const follower = OF_THREE(false, ...more, elects);
    expect(broken(leader, follower, elected)).toEqual(['leader completeness']);
  });

  it('a command is applied at one index only, on all nodes and after restarts', () => {
    const first = (index: number, session: number, seq: number) =>
      ({ ...apply(index, `h${index}`), firstApplications: [[index, session, seq]] }) as const;
    const once = OF_THREE(false, [1, restart(3, 1)], [1, commit(3)], [1, first(3, 1, 7)]);
    expect(broken(once, OF_THREE(false, [1, append([4, 1, 'd'])]))).toEqual([]);
    const twice: Trace = [
      [0, START],
      [1, ENTRIES],
      [1, commit(3)],
      [1, first(2, 1, 7)],
      [1, first(3, 1, 7)],
    ];
    expect(broken(twice)).toEqual(['commands applied once']);
    const elsewhere: Trace = [
      [0, START],
      [1, ENTRIES],
      [1, commit(3)],
      [1, first(2, 1, 7)],
    ];
    expect(check(once, elsewhere).findings[0]?.message).toBe(
      'command 7 of session 1 was applied twice: at index 3 (n1) and at index 2 (n2)',
    );
  });
});
