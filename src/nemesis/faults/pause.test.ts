import { describe, expect, test } from 'vitest';
import { at, crash, runFaults } from '../testing/run-faults.ts';

describe('a pause', () => {
  test('had an effect if the node did not answer while it lasted', async () => {
    const { cluster, only } = await runFaults([
      { ...at(500, 1000), kind: 'pause', target: 'leader' },
    ]);
    expect(cluster.calls).toEqual(['pause 3', 'resume 3']);
    expect(only).toMatchObject({
      what: 'paused n3 (leader)',
      hadEffect: true,
      leaderChanged: true,
    });
  });

  test('had no effect if the node still answered', async () => {
    const { only } = await runFaults([{ ...at(500, 1000), kind: 'pause', target: { node: 2 } }], {
      flaws: { awake: true },
    });
    expect(only).toMatchObject({ hadEffect: false, evidence: 'n2 still answered while paused' });
  });

  test('ends when another fault kills its node, whose next process answers', async () => {
    const { only } = await runFaults([
      { ...at(500, 2000), kind: 'pause', target: { node: 2 } },
      { ...at(1000, 200, 'f2'), ...crash(2) },
    ]);
    expect(only).toMatchObject({ hadEffect: true, evidence: 'n2 stopped answering' });
  });
});
