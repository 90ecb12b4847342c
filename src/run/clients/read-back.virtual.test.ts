import { expect, test } from 'vitest';
import type { Caller } from '../../testing/virtual/client.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

/**
 * For two seconds after its restart, a node gives this answer for keys that no longer get writes.
 */
async function runWithLoss(answer: () => null) {
  const callers = new Set<Caller>();
  let [newest, open] = [0, 0];
  const store = new VirtualStore({
    flaws: {
      answer: ({ f, key, replica, caller }, proceed) => {
        const number = Number(/^k(\d+)$/.exec(key)?.[1] ?? 0);
        newest = Math.max(newest, number);
        open = [...callers].filter(({ isOpen }) => isOpen).length;
        const isBroken = replica.starts > 1 && replica.uptimeMs < 2000;
        if (f !== 'read' || number >= newest - 1 || !isBroken) return proceed();
        callers.add(caller);
        return answer();
      },
    },
  });
  const steps = [{ at: '8s', crash: 'n2', for: '1s' }];
  const { verdict } = await store.run({ steps, keys: 1, rate: 200 });
  return { verdict, spoiled: callers.size, open };
}

test('a loss that a node repairs soon after its restart is seen', async () => {
  const { verdict } = await runWithLoss(() => null);
  expect(verdict.findings?.[0]?.kind).toBe('counterexample');
  expect(verdict.convergence.reached).toBe(true);
});

test('a node may refuse these reads, and their connections are closed', async () => {
  const { verdict, spoiled, open } = await runWithLoss(() => refuse('loading'));
  expect(spoiled).toBeGreaterThan(0);
  expect([verdict.verdict, open]).toEqual(['valid', 0]);
});
