import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { UsageError } from '../base/errors.ts';
import type { System } from '../contract/system.ts';
import { bundledSystem } from '../systems/index.ts';
import { planRun } from './plan/plan.ts';
import { executeRun } from './run.ts';
import { simulate } from './simulate/simulate.ts';

const results = mkdtempSync(join(tmpdir(), 'test-folder-'));
afterAll(() => rmSync(results, { recursive: true }));

it('a system is refused before it starts if its cluster lacks the method of an ability', async () => {
  const store = bundledSystem('sim');
  const system: System = { ...store, abilities: new Set([...store.abilities, 'restart']) };
  const plan = planRun({ seed: 1, system, faults: ['restart'] });
  const request = { results, command: '', startedAt: new Date(0), stop: { stopped: false } };
  for (const run of [
    () => simulate(plan),
    () => executeRun({ ...plan, ...request, onProgress() {} }),
  ]) {
    const error = await run().catch((thrown) => thrown);
    expect(error).toBeInstanceOf(UsageError);
    expect(error.message).toContain(
      "declares the ability 'restart', but its cluster lacks shutDown()",
    );
  }
  expect(readdirSync(results)).toEqual([]);
});

it('a verdict names the faults that the seed could not draw', async () => {
  const system: System = { ...bundledSystem('sim'), obstacles: { restart: 'it never stops' } };
  const verdict = await simulate(planRun({ seed: 1, system, durationMs: 10_000, rate: 10 }));
  expect(verdict.leftOut).toEqual({ restart: 'it never stops' });
});
