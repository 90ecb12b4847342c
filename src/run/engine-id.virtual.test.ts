import { expect, it } from 'vitest';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { readEngineId, readRunFile } from './records/folder.ts';

it('two runs with one store, seed and second get different containers', async () => {
  const runOnce = async () => {
    const store = new VirtualStore();
    const system = await store.load();
    let given = '';
    const makeCluster: typeof system.makeCluster = (config) => {
      given = config.runId;
      return system.makeCluster(config);
    };
    const { folder, run } = await store.run({
      system: { ...system, makeCluster },
      durationMs: 10_000,
    });
    // That is how a later command finds them, if the run is killed.
    expect(readEngineId(readRunFile(folder))).toBe(given);
    return { runId: run.runId, given };
  };
  const [first, second] = [await runOnce(), await runOnce()];
  expect(second.runId).toBe(first.runId);
  expect(second.given).not.toBe(first.given);
});
