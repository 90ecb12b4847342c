import { expect, test } from 'vitest';
import type { System } from '../contract/system.ts';

import { plainStore } from './testing/plain-store.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();
const LOAD = { seed: 1, nodes: 3, keys: 2, rate: 50, durationMs: 10_000 };

function makeStore(workload: string): System {
  return { ...plainStore({ abilities: ['block'], evidence: [] }), workloads: [workload] };
}

test.each([
  ['set-full', /^valid: no element is lost, made up or duplicated, after \d{3} operations while/],
  [
    'unordered-queue',
    /^valid: no value is lost, made up or dequeued twice, after \d{3} operations/,
  ],
])('a store with compare-and-set keeps the guarantee of %s', async (workload, sentence) => {
  const system = makeStore(workload);
  const { verdict } = await run({ ...LOAD, workload, system, faults: ['partition'] });
  expect(verdict.sentence).toMatch(sentence);
  expect(verdict.convergence.detail).toBe('every key was read through every node');
});
