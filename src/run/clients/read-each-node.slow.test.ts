import { expect, it } from 'vitest';
import type { Session, System } from '../../contract/system.ts';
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

it('reads through no single node if the driver chooses the nodes, and says so', async () => {
  const system = { ...withNode2({}), hasOnlyDriver: true };
  const { verdict } = await run({ seed: 1, system, faults: [] });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toContain('the nodes were not compared');
});

it('does not accept a node that fails reads without refusing them', async () => {
  const { verdict } = await run({ seed: 1, system: withNode2({}), faults: [] });
  expect(verdict.sentence).toMatch(
    /^inconclusive: .*n2 did not answer reads of 14 of 14 keys \(no\)/,
  );
});

it.each([
  ['runs', {}, /\(no\)\. If it refuses reads on purpose, .* definite: true$/],
  ['is down', { waitingReason: 'CrashLoopBackOff', exitCode: 1 }, /\(no\)$/],
])('advises to mark the error only if the node answers: it %s', async (_, facts, reason) => {
  const store = withNode2({});
  const inspect = async () => [{ name: 'n1' }, { name: 'n2', ...facts }];
  const makeCluster: System['makeCluster'] = (config) =>
    Object.assign(store.makeCluster(config), { inspect });
  const system = { ...store, makeCluster, canSetTimeouts: true };
  const { verdict } = await run({ seed: 1, system, faults: [], durationMs: 10_000 });
  expect(verdict.reasons.at(-1)).toMatch(reason);
});

it('sends nothing to a node without clients, and demands nothing from it', async () => {
  const used = new Set<number | undefined>();
  const store = plainStore({ abilities: ['block'], evidence: [] }, (cluster) => {
    const open = cluster.session.bind(cluster);
    cluster.session = (i, options) => {
      used.add(options.home).add(options.pinnedTo ?? options.home);
      return open(i, options);
    };
  });
  const system = { ...store, roles: { standbys: { nodes: [2], clients: false } } };
  const { verdict } = await run({ seed: 1, system, nodes: 3, faults: [] });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toBe('every key was read through every node with clients');
  expect(used).toEqual(new Set([1, 3]));
});

it.each([
  [
    Infinity,
    /^violation: no service: no read succeeded for 30 s after the last request .*\(busy\)/,
  ],
  [5000, /^inconclusive: .*could not be made the leader/],
])('judges a store that a failed transfer blocks for %d ms', async (blockedMs, sentence) => {
  const system = plainStore({ abilities: ['transfer'], evidence: ['leader'] }, (cluster) => {
    const { clock } = cluster;
    const open = cluster.session.bind(cluster);
    let untilNs = 0;
    cluster.order = async () => {
      untilNs = clock.nowNs() + blockedMs * 1e6;
      return { ok: true };
    };
    cluster.session = (i, options) => {
      const original = open(i, options);
      return {
        invoke: async (operation) => {
          if (clock.nowNs() >= untilNs) return await original.invoke(operation);
          await clock.sleep(1);
          return { type: 'fail', value: operation.value, error: 'busy' };
        },
      };
    };
  });
  const { verdict } = await run({ seed: 1, system, faults: [], durationMs: 10_000 });
  expect(verdict.sentence).toMatch(sentence);
});

it('reads through nodes that block each other when they read a key at the same moment', async () => {
  const system = plainStore({ abilities: ['block'], evidence: [] }, (cluster) => {
    const { clock } = cluster;
    const open = cluster.session.bind(cluster);
    const readers = new Map<string, number>();
    cluster.session = (i, options) => {
      const original = open(i, options);
      return {
        invoke: async (operation) => {
          if (operation.f !== 'read') return await original.invoke(operation);
          const moment = `${operation.key} ${clock.nowNs()}`;
          readers.set(moment, (readers.get(moment) ?? 0) + 1);
          await clock.sleep(1);
          if (readers.get(moment) === 1) return await original.invoke(operation);
          await clock.sleep(1000);
          return { type: 'fail', value: null, error: 'timeout' };
        },
      };
    };
  });
  const { verdict } = await run({ seed: 1, system, faults: [], durationMs: 10_000 });
  expect(verdict.sentence).toMatch(/^valid: /);
});
