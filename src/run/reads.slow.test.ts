import { describe, expect, it } from 'vitest';
import { bundledSystem } from '../systems/index.ts';
import { planRun } from './plan/plan.ts';
import { runInFolder } from './testing/run-in-folder.ts';

const run = runInFolder();

describe('a run in the simulator', () => {
  it('is valid with reads through the log (seed 5)', async () => {
    expect((await run({ seed: 5, rate: 60, settings: { reads: 'log' } })).verdict.sentence).toMatch(
      /^valid: /,
    );
  });

  it('is valid with lease reads while clocks stay within the limit (seed 5)', async () => {
    const options = { seed: 5, rate: 60, settings: { reads: 'lease', maxClockDriftPpm: 1000 } };
    const faults = ['partition', 'crash', 'pause'] as const;
    expect((await run({ ...options, faults })).verdict.sentence).toMatch(/^valid: /);
  });

  it('finds a violation with lease reads if a clock is beyond the limit (seeds 1 to 10)', async () => {
    const settings = { reads: 'lease', maxClockDriftPpm: 1000 };
    const verdicts: string[] = [];
    for (let seed = 1; seed <= 10 && !verdicts.includes('violation'); seed++) {
      const { verdict } = await run({ seed, scenario: 'slow-leader-clock', settings });
      verdicts.push(verdict.verdict);
    }
    expect(verdicts).toContain('violation');
  });
});

describe('a run with a chosen setting', () => {
  const settings = { reads: 'stale' };

  it('draws a workload that has reads (seeds 1 to 100)', () => {
    const draw = (chosen: object) =>
      Array.from(
        { length: 100 },
        (_, seed) => planRun({ seed, system, ...chosen }).config.workload,
      );
    const system = bundledSystem('sim');
    expect(draw({})).toContain('lock');
    expect(draw({ settings })).not.toContain('lock');
  });

  it('reads by lease if its mistake is in leases (seeds 1 to 10)', () => {
    const system = bundledSystem('sim');
    for (let seed = 1; seed <= 10; seed++) {
      const { config } = planRun({ seed, system, settings: { mistake: 'long-lease' } });
      expect(config.settings.reads).toBe('lease');
    }
  });

  it('says so if it passes although they allow violations', async () => {
    const { verdict } = await run({ seed: 1, settings, workload: 'lock', faults: [] });
    expect(verdict.sentence).toMatch(
      /^valid: .*; --reads stale allows violations, but this workload has no reads$/,
    );
  });
});
