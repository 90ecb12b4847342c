import { describe, expect, test } from 'vitest';
import type { Members } from '../../contract/system.ts';
import { FlawedCluster, type Flaws } from '../testing/flawed-cluster.ts';
import { MemberOperator, maxRemoved, nextChange, restoreMembers } from './member-operator.ts';
import { Operator } from './operator.ts';

const STOP = { stopped: false };
const NO_DEADLINE = { endNs: Number.POSITIVE_INFINITY, stop: STOP };

/** For five nodes that n3 leads. */
async function makeRoster(flaws: Flaws = {}) {
  const cluster = await new FlawedCluster(5, flaws).startWith(3);
  const roster = new MemberOperator(cluster, new Operator(cluster, NO_DEADLINE));
  const orders = () => cluster.calls.filter((call) => call.startsWith('order'));
  const voters = async () => {
    const n3 = (await cluster.observe()).find(({ node }) => node === 3);
    return [...(n3?.status?.configuration.voters ?? [])].sort();
  };
  return { cluster, roster, orders, voters };
}

describe('nextChange', () => {
  test.each([
    ['nothing if the right nodes vote', [1, 2, 3], [], [1, 2, 3], null],
    ['the new node as a learner first', [1, 2], [], [1, 2, 3], { type: 'addLearner', node: 3 }],
    ['then its promotion', [1, 2], [3], [1, 2, 3], { type: 'promote', node: 3 }],
    ['a removal', [1, 2, 3], [], [1, 2], { type: 'remove', node: 3 }],
    ['a replacement', [1, 2, 3], [4], [1, 2, 4], { type: 'replace', node: 3, by: 4 }],
    [
      'several changes at once',
      [1, 2, 3, 4],
      [5],
      [1, 2, 5],
      { type: 'setVoters', voters: [1, 2, 5] },
    ],
    ['the removal of a leftover learner', [1, 2], [3], [1, 2], { type: 'remove', node: 3 }],
  ] as const)('gives %s', (_what, voters, learners, wanted, order) => {
    expect(nextChange({ voters, learners }, wanted)).toEqual(order);
  });
});

describe('a roster', () => {
  test('keeps a majority of all nodes', () => {
    expect([1, 2, 3, 4, 5, 6, 7].map(maxRemoved)).toEqual([0, 0, 1, 1, 2, 2, 3]);
  });

  test('removes two nodes in one change, and adds them back as learners first', async () => {
    const { roster, orders, voters } = await makeRoster();
    const out = await roster.remove('f1', [1, 2], 1000);
    expect([out.shownBy, await voters()]).toEqual([
      expect.stringMatching(/^log entry \d+$/),
      [3, 4, 5],
    ]);
    const back = await roster.addBack('f1', [1, 2]);
    expect([back.shownBy, await voters()]).toEqual([
      expect.stringMatching(/^log entry \d+$/),
      [1, 2, 3, 4, 5],
    ]);
    expect(orders().map((call) => call.split('"')[3])).toEqual([
      'setVoters',
      'addLearner',
      'addLearner',
      'setVoters',
    ]);
  });

  test('replaces a node that leaves with one that comes back at the same time', async () => {
    const { roster, orders, voters } = await makeRoster();
    await roster.remove('f1', [1], 1000);
    await Promise.all([roster.addBack('f1', [1]), roster.remove('f2', [2], 1000)]);
    expect(await voters()).toEqual([1, 3, 4, 5]);
    expect(orders().at(-1)).toBe('order 3 {"type":"replace","node":2,"by":1}');
  });

  test('removes no more nodes while too many are out, and reports that', async () => {
    const { roster, voters } = await makeRoster();
    await roster.remove('f1', [1, 2], 1000);
    const third = await roster.remove('f2', [4], 1000);
    expect([third.isDone, await voters()]).toEqual([false, [3, 4, 5]]);
    const waiting = roster.remove('f3', [4], 2000);
    await Promise.all([waiting, roster.addBack('f1', [1, 2])]);
    expect([(await waiting).isDone, await voters()]).toEqual([true, [1, 2, 3, 5]]);
  });

  test('also gives orders to an old leader that nobody follows', async () => {
    const { roster, orders } = await makeRoster({
      orders: 'forgotten',
      reports: (status) =>
        status.node === 4 ? { ...status, role: 'leader', term: status.term + 1 } : status,
    });
    await roster.remove('f1', [1], 150);
    expect(orders().map((call) => call.slice(0, 7))).toEqual(
      ['order 4', 'order 3'].flatMap((c) => [c]).concat(['order 4', 'order 3']),
    );
  });

  test.each([
    ['refused', /^no request accepted, \d+ refused: not caught up$/],
    ['unanswered', /^no request accepted, \d+ unanswered$/],
    ['forgotten', /^\d+ requests accepted$/],
  ] as const)('reports orders that are %s', async (orders, says) => {
    const { roster } = await makeRoster({ orders });
    const out = await roster.remove('f1', [1], 1000);
    expect(out.isDone).toBe(false);
    expect(`${out}`).toMatch(says);
  });

  test('reports if another fault’s orders reached the same goal', async () => {
    const { roster } = await makeRoster();
    const first = await roster.remove('f1', [1], 1000);
    const second = await roster.remove('f2', [1], 1000);
    expect([`${first}`, `${second}`]).toEqual(['1 request accepted', 'by another request']);
  });

  test('does not count a change as done while it is uncommitted or joint', async () => {
    const without = { voters: [2, 3, 4, 5], learners: [], index: 9 };
    let configuration: Members = { ...without, outgoing: [], isCommitted: false };
    const { roster } = await makeRoster({
      orders: 'forgotten',
      reports: (status) => ({ ...status, configuration }),
    });
    expect((await roster.remove('f1', [1], 300)).isDone).toBe(false);
    configuration = { ...without, outgoing: [1, 2], isCommitted: true };
    expect((await roster.remove('f1', [1], 300)).isDone).toBe(false);
    configuration = { ...without, outgoing: [], isCommitted: true };
    expect((await roster.remove('f1', [1], 300)).shownBy).toBe('log entry 9');
  });

  test('restores all nodes of a cluster when the faults are over', async () => {
    const { cluster, roster, voters } = await makeRoster();
    await roster.remove('f1', [1, 2], 1000);
    const restored = await restoreMembers(cluster, 5000, STOP);
    expect([restored.isDone, await voters()]).toEqual([true, [1, 2, 3, 4, 5]]);
  });
});
