import { expect, test } from 'vitest';
import type { System } from '../../contract/system.ts';
import { timedScenario } from '../../nemesis/scenario/scenario.ts';
import { raftKv } from '../../systems/raft-kv/raft-kv.ts';
import { planRun } from './plan.ts';

const system: System = {
  ...raftKv('docker'),
  electionTimeoutMs: 10_000,
  operationTimeoutMs: 10_000,
  speed: 5,
};
const written = timedScenario('pause', [
  { id: 'f1', kind: 'pause', target: 'leader', atMs: 1000, forMs: 2000 },
]);

test('faults and clients are timed as for a store with quicker elections', () => {
  const { config, scenario } = planRun({ seed: 1, system });
  const quick = planRun({ seed: 1, speed: 1, system: { ...system, electionTimeoutMs: 2000 } });
  expect(scenario.steps).toEqual(quick.scenario.steps);
  expect(config).toMatchObject({
    speed: 5,
    electionTimeoutMs: 10_000,
    fastOperationTimeoutMs: 2000,
  });
  expect(quick.config).not.toHaveProperty('speed');
});

test('another operation timeout stays as it is', () => {
  const { config } = planRun({ seed: 1, system: { ...system, operationTimeoutMs: 7000 } });
  expect(config.fastOperationTimeoutMs).toBe(7000);
});

test('a stored scenario repeats the speed of its run', () => {
  for (const speed of [1, 3]) {
    const { scenario } = planRun({ seed: 1, system, speed });
    expect(planRun({ seed: 1, system, scenario }).config.speed ?? 1).toBe(speed);
  }
});

test('a scenario without a speed keeps its times at any speed', () => {
  expect(planRun({ seed: 1, system, scenario: written, speed: 5 }).scenario.steps).toEqual(
    written.steps,
  );
});

test('a scenario with a speed is stretched for true time', () => {
  const fast = { ...written, run: { speed: 5, durationMs: 60_000 } };
  const { config, scenario } = planRun({ seed: 1, system, scenario: fast, speed: 1 });
  expect(scenario.steps).toMatchObject([{ atMs: 5000, action: { forMs: 10_000 } }]);
  expect(config.durationMs).toBe(15_000 + 5 * 45_000);
});

test('a speed is refused outside of containers, and out of its range', () => {
  expect(() => planRun({ seed: 1, system: raftKv('sim'), speed: 5 })).toThrow(
    '--speed: clocks can run faster only in containers, and raft-kv runs in the simulator',
  );
  for (const speed of [0, 1.5, 21]) {
    expect(() => planRun({ seed: 1, system, speed })).toThrow('--speed');
    const scenario = { ...written, run: { speed } };
    expect(() => planRun({ seed: 1, system, scenario, speed: 1 })).toThrow('speed must');
  }
});

test('the run that takes the place of a fast one has time for its faults', () => {
  const fast = planRun({ seed: 1, system, faults: ['crash'], durationMs: 60_000 });
  expect(fast.planTrueSpeed?.().config.durationMs).toBeGreaterThan(60_000);
});
