import { expect, test } from 'vitest';
import type { Endpoint } from '../network.ts';
import { Hindrances } from './hindrances.ts';

const NODES = [1, 2, 3];
const link = (from: Endpoint, to: Endpoint) => ({ from, to, carries: 'both' }) as const;

test.each<[string, (all: Hindrances) => void, boolean, boolean]>([
  ['a cut between others', (all) => all.cut([link(2, 3)], 'block'), false, false],
  ['a cut to a client', (all) => all.cut([link('c1', 1)], 'block'), false, false],
  ['a cut to one peer', (all) => all.cut([link(2, 1)], 'block'), true, false],
  ['a cut to both', (all) => all.cut([link(2, 1), link(1, 3)], 'hold'), true, true],
  ['a cut to other services', (all) => all.cut([link(1, 0)], 'block'), true, true],
  ['a paused peer', (all) => all.begin(2, 'paused'), true, false],
  ['its own pause', (all) => all.begin(1, 'paused'), true, true],
  ['its own stalled disk', (all) => all.begin(1, 'stalled disk'), false, false],
  ['its own crash', (all) => all.begin(1, 'down'), false, false],
])('%s may keep node 1 from a peer, or from a majority', (_, inject, fromPeer, fromMajority) => {
  const all = new Hindrances({ nowNs: () => 0 }, NODES);
  inject(all);
  const life = { startNs: 0, exitNs: 1, heardNs: 1 };
  expect(all.find(1, life).isKeptFromPeers).toBe(fromPeer);
  const findWith = (servesWithMajority?: boolean) =>
    all.find(1, life, { voters: NODES, servesWithMajority });
  expect(findWith(true)).toMatchObject({ isKeptFromPeers: fromMajority, mayNeedEachPeer: false });
  expect(findWith(false)).toMatchObject({ isKeptFromPeers: fromPeer, mayNeedEachPeer: false });
  expect(findWith()).toMatchObject({
    isKeptFromPeers: fromMajority,
    mayNeedEachPeer: fromPeer && !fromMajority,
  });
});

test('a fault that has ended excuses only its own process, and only for a moment', () => {
  const all = new Hindrances({ nowNs: () => 5e9 }, NODES);
  all.begin(1, 'stalled disk');
  all.end(1, 'stalled disk');
  const isKept = (startNs: number, exitNs: number) =>
    all.find(1, { startNs, exitNs, heardNs: 20e9 }).isKeptFromDisk;
  expect([isKept(0, 6e9), isKept(0, 8e9), isKept(5.5e9, 6e9)]).toEqual([true, false, false]);
});
