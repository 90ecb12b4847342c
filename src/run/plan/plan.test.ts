import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { UsageError } from '../../base/errors.ts';
import { planRun } from '../../index.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { drawableFaults } from '../../nemesis/needs.ts';
import { SIMULATED_KINDS } from '../../nemesis/testing/offer.ts';
import { bundledSystem } from '../../systems/index.ts';
import { planPhases } from './phases.ts';

describe('the plan of a run', () => {
  it('draws the same faults for the same seed, and others for another', () => {
    const faults = (seed: number) => planRun({ seed }).scenario.steps;
    expect(faults(5)).toEqual(faults(5));
    expect(faults(5)).not.toEqual(faults(6));
  });

  it("keeps a scenario's setting if the option is undefined, and only then", () => {
    const { scenario } = planRun({ seed: 1, scenario: 'leader-crash', rate: 1234, keys: 7 });
    const left = { rate: undefined, keys: undefined, durationMs: undefined, nodes: undefined };
    expect(planRun({ seed: 1, scenario, ...left }).config).toMatchObject({ rate: 1234, keys: 7 });
    expect(planRun({ seed: 1, scenario, rate: 50 }).config.rate).toBe(50);
  });

  it('requires an effect of exactly the kinds in the scenario', () => {
    expect(planRun({ seed: 1, scenario: 'leader-crash' }).config.faults).toEqual(['crash']);
    expect(planRun({ seed: 1, scenario: 'none' }).config.faults).toEqual([]);
  });

  it('allows the kinds of fault that the runtime has, and refuses the others', () => {
    const plan = (cluster: 'sim' | 'docker', faults: readonly FaultKind[]) =>
      planRun({ seed: 1, system: bundledSystem(cluster), faults }).config.faults;
    const others = drawableFaults(bundledSystem('docker'));
    expect(plan('sim', SIMULATED_KINDS)).toEqual(SIMULATED_KINDS);
    expect(() => plan('sim', ['restart'])).toThrow("raft-kv does not support 'restart'");
    expect(plan('docker', others)).toEqual(others);
    expect(others).not.toContain('lossy');
    expect(plan('docker', ['lossy'])).toEqual(['lossy']);
    expect(() => plan('docker', ['full-disk'])).toThrow("raft-kv does not support 'full-disk'");
  });

  it('draws only faults that the system supports', () => {
    const system = { ...bundledSystem('sim'), abilities: new Set(['crash'] as const) };
    expect(planRun({ seed: 1, system }).config.faults).toEqual(['crash']);
  });

  describe('with a scenario', () => {
    const folder = mkdtempSync(join(tmpdir(), 'splitbrain-plan-'));
    afterAll(() => rmSync(folder, { recursive: true }));
    const planFor = (run: string, options: object = {}) => {
      const file = join(folder, 'mine.yaml');
      writeFileSync(file, `name: mine\nrun:\n  ${run}\nsteps: []\n`);
      return planRun({ seed: 1, scenario: file, ...options });
    };

    it('uses the settings of the scenario unless the user chose something else', () => {
      const needs =
        'keys: 3\n  nodes: 7\n  duration: 90s\n  settings: { reads: stale, snapshotEvery: 0 }';
      const { config } = planFor(needs, { keys: 4, settings: { reads: 'log' } });
      const { keys, nodes, durationMs, settings } = config;
      expect({ keys, nodes: nodes.length, durationMs }).toEqual({
        keys: 4,
        nodes: 7,
        durationMs: 90_000,
      });
      expect(settings).toMatchObject({ reads: 'log', snapshotEvery: 0 });
    });

    it('names the line that the cluster cannot do', () => {
      writeFileSync(join(folder, 'bad.yaml'), 'name: mine\nsteps:\n  - crash: n9\n');
      expect(() => planRun({ seed: 1, scenario: join(folder, 'bad.yaml') })).toThrow(
        "bad.yaml:3: 'crash' names n9, but the nodes are n1, n2, n3, n4, n5",
      );
      expect(() => planFor('rate: 0')).toThrow('mine.yaml:3: rate must be a whole number from 1');
      expect(() => planFor('duration: 1s')).toThrow('mine.yaml:3: duration must be at least 10s');
      expect(() => planFor('settings: { read: x }')).toThrow(
        'mine.yaml:3: the bundled store has no',
      );
      expect(() => planFor('rate: 5', { rate: 0 })).toThrow(/^--rate must be/);
    });
  });

  it('stops at a violation only if requested', () => {
    expect(planRun({ seed: 1 }).config).not.toHaveProperty('stopOnViolation');
    expect(planRun({ seed: 1, stopOnViolation: false }).config).not.toHaveProperty(
      'stopOnViolation',
    );
    expect(planRun({ seed: 1, stopOnViolation: true }).config.stopOnViolation).toBe(true);
  });

  it('refuses impossible counts', () => {
    expect(() => planRun({ seed: 1, nodes: 2 })).toThrow(/--nodes .* from 3 to 9, not 2/);
    expect(() => planRun({ seed: 1, rate: 0 })).toThrow(/--rate/);
    expect(() => planRun({ seed: 1, keys: 1.5 })).toThrow(/--keys/);
    expect(() => planRun({ seed: 1, concurrency: 0 })).toThrow(/--concurrency/);
  });

  it('names the shortest duration that has time for the faults', () => {
    const plan = (durationMs: number) => () => {
      planRun({ seed: 1, faults: ['crash'], durationMs, system: bundledSystem('docker') });
    };
    expect(plan(12_000)).toThrow(
      /^--duration: .* faults of the kind crash\. Make it at least 13s long/,
    );
    expect(plan(13_000)).not.toThrow();
  });

  it('divides the whole duration into phases, most of it for faults', () => {
    for (const durationMs of [10_000, 60_000, 3_600_000]) {
      const { warmUpMs, faultsMs, healedMs } = planPhases(durationMs);
      expect(warmUpMs + faultsMs + healedMs).toBe(durationMs);
      expect(faultsMs).toBeGreaterThan(durationMs / 2);
    }
    expect(() => planPhases(9_999)).toThrow(UsageError);
  });
});
