import { existsSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { bundledSystem } from '../../systems/index.ts';
import { planRun } from '../plan/plan.ts';
import type { RunOutcome } from '../run.ts';
import { Stop } from '../stop.ts';
import { runInFolder } from '../testing/run-in-folder.ts';
import { shrinkRun } from './shrink-run.ts';

const run = runInFolder();

/** Counts as a store in containers, but its runs take no real time. */
const { makeClusterInMemory: _, ...system } = bundledSystem('sim');
const options = {
  seed: 2,
  system,
  durationMs: 10_000,
  faults: ['partition'] as const,
  settings: { reads: 'stale' },
};
const plan = planRun(options);

/** Stops the search as a run begins. Returns its result, and how many faults each run had. */
async function shrinkUntil({ folder, verdict }: RunOutcome, lastRun: number) {
  const stop = new Stop();
  const faults: number[] = [];
  const simplest = await shrinkRun({
    folder,
    plan,
    verdict,
    target: [],
    startedAt: new Date(0),
    stop,
    watcher: {
      onRun: (number, { scenario }) => {
        faults.push(faultActions(scenario).length);
        if (number === lastRun) stop.set();
      },
      onCluster: () => {},
      onResult: () => {},
    },
  });
  expect(existsSync(join(folder, 'shrinking'))).toBe(false);
  return { simplest, faults };
}

test('real runs begin without faults. After a stop none starts, and the simplest so far stays', async () => {
  const original = await run(options, plan);
  expect(faultActions(plan.scenario)).not.toEqual([]);
  const { simplest, faults } = await shrinkUntil(original, 2);
  expect(faults).toEqual([0, 0]);
  expect(simplest?.shrunk).toMatchObject({
    faults: { left: 0 },
    isMinimal: false,
    repeated: { failed: 1, runs: 1 },
  });
  const files = ['scenario.json', 'shrunk.json', basename(simplest?.folder ?? '')];
  const kept = () => readdirSync(join(original.folder, 'shrunk')).sort();
  expect(kept()).toEqual(files.sort());

  // A search that is stopped before anything has failed leaves the earlier result alone.
  expect(await shrinkUntil(original, 1)).toEqual({ simplest: null, faults: [0] });
  expect(kept()).toEqual(files);
});
