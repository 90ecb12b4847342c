import { expect, test } from 'vitest';
import { at, runFaults } from '../testing/run-faults.ts';

test('an ambush lasts for its time, and had an effect if a node was hit', async () => {
  const { cluster, only } = await runFaults([{ ...at(500, 1000), kind: 'ambush', target: 'all' }], {
    flaws: { ambushed: [1] },
  });
  expect(cluster.calls).toEqual(['ambush 1,2,3,4,5', 'end ambush']);
  expect(only).toMatchObject({
    what: 'waited for rare moments to crash all nodes',
    hadEffect: true,
    evidence: 'n1 went down and started again',
  });
});

test('an ambush continues when another one begins or ends, and each has its own nodes', async () => {
  const { cluster, records } = await runFaults(
    [
      { ...at(500, 2000, 'f1'), kind: 'ambush', target: { nodes: [1, 2] } },
      { ...at(1000, 500, 'f2'), kind: 'ambush', target: { node: 3 } },
    ],
    { flaws: { ambushed: [1] } },
  );
  expect(cluster.calls).toEqual([
    ...['ambush 1,2', 'end ambush'],
    ...['ambush 1,2,3', 'end ambush'],
    ...['ambush 1,2', 'end ambush'],
  ]);
  expect(records.map(({ evidence }) => evidence)).toEqual([
    'n1 went down and started again',
    'no node was hit',
  ]);
});
