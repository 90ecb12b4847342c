import { describe, expect, it } from 'vitest';
import type { Settings } from '../../contract/system.ts';
import { planRun, type RunOptions } from '../../index.ts';
import { scenarioFile, toScenario, toScenarioFile } from '../../nemesis/scenario/file-schema.ts';
import { faultActions } from '../../nemesis/scenario/scenario.ts';
import { bundledSystem } from '../../systems/index.ts';
import { raftKv } from '../../systems/raft-kv/raft-kv.ts';

const SEEDS = Array.from({ length: 60 }, (_, i) => i + 1);

function configs(options: Partial<RunOptions>) {
  return SEEDS.map((seed) => planRun({ seed, ...options }).config);
}

const DRAWN = configs({});

/** The number of different values that a part of the configuration has over all seeds. */
function variety(of: (config: ReturnType<typeof configs>[number]) => unknown): number {
  return new Set(DRAWN.map((config) => JSON.stringify(of(config)))).size;
}

describe('what a seed decides', () => {
  it('varies everything about a run that can be varied (seeds 1 to 60)', () => {
    expect(variety(({ nodes }) => nodes.length)).toBeGreaterThan(2);
    expect(variety(({ rate, peakRate = rate }) => peakRate)).toBeGreaterThan(3);
    expect(variety(({ concurrency }) => concurrency)).toBeGreaterThan(3);
    expect(variety(({ keys }) => keys)).toBeGreaterThan(3);
    expect(variety(({ workload }) => workload)).toBeGreaterThan(1);
    expect(variety(({ faults }) => faults)).toBeGreaterThan(30);
    expect(variety(({ latency }) => latency)).toBeGreaterThan(10);
    for (const name of ['reads', 'snapshotEvery', 'sessionTimeoutMs']) {
      expect(
        variety(({ settings }) => settings[name]),
        name,
      ).toBeGreaterThan(2);
    }
  });

  it('does not override what a user chose, and does not depend on it', () => {
    const settings = { reads: 'log', snapshotEvery: 7 };
    const chosen = configs({ rate: 33, keys: 3, settings });
    for (const [i, drawn] of DRAWN.entries()) {
      const config = chosen[i];
      expect(config).toMatchObject({ rate: 33, keys: 3, settings });
      // A lock has no reads that could test the setting, and no scouts.
      if (drawn.workload !== 'lock')
        expect(config).toMatchObject({ workload: drawn.workload, concurrency: drawn.concurrency });
      expect(config?.faults).toEqual(drawn.faults);
      expect(config?.settings.sessionTimeoutMs).toBe(drawn.settings.sessionTimeoutMs);
    }
  });

  it('stops nodes, their disks or their messages in every run in containers', () => {
    const disruptions: readonly string[] = [
      'partition',
      'hold',
      'crash',
      'restart',
      'power-cut',
      'pause',
      'stalled-disk',
      'disk-error',
    ];
    for (const { faults } of configs({ system: raftKv('docker') })) {
      expect(faults.filter((kind) => disruptions.includes(kind))).not.toEqual([]);
    }
  });

  it('leaves out kinds of fault for which a short run has no time', () => {
    for (const { faults } of configs({ durationMs: 10_000, nodes: 3 })) {
      expect(faults.length).toBeGreaterThan(0);
    }
  });

  it('uses higher rates for short runs, so that clients also write after the faults', () => {
    const rates = (durationMs: number) =>
      new Set(configs({ durationMs }).map(({ rate, peakRate = rate }) => peakRate));
    expect(rates(60_000)).toEqual(new Set([50, 100, 200, 400]));
    expect(rates(20_000)).toEqual(new Set([100, 200, 400]));
    expect(rates(10_000)).toEqual(new Set([200, 400]));
  });

  it('has the drawn rate only during the faults, and only in the simulator', () => {
    for (const seed of SEEDS) {
      const { config, scenario } = planRun({ seed });
      const steps = scenario.steps.filter(({ action }) => action?.type === 'clients');
      const { rate, peakRate } = config;
      expect(rate).toBe(50);
      const rates = steps.flatMap(({ atMs, action }) =>
        action && 'rate' in action ? [[atMs, action.rate]] : [],
      );
      expect(rates).toEqual(peakRate ? [[0, peakRate]] : []);
      expect(planRun({ seed, scenario }).config).toMatchObject({
        rate,
        ...(peakRate && { peakRate }),
      });
    }
    const listPeaks = (options: object) =>
      new Set(configs(options).map(({ peakRate }) => peakRate));
    expect(listPeaks({ rate: 400 })).toEqual(new Set([undefined]));
    // In containers, only a chain is above the run's rate.
    const system = raftKv('docker');
    expect([...listPeaks({ system })].filter((rate) => rate !== undefined)).toEqual([1000]);
    expect(listPeaks({ system, rate: 400 })).toEqual(new Set([undefined]));
  });

  it('gives some runs only one or two kinds of fault, and most of them many', () => {
    const counts = DRAWN.map(({ faults }) => faults.length);
    expect(counts).toContain(1);
    expect(counts).toContain(2);
    expect(counts.filter((count) => count > 4).length).toBeGreaterThan(30);
  });

  it('gives a long run fewer faults a minute than a short one', () => {
    const most = (durationMs: number) =>
      Math.max(
        ...SEEDS.slice(0, 12).map((seed) => planRun({ seed, durationMs }).scenario.steps.length),
      );
    expect(most(3_600_000) / 60).toBeLessThan(most(60_000) / 2);
  });

  it('tells a store with leases how far its clocks drift, unless the user does', () => {
    const limits = (settings: Settings) =>
      new Set(configs({ settings }).map((config) => config.settings.maxClockDriftPpm));
    expect(limits({ reads: 'lease' })).toContain(1000);
    expect(limits({ reads: 'lease' }).size).toBeGreaterThan(2);
    expect(limits({ reads: 'lease', maxClockDriftPpm: 7 })).toEqual(new Set([7]));
    expect(() => limits({ maxClockDriftPpm: 7 })).toThrow('works only with --reads lease');
  });

  it('keeps reads linearizable: by lease only if clocks stay within the limit', () => {
    const settingsFor = (options: Partial<RunOptions>): readonly Settings[] =>
      configs(options).map(({ settings }) => settings);
    expect(settingsFor({}).map(({ reads }) => reads)).not.toContain('stale');
    const skewed = settingsFor({ faults: ['skew'] }).filter(({ reads }) => reads === 'lease');
    expect(new Set(skewed.map(({ maxClockDriftPpm }) => maxClockDriftPpm)).size).toBeGreaterThan(2);
    const slow = settingsFor({ scenario: 'slow-leader-clock' }).map(({ reads }) => reads);
    expect(slow).not.toContain('lease');
  });
});

it.each([10, 25, 50])('gives each of %i nodes two clients', (nodeCount) => {
  const system = { ...bundledSystem('sim'), nodeCount };
  expect(planRun({ seed: 1, system }).config.concurrency).toBe(2 * nodeCount);
});

it('draws odd and even sizes for a system that can name any number of nodes', () => {
  const nameNodes = (count: number) => Array.from({ length: count }, (_, i) => `kv${count - i}`);
  const system = { ...bundledSystem('sim'), nodeCount: 3, nameNodes };
  const firstNames = (options: Partial<RunOptions>) =>
    new Set(configs({ system, ...options }).map((config) => config.system.nodeNames?.[0]));
  expect(firstNames({})).toEqual(new Set(['kv3', 'kv4', 'kv5']));
  expect(firstNames({ scenario: 'leader-crash' })).toEqual(new Set(['kv3']));
});

it('draws bare majorities only for a store that needs no more, and with the faults of the run', () => {
  const draw = (options: Partial<RunOptions>) =>
    SEEDS.flatMap((seed) => planRun({ seed, ...options }).scenario.majorities?.by ?? []);
  expect(new Set(draw({ faults: ['pause', 'skew'] }))).toEqual(new Set(['pause']));
  expect(draw({ faults: ['skew'] })).toEqual([]);
  expect(draw({ system: { ...bundledSystem('sim'), servesWithMajority: false } })).toEqual([]);
});

describe('directed runs', () => {
  const sim = bundledSystem('sim');
  const raft = { ...sim, evidence: new Set([...sim.evidence, 'raft'] as const) };
  const countDirected = (options: Partial<RunOptions>) =>
    SEEDS.filter((seed) =>
      faultActions(planRun({ seed, ...options }).scenario).some(
        ({ fault }) => fault.kind === 'hold' && fault.jitter === 0,
      ),
    ).length;

  it('are about a third of the seeds of a recognised Raft in the simulator', () => {
    expect(countDirected({ system: raft })).toBeGreaterThan(SEEDS.length / 5);
    expect(countDirected({ system: raft })).toBeLessThan(SEEDS.length / 2);
  });

  it('are not drawn for other stores, for containers, or for long runs', () => {
    expect(countDirected({})).toBe(0);
    expect(countDirected({ system: { ...raft, cluster: 'docker' } })).toBe(0);
    expect(countDirected({ system: raft, durationMs: 600_000 })).toBe(0);
  });
});

it('keeps all that it has drawn in the scenario file', () => {
  const system = raftKv('sim');
  for (const seed of SEEDS) {
    const { scenario, config } = planRun({ seed, system });
    const again = planRun({
      seed,
      system,
      scenario: toScenario(scenarioFile.parse(toScenarioFile(scenario))),
    });
    expect(again.scenario).toEqual(scenario);
    expect(again.config).toEqual({ ...config, drawn: [] });
  }
});
