import { describe, expect, test } from 'vitest';
import type { NodeStatus } from '../contract/system.ts';
import type { Fault } from './faults/list.ts';
import { runFaults } from './testing/run-faults.ts';

/** Injects one fault into nodes that report only some fields. n3 leads. */
async function run(fault: Fault, fields: readonly (keyof NodeStatus)[]) {
  const reports = ({ node, incarnation, ...rest }: NodeStatus): NodeStatus => {
    const shown = Object.entries(rest).filter(([field]) => fields.some((each) => each === field));
    return { node, incarnation, ...Object.fromEntries(shown) };
  };
  return (await runFaults([fault], { flaws: { reports } })).only;
}

const TIME = { id: 'f1', atMs: 500, forMs: 1500 };
const LEADER = ['role', 'term'] as const;

describe('in a store whose nodes report little', () => {
  test('the effect of a partition is unknown if no node counts messages', async () => {
    const isolation = { kind: 'partition', target: { node: 2 } } as const;
    expect(await run({ ...TIME, ...isolation }, [])).toMatchObject({
      hadEffect: null,
      evidence: 'not measured: no node counted messages on the cut links',
      leaderChanged: null,
    });
  });

  test('a crash is measured, but whether the leader changed is unknown', async () => {
    const record = await run({ ...TIME, kind: 'crash', target: { node: 3 } }, []);
    expect(record).toMatchObject({ hadEffect: true, leaderChanged: null });
  });

  test('a fault of the leader requires a new leader, even if nodes do not report who votes', async () => {
    const record = await run({ ...TIME, kind: 'crash', target: 'leader' }, LEADER);
    expect(record).toMatchObject({ nodes: [3], leaderChangeRequired: true, leaderChanged: true });
    expect(record?.hadEffect).toBe(true);
  });

  test('a transfer counts if the chosen node leads next', async () => {
    const record = await run({ ...TIME, kind: 'transfer', order: [5, 1, 2, 3, 4] }, LEADER);
    expect(record).toMatchObject({
      hadEffect: true,
      evidence: expect.stringMatching(/^n5 became/),
    });
  });

  test('a skew had no effect if nodes do not report their clocks', async () => {
    const record = await run({ ...TIME, kind: 'skew', target: { node: 2 }, rate: 1.5 }, LEADER);
    expect(record).toMatchObject({
      hadEffect: false,
      evidence: expect.stringMatching(/not measured/),
    });
  });
});
