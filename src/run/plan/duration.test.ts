import { describe, expect, it } from 'vitest';
import { bundledSystem } from '../../systems/index.ts';
import { planPhases } from './phases.ts';
import { planRun } from './plan.ts';

const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

describe.each(['sim', 'docker'] as const)('a store with slow elections, in %s', (place) => {
  const storeWith = (electionTimeoutMs: number) => ({ ...bundledSystem(place), electionTimeoutMs });

  it('gets runs that are as long as its faults need', () => {
    const system = storeWith(7000);
    const lengthS = (options: object) =>
      planRun({ seed: 1, system, ...options }).config.durationMs / 1000;
    expect([{ faults: [] }, { faults: ['pause'] }, {}].map(lengthS)).toEqual([60, 148, 190]);
    expect(lengthS({ system: storeWith(2000) })).toBe(60);
  });

  // Chains fit themselves into a run while it goes on.
  it.runIf(place === 'sim').each([
    [1000, 10_000],
    [1000, 30_000],
    [7000, 60_000],
    [60_000, 10_000],
  ])(
    'of %i ms gets faults that fit into a run of %i ms, whatever the seed',
    (timeoutMs, durationMs) => {
      for (const seed of SEEDS) {
        const { scenario } = planRun({ seed, durationMs, system: storeWith(timeoutMs) });
        const faults = scenario.steps.filter(({ action }) => action?.type === 'fault');
        expect(faults.length, `seed ${seed}`).toBeGreaterThan(0);
        const endMs = Math.max(
          ...faults.map(
            ({ atMs = 0, action }) => atMs + ((action?.type === 'fault' && action.forMs) || 0),
          ),
        );
        expect(endMs, `seed ${seed}`).toBeLessThanOrEqual(planPhases(durationMs).faultsMs);
      }
    },
  );
});

it('makes a run shorter if the elections of its store were measured to be quick', () => {
  const lengthS = (failoverMs: number) =>
    planRun({ seed: 1, system: { ...bundledSystem('sim'), failoverMs } }).config.durationMs / 1000;
  expect([100, 350, 500, 2000].map(lengthS)).toEqual([30, 30, 40, 60]);
});
