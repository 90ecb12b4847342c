import { expect, it } from 'vitest';
import { runInFolder } from '../testing/run-in-folder.ts';

const FAULTS = ['slow-disk', 'stalled-disk', 'full-disk', 'disk-error'] as const;

const run = runInFolder();

it('is valid with slow, stalled, full and failing disks, although nodes stop (seed 1)', async () => {
  const { verdict } = await run({ seed: 1, durationMs: 20_000, faults: FAULTS });
  expect(verdict.sentence).toMatch(/^valid: /);
  for (const kind of FAULTS) expect(verdict.effects[kind]?.effective, kind).toBeGreaterThan(0);
  expect(verdict.invariants?.diskFailures.length).toBeGreaterThan(0);
});
