import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Configuration, configurationOf } from '../../store/raft/index.ts';
import type { TraceEvent } from '../../store/server/trace.ts';
import type { BrokenInvariant } from '../finding.ts';
import { tracesFolder } from '../testing/traces-folder.ts';

const traces = tracesFolder();

const NODES = [1, 2, 3, 4, 5];

/** The events of one node in term 1, with their times. */
type Trace = readonly (readonly [time: number, event: TraceEvent])[];

/** Checks the traces of five nodes. A node that is not listed only started. */
function findings(events: Readonly<Record<number, Trace>>): readonly BrokenInvariant[] {
  for (const node of NODES) {
    const lines = [[0, start(THREE)] as const, ...(events[node] ?? [])].map(([time, event]) =>
      // Any higher number will do for a restart.
      JSON.stringify({ time, node, incarnation: 1 + time, term: 1, ...event }),
    );
    writeFileSync(join(traces.path, `${node}.jsonl`), `${lines.join('\n')}\n`);
  }
  return traces.checkAgain({ nodes: NODES }).findings;
}

const THREE = configurationOf([1, 2, 3]);
const start = (configuration: Configuration, lastIndex = 0): TraceEvent => ({
  ev: 'start',
  lastIndex,
  lastTerm: lastIndex === 0 ? 0 : 1,
  votedFor: 1,
  repairedBytes: 0,
  configuration,
});
const vote: Trace[number] = [1, { ev: 'vote', voteTerm: 1, votedFor: 1 }];
const leadWith = (configuration: Configuration): Trace[number] => [
  2,
  { ev: 'role', role: 'leader', lastIndex: 0, lastTerm: 0, configuration },
];
const lead = leadWith(THREE);
const append = (configuration: Configuration): Trace[number] => [
  3,
  { ev: 'append', entries: [[1, 1, 'h', configuration]] },
];
const durable: Trace[number] = [4, { ev: 'durable', index: 1, durableTerm: 1 }];
const commit: Trace[number] = [5, { ev: 'commit', index: 1 }];

/** Nodes 1, 2, 3 elect node 1, which commits an entry. The `holders` have it on disk. */
function committing(configuration: Configuration, ...holders: number[]) {
  const eventsOf = (node: number): Trace => [
    ...(node <= 3 ? [vote] : []),
    ...(node === 1 ? [lead] : []),
    ...(node === 1 || holders.includes(node) ? [append(configuration)] : []),
    ...(holders.includes(node) ? [durable] : []),
    ...(node === 1 ? [commit] : []),
  ];
  return Object.fromEntries([1, 2, 3, 4, 5].map((node) => [node, eventsOf(node)]));
}

const JOINT = { voters: [3, 4, 5], outgoing: [1, 2, 3], learners: [] };
const LEARNERS = { voters: [1, 2, 3], outgoing: [], learners: [4, 5] };

describe('committed on a majority of the configuration in force', () => {
  it.each([
    { name: 'voters', configuration: THREE, holders: [1, 2] },
    { name: 'both halves of a joint configuration', configuration: JOINT, holders: [1, 3, 5] },
    { name: 'voters, without any learner', configuration: LEARNERS, holders: [2, 3] },
    {
      name: 'voters without the one that the entry itself removes',
      configuration: configurationOf([2, 3]),
      holders: [2, 3],
    },
  ])('holds with $name: disks $holders', ({ configuration, holders }) => {
    expect(findings(committing(configuration, ...holders))).toEqual([]);
  });

  it.each([
    { name: 'the old half alone', configuration: JOINT, holders: [1, 2], says: '0 of 3 voters' },
    { name: 'the new half alone', configuration: JOINT, holders: [4, 5], says: '0 of 3 voters' },
    { name: 'learners', configuration: LEARNERS, holders: [1, 4, 5], says: '1 of 3 voters' },
    {
      name: 'a leader that is not a voter',
      configuration: configurationOf([2, 3]),
      holders: [1, 2],
      says: '1 of 2 voters',
    },
  ])('is broken by a majority that is only $name', ({ configuration, holders, says }) => {
    const [finding, ...more] = findings(committing(configuration, ...holders));
    expect(finding?.invariant).toBe('committed on a majority');
    expect(finding?.message).toContain(says);
    expect(more).toEqual([]);
  });
});

describe('election safety in the configuration in force', () => {
  it('needs a majority of votes, all given before the election', () => {
    expect(findings({ 1: [vote, lead], 2: [vote] })).toEqual([]);
    expect(findings({ 1: [vote, lead] })).toMatchObject([
      {
        invariant: 'election safety',
        message: 'n1 was elected in term 1 with only 1 of 3 votes in the traces (voters: 1, 2, 3)',
        events: [{ ev: 'vote', node: 1 }, { ev: 'role' }],
      },
    ]);
    const forAnother: Trace = [[1, { ev: 'vote', voteTerm: 1, votedFor: 3 }]];
    expect(findings({ 1: [vote, lead], 2: forAnother })).toMatchObject([
      { events: [{ ev: 'vote' }, { ev: 'vote', votedFor: 3 }, { ev: 'role' }] },
    ]);
    const late: Trace = [[9, vote[1]]];
    expect(findings({ 1: [vote, lead], 2: late })).toHaveLength(1);
  });

  it('needs a majority in both halves of a joint configuration', () => {
    const candidate: Trace = [[1, append(JOINT)[1]], leadWith(JOINT)];
    expect(findings({ 1: candidate, 2: [vote], 4: [vote], 5: [vote] })).toEqual([]);
    expect(findings({ 1: candidate, 2: [vote], 3: [vote] })).toMatchObject([
      {
        message: 'n1 was elected in term 1 with only 1 of 3 votes in the traces (voters: 3, 4, 5)',
      },
    ]);
    expect(findings({ 1: candidate, 4: [vote], 5: [vote] })).toHaveLength(1);
  });

  it('uses the previous configuration after the entry with the new one was removed', () => {
    const candidate: Trace = [[1, append(JOINT)[1]], [1, { ev: 'truncate', from: 1 }], lead];
    expect(findings({ 1: candidate, 2: [vote] })).toEqual([]);
    expect(findings({ 1: candidate, 4: [vote], 5: [vote] })).toHaveLength(1);
  });
});

describe('a change of the members', () => {
  const changes = (...entries: readonly TraceEvent[]) =>
    findings({ 1: [vote, lead, ...entries.map((entry, i) => [3 + i, entry] as const)], 2: [vote] });
  const change = (index: number, configuration: Configuration): TraceEvent => ({
    ev: 'append',
    entries: [[index, 1, `${index}`, configuration]],
  });

  it.each([
    ['one more voter', configurationOf([1, 2, 3, 4])],
    ['one voter less', configurationOf([1, 2])],
    ['other learners', LEARNERS],
    ['a joint configuration', JOINT],
  ])('may be %s', (_, configuration) => {
    expect(changes(change(1, configuration))).toEqual([]);
  });

  it('needs a joint configuration if two groups of voters could decide alone', () => {
    expect(changes(change(1, configurationOf([1, 2, 4])))).toMatchObject([
      {
        invariant: 'overlapping majorities',
        message:
          'n1 changed the voters from 1, 2, 3 to 1, 2, 4 in one step, so both groups could decide alone',
      },
    ]);
  });

  it('begins after the change before it is committed', () => {
    const end = change(2, { ...JOINT, outgoing: [] });
    expect(changes(change(1, JOINT), end)).toMatchObject([
      {
        invariant: 'one change at a time',
        message: 'n1 changed the members in entry 2, before it had committed the change in entry 1',
      },
    ]);
    const invariants = changes(change(1, JOINT), { ev: 'commit', index: 1 }, end).map(
      (each) => each.invariant,
    );
    expect(invariants).not.toContain('one change at a time');
  });
});

describe('a configuration follows the log', () => {
  it('when a snapshot is installed', () => {
    const snapshot = { ev: 'install', index: 1, lastTerm: 1, keepsSuffix: false } as const;
    const sent = (configuration: Configuration) =>
      findings({
        ...committing(LEARNERS, 1, 2),
        4: [[6, { ...snapshot, configuration }]],
      }).map(({ invariant }) => invariant);
    expect(sent(LEARNERS)).toEqual([]);
    expect(sent(THREE)).toEqual(['configuration follows the log']);
    expect(
      findings({
        ...committing(LEARNERS, 1, 2),
        4: [[6, { ...snapshot, configuration: THREE }]],
      }),
    ).toMatchObject([{ events: [{ ev: 'commit' }, { ev: 'install' }] }]);
  });

  it('when a node restarts', () => {
    const before: Trace = [
      [1, append(JOINT)[1]],
      [1, durable[1]],
    ];
    expect(findings({ 2: [...before, [2, start(JOINT, 1)]] })).toEqual([]);
    expect(findings({ 2: [...before, [2, start(THREE, 1)]] })).toMatchObject([
      { invariant: 'configuration follows the log', events: [{ ev: 'append' }, { ev: 'start' }] },
    ]);
  });
});
