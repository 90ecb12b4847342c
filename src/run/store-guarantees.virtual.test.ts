import { expect, test } from 'vitest';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';

const LOAD = { keys: 2, rate: 50, durationMs: 10_000 };

test.each([
  ['set-full', /^valid: no element is lost, made up or duplicated, after \d{3} operations while/],
  [
    'unordered-queue',
    /^valid: no value is lost, made up or dequeued twice, after \d{3} operations/,
  ],
])('a store with compare-and-set keeps the guarantee of %s', async (workload, sentence) => {
  const store = new VirtualStore({ keys: { electionTimeout: '300ms' }, offers: ['cas'] });
  const { verdict } = await store.run({ ...LOAD, workload, faults: ['partition'] });
  expect(verdict.sentence).toMatch(sentence);
  expect(verdict.convergence.detail).toBe('every key was read through every node');
});
