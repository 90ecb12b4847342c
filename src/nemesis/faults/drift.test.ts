import { expect, test } from 'vitest';
import type { System } from '../../contract/system.ts';
import { planRun } from '../../run/plan/plan.ts';
import { bundledSystem } from '../../systems/index.ts';
import { listClassics } from '../classics/library.ts';
import { listPlannedFaults, type Scenario } from '../scenario/scenario.ts';

const SEEDS = Array.from({ length: 24 }, (_, i) => i + 1);

const withBound = (cluster: 'sim' | 'docker', maxClockDriftPercent?: number): System => ({
  ...bundledSystem(cluster),
  maxClockDriftPercent,
});

/** The rates that these seeds plan, each once, in ascending order. */
function listRates(system: System, scenario?: Scenario | string, seeds = scenario ? [1] : SEEDS) {
  const options = scenario ? { scenario } : { faults: ['skew', 'partition'] as const };
  const rates = seeds
    .flatMap((seed) => listPlannedFaults(planRun({ seed, system, ...options }).scenario))
    .flatMap(({ fault }) => (fault.kind === 'skew' && fault.rate) || []);
  return [...new Set(rates)].sort((a, b) => a - b);
}

test.each([
  [undefined, 0.92, 1.08],
  [2.5, 0.975, 1.025],
  [7, 0.93, 1.07],
])('with the bound %s, draws, chains and classics keep to it', (percent, slow, fast) => {
  expect(listRates(withBound('sim', percent))).toEqual([slow, fast]);
  expect(listRates(withBound('docker', percent))).toEqual([fast]);
  expect(listRates(withBound('docker', percent), 'slow-clock')).toEqual([slow]);
});

test.each([
  [withBound('sim', 80), 0.2],
  [bundledSystem('sim'), 0.5],
])('a wide bound gets many rates up to it (%#)', (system, slowest) => {
  const drifts = listRates(system).map((rate) => Math.abs(rate - 1));
  expect(drifts.length).toBeGreaterThan(10);
  expect(Math.max(...drifts)).toBeGreaterThan(0.9 - slowest);
  expect(Math.max(...drifts)).toBeLessThanOrEqual(1 - slowest + 1e-9);
  expect(listRates(system, 'slow-clock')).toEqual([slowest]);
});

test('a drift that real nodes cannot show leaves only jumps, except in the simulator', () => {
  expect(listRates(withBound('sim', 0.05))).toEqual([0.9995, 1.0005]);
  for (const system of [withBound('docker', 0.05), withBound('sim', 0)]) {
    expect(listRates(system)).toEqual([]);
    expect(() => listRates(system, 'slow-clock')).toThrow("needs a 'maxClockDrift' of at least 1%");
    expect(planRun({ seed: 1, system, scenario: 'clock-set-back' }).config.faults).toContain(
      'skew',
    );
  }
});

test("a user's own scenario or classic keeps its rate", () => {
  const classic = listClassics().find(({ name }) => name === 'slow-clock') as Scenario;
  const system = withBound('sim');
  expect(listRates(system, 'slow-leader-clock')).toEqual([0.3]);
  expect(listRates(system, { ...classic, name: 'mine' })).toEqual([0.5]);
  expect(listRates(system, { ...classic, steps: classic.steps.slice(1) })).toEqual([0.5]);
});
