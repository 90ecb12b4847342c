import { expect, test } from 'vitest';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import { getCondition } from './conditions.ts';

test('the old leader has stepped down when it answers that it does not lead', () => {
  const holds = (role: string | null) => {
    const status = role === null ? null : { node: 3, incarnation: 1, role };
    const n3 = { node: 3, atNs: 0, status, wallOffsetMs: null, offeredByClients: {} };
    return getCondition('the old leader has stepped down').holds(new ClusterSnapshot([n3]), 3);
  };
  expect(['leader', 'follower', null].map(holds)).toEqual([false, true, false]);
});
