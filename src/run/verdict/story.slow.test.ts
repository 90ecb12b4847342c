import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import { planRun } from '../plan/plan.ts';
import { NodePoller } from '../polling/node-poller.ts';
import type { LeaderRecord } from '../records/results.ts';
import { simulate } from '../simulate/simulate.ts';
import { usualRun } from '../testing/usual-run.ts';
import { acknowledgedAlone, leadersBefore, withAnswers } from './story.ts';

const OPTIONS = usualRun({
  seed: 1,
  durationMs: 10_000,
  nodes: 3,
  concurrency: 2,
  rate: 20,
  keys: 1,
});

test('a forgotten vote is told from the first election on (seed 1)', async () => {
  const rules = { raft: { persistentState: (state: object) => ({ ...state, votedFor: null }) } };
  const system = flawedStore({ rules: rules as never });
  const { story = [], advice } = await simulate(planRun({ ...OPTIONS, faults: ['crash'], system }));
  const texts = story.map(({ node, text }) => `n${node} ${text}`);
  const wrong = story.filter(({ isWrong, isPremise }) => isWrong || isPremise);
  expect(texts.join('\n')).toMatch(/n(\d) stands for election in term 1\n(.*\n)*n\1 leads term 1/);
  expect(wrong.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^votes for (itself|n\d) in term \d+$/),
    expect.stringMatching(
      /^restarts in term \d+, with no vote, with a log up to entry \d+ of term/,
    ),
  ]);
  expect(story.at(-1)).toBe(wrong.at(-1));
  expect(wrong.map(({ isWrong }) => isWrong)).toEqual([undefined, true]);
  expect(advice?.rule).toContain('at most one candidate in a term (§5.2)');
});

test('a stale answer is the end of its story (seed 1)', async () => {
  const settings = { reads: 'stale' };
  const { story = [], check } = await simulate(
    planRun({ ...OPTIONS, rate: 400, concurrency: 10, settings }),
  );
  const [first] = check?.counterexamples ?? [];
  expect(story.at(-1)).toMatchObject({ isWrong: true, atNs: first?.atNs });
  expect(story.at(-1)?.text).toMatch(/^answers process \d+: read /);
});

test('a valid run, and clients without nodes, have no story', async () => {
  expect((await simulate(planRun({ ...OPTIONS, faults: [] }))).story).toBeUndefined();
  expect(withAnswers([], [])).toEqual([]);
});

test('a write that was called and acknowledged on the smaller side of a partition is where it began', () => {
  const partition = {
    withoutMajority: [1],
    startNs: 10,
    inForceNs: 10,
    healingNs: 50,
    endNs: 50,
  } as unknown as FaultRecord;
  const write = (calledNs: number, answeredNs: number, node: number): HistoryEvent[] => {
    const about = { index: 0, process: calledNs, f: 'write', value: calledNs };
    return [
      { ...about, type: 'invoke', time: calledNs },
      { ...about, type: 'ok', time: answeredNs, node },
    ];
  };
  const early = write(5, 12, 1);
  const other = write(20, 21, 2);
  const alone = write(22, 23, 1);
  const late = write(24, 60, 1);
  const find = (history: HistoryEvent[], untilNs?: number) =>
    acknowledgedAlone(history, [partition], ['read'], untilNs);
  expect(find([...early, ...other, ...alone, ...late], 99)).toEqual(alone[1]);
  expect(find([...early, ...other, ...late], 99)).toBeNull();
  expect(find(alone)).toBeNull();
  const both = [...alone, ...write(26, 27, 1)].map((event, index) => ({ ...event, index }));
  expect(find(both, 99)).toBe(both[1]);
  expect(acknowledgedAlone(both, [partition], ['read'], 99, both.slice(3))).toBe(both[3]);
  const read = { ...write(30, 31, 2)[1], f: 'read', index: 1 } as HistoryEvent;
  const [first, last] = withAnswers([], [read], alone[1]);
  expect(first).toMatchObject({
    text: 'answers process 22: write 22, although it is cut off from a majority',
    isWrong: true,
  });
  expect(last).toMatchObject({ text: 'answers process 30: read 30', isWrong: true });
});

test('a story tells messages, disks, and the state of all nodes (seed 1)', async () => {
  const settings = { reads: 'stale' };
  const plan = planRun({ ...OPTIONS, rate: 400, concurrency: 10, settings, faults: [] });
  const { story = [] } = await simulate(plan);
  const told = (text: RegExp) => story.findLast((line) => text.test(line.text));
  expect(told(/^votes for n/)?.message).toMatch(
    /^From n\d in term \d: RequestVote with lastLogIndex 0/,
  );
  expect(told(/^reports entries up to \d+ as synced$/)).toBeDefined();
  const { node = 0, from = 0, text = '', message, states = {} } = told(/has acknowledged/) ?? {};
  const [committed, , acknowledged] = text.match(/\d+/g) ?? [];
  expect(message).toMatch(
    new RegExp(`^From n${from} in .*: it has entries up to ${acknowledged}$`),
  );
  expect(states[node]?.join('; ')).toMatch(new RegExp(`^leader in .*; committed ${committed},`));
  const onDisk = /reported as synced: term \d+, log up to (\d+)/.exec(
    states[from]?.join() ?? '',
  )?.[1];
  expect(Number(onDisk)).toBeGreaterThanOrEqual(Number(acknowledged));
});

test('without traces, the story has the leaders that were seen before the violation', () => {
  const leaders = [1, 1, null, 2, 3].map((node, atNs) => ({ node, atNs, term: null }));
  const told = leadersBefore(leaders, 3).map(({ node, atNs, leads }) => [node, atNs, leads]);
  expect(told).toEqual([
    [1, 0, true],
    [1, 2, false],
    [2, 3, true],
  ]);
  expect(leadersBefore(leaders)).toEqual([]);
});

test.each([
  [{ role: 'follower' }, 'reports that it is no longer the leader'],
  [{ role: 'leader', term: 1 }, 'still claims to be the leader'],
  [{ role: 'unknown' }, 'is unreachable, and may still believe that it is the leader'],
  [null, 'is unreachable, and may still believe that it is the leader'],
])('a former leader with the status %j %s', async (status, text) => {
  const leads = (term: number) => ({ role: 'leader', term });
  const looks = [
    [leads(1), null],
    [status, leads(2)],
  ];
  let nowNs = 0;
  const stop = { stopped: false };
  const cluster = {
    clock: { nowNs: () => (nowNs += 1e9) },
    observe: async () => {
      const statuses = looks.shift() ?? [];
      stop.stopped = looks.length === 0;
      return statuses.map((reported, at) => ({
        node: at + 1,
        status: reported,
        wallOffsetMs: null,
      }));
    },
  };
  const leaders: LeaderRecord[] = [];
  const watch = new NodePoller(
    cluster as never,
    0,
    (observation) => observation.type === 'leader' && leaders.push(observation),
  );
  await watch.run(stop as never, () => {});
  expect(leadersBefore(leaders, nowNs).map((line) => `n${line.node} ${line.text}`)).toEqual([
    'n1 claims to be the leader',
    `n1 ${text}`,
    'n2 claims to be the leader',
  ]);
});
