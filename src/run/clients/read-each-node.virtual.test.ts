import { expect, it } from 'vitest';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore, type VirtualStoreOptions } from '../../testing/virtual/virtual-store.ts';

const run = (options: VirtualStoreOptions) => new VirtualStore(options).run({ durationMs: 10_000 });

/** Node 2 fails all reads. */
const failAtNode2 = (definite: boolean): Flaws => ({
  answer: ({ f, replica }, proceed) =>
    f === 'read' && replica.node === 2
      ? Promise.reject(Object.assign(new Error('no'), { definite }))
      : proceed(),
});

it('accepts a node that refuses reads, because replicas of some stores do', async () => {
  const { verdict } = await run({ flaws: failAtNode2(true) });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toBe(
    'every key was read through every node except n2, which refused',
  );
});

it('reads through no single node if the driver chooses the nodes, and says so', async () => {
  const { verdict } = await run({ flaws: failAtNode2(false), offers: ['connectCluster'] });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toContain('the nodes were not compared');
});

it('does not accept a node that fails reads without refusing them', async () => {
  const { verdict } = await run({ flaws: failAtNode2(false) });
  expect(verdict.sentence).toMatch(
    /^inconclusive: .*n2 did not answer reads of (\d+) of \1 keys \(no\)/,
  );
});

it.each([
  ['runs', {}, /\(no\)\. If it refuses reads on purpose, .* definite: true$/],
  ['is down', { waitingReason: 'CrashLoopBackOff', exitCode: 1 }, /\(no\)$/],
])('advises to mark the error only if the node answers: it %s', async (_, facts, reason) => {
  const inspect = async () => [{ name: 'n1' }, { name: 'n2', ...facts }];
  const { verdict } = await run({
    flaws: failAtNode2(false),
    onCluster: (cluster) => Object.assign(cluster, { inspect }),
  });
  expect(verdict.reasons.at(-1)).toMatch(reason);
});

it('sends nothing to a node without clients, and demands nothing from it', async () => {
  const used = new Set<number>();
  const { verdict } = await run({
    keys: { roles: { standbys: { nodes: ['n2'], clients: false } } },
    flaws: { answer: ({ replica }, proceed) => proceed().finally(() => used.add(replica.node)) },
  });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(verdict.convergence.detail).toBe('every key was read through every node with clients');
  expect(used).toEqual(new Set([1, 3]));
});

it.each([
  [
    Infinity,
    /^violation: no service: no operation succeeded for 3\d s during the final reads; .* 'busy'/,
  ],
  [5000, /^inconclusive: .*could not be made the leader/],
])('judges a store that a failed transfer blocks for %d ms', async (blockedMs, sentence) => {
  let untilMs = 0;
  const store = new VirtualStore({
    offers: ['leads', 'lead'],
    flaws: {
      answer: ({ f, replica }, proceed) => {
        if (f !== 'lead')
          return f === 'status' || replica.uptimeMs >= untilMs
            ? proceed()
            : Promise.reject(new Error('busy'));
        untilMs = replica.uptimeMs + blockedMs;
        return true;
      },
    },
  });
  // In containers, nobody knows how soon such a store has to serve.
  const system = { ...(await store.load()), cluster: 'sim' as const };
  const { verdict } = await store.run({ system, durationMs: 10_000 });
  expect(verdict.sentence).toMatch(sentence);
});

it('reads through nodes that block each other when they read a key at the same moment', async () => {
  const readers = new Map<string, number>();
  const { verdict } = await run({
    flaws: {
      answer: async ({ f, key, set: { machine } }, proceed) => {
        const moment = `${f} ${key} ${machine.nowMs()}`;
        readers.set(moment, (readers.get(moment) ?? 0) + 1);
        await machine.sleep(1);
        if (f === 'read' && readers.get(moment) !== 1) await machine.sleep(2000);
        return await proceed();
      },
    },
  });
  expect(verdict.sentence).toMatch(/^valid: /);
});
