import { expect, test } from 'vitest';
import { at, crash, runFaults } from '../testing/run-faults.ts';

const rolling = { ...at(500, 100), kind: 'restart', target: 'all' } as const;

test('a restart of all nodes takes one after the other, and names those that were killed', async () => {
  const { cluster, only } = await runFaults([rolling]);
  expect(cluster.calls).toEqual([1, 2, 3, 4, 5].flatMap((n) => [`shut down ${n}`, `restart ${n}`]));
  expect(only).toMatchObject({ what: 'restarted all nodes in turn', hadEffect: true });
  expect(only.evidence).toMatch(/started again; the grace period ran out for n5$/);
});

test('it does not go on after a node that does not come back', async () => {
  const { cluster, only } = await runFaults([rolling], { flaws: { dead: true } });
  expect(cluster.calls).toEqual(['shut down 1', 'restart 1']);
  expect(only).toMatchObject({
    hadEffect: true,
    evidence: expect.stringContaining('left out n2'),
  });
});

test('it does not start a node that another fault keeps down', async () => {
  const { cluster, records } = await runFaults([
    { ...at(100, 2000), ...crash(2) },
    { ...at(500, 100, 'f2'), kind: 'restart', target: { node: 2 } },
  ]);
  expect(cluster.calls).toEqual(['crash 2', 'restart 2']);
  expect(records[1]).toMatchObject({ hadEffect: false, evidence: 'another fault had stopped n2' });
});
