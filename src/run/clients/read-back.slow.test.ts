import { expect, test } from 'vitest';
import type { Completion } from '../../../workloads/index.ts';
import { plainStore } from '../testing/plain-store.ts';
import { runInFolder } from '../testing/run-in-folder.ts';

const run = runInFolder();

/** For two seconds after its restart, a node gives this answer for keys that no longer get writes. */
async function runWithLoss(answer: Partial<Completion>) {
  let spoiled = 0;
  let open = 0;
  const system = plainStore({ abilities: ['crash'], evidence: [] }, (cluster) => {
    const { clock } = cluster;
    const [restart, openSession] = [cluster.restart.bind(cluster), cluster.session.bind(cluster)];
    const restartedNs = new Map<unknown, number>();
    let newest = 0;
    cluster.restart = (node) => {
      // Later, the final reads would see it.
      if (clock.nowNs() < 22e9) restartedNs.set(node, clock.nowNs());
      return restart(node);
    };
    cluster.session = (i, options) => {
      const session = openSession(i, options);
      let hasReadOld = false;
      return {
        invoke: async (operation) => {
          const number = Number(operation.key?.slice(1));
          newest = Math.max(newest, number);
          const isOld = number < newest - 1;
          if (isOld && !hasReadOld && options.pinnedTo !== undefined)
            [hasReadOld, open] = [true, open + 1];
          const outcome = await session.invoke(operation);
          const isBroken = clock.nowNs() - (restartedNs.get(outcome.node) ?? -Infinity) < 2e9;
          if (!isOld || !isBroken || outcome.type !== 'ok') return outcome;
          spoiled += 1;
          return { ...outcome, ...answer };
        },
        disconnect: () => {
          open -= Number(hasReadOld);
        },
      };
    };
  });
  const load = { workload: 'register', nodes: 3, keys: 1, rate: 200, durationMs: 30_000 };
  const { verdict } = await run({ seed: 1, system, faults: ['crash'], ...load });
  return { verdict, spoiled, open };
}

test('a loss that a node repairs soon after its restart is seen', async () => {
  const { verdict } = await runWithLoss({ value: null });
  expect(verdict.findings?.[0]?.kind).toBe('counterexample');
  expect(verdict.convergence.reached).toBe(true);
});

test('a node may refuse these reads, and their connections are closed', async () => {
  const { verdict, spoiled, open } = await runWithLoss({
    type: 'fail',
    value: null,
    error: 'loading',
    isRefused: true,
  });
  expect(spoiled).toBeGreaterThan(0);
  expect([verdict.verdict, open]).toEqual(['valid', 0]);
});
