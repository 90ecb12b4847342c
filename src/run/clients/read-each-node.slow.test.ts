import { expect, it } from 'vitest';
import type { Session } from '../../contract/system.ts';
import { plainStore } from '../testing/plain-store.ts';
import { runInFolder } from '../testing/run-in-folder.ts';

const run = runInFolder();

/** A store whose node 2 fails all reads from clients that use only this node. */
function withNode2(answer: { readonly isRefused?: boolean }) {
  return plainStore({ abilities: ['block'], evidence: [] }, (cluster) => {
    const open = cluster.session.bind(cluster);
    const session: typeof open = (i, options): Session => {
      const original = open(i, options);
      if (options.pinnedTo !== 2) return original;
      return {
        invoke: async (operation) => {
          if (operation.f !== 'read') return await original.invoke(operation);
          await cluster.clock.sleep(1);
          return { type: 'fail', value: null, error: 'no', ...answer };
        },
      };
    };
    Object.assign(cluster, { session });
  });
}

it('accepts a node that refuses reads, because replicas of some stores do', async () => {
  const { verdict } = await run({ seed: 1, system: withNode2({ isRefused: true }), faults: [] });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toBe(
    'every key was read through every node except n2, which refused',
  );
});

it('does not accept a node that fails reads without refusing them', async () => {
  const { verdict } = await run({ seed: 1, system: withNode2({}), faults: [] });
  expect(verdict.sentence).toMatch(
    /^inconclusive: .*n2 did not answer reads of 3 of 3 keys \(no\)/,
  );
});
