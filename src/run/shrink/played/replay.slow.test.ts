import { expect, test } from 'vitest';
import { bundledSystem } from '../../../systems/index.ts';
import { planRun } from '../../plan/plan.ts';
import { simulate } from '../../simulate/simulate.ts';
import { listPlayed } from './played.ts';
import { replayInRounds, replayOnce } from './replay.ts';
import { listSimpler, listSuspects } from './suspects.ts';

const system = bundledSystem('sim');

test.each(Array.from({ length: 12 }, (_, at) => at + 1))(
  'every candidate from the faults that seed %i has drawn can run',
  async (seed) => {
    const plan = planRun({ seed, system, durationMs: 30_000, rate: 10 });
    const run = { ...plan, verdict: await simulate(plan) };
    const site = { nodes: [1], witness: 2, sinceNs: 15e9, atNs: 22e9 };
    const suspects = listSuspects(listPlayed(run, site.atNs), site).flatMap((one) => [
      one,
      ...listSimpler(one).slice(0, 5),
    ]);
    for (const scenario of [
      replayOnce(listPlayed(run), run),
      ...suspects.map((one) => replayInRounds(one, run, 20_000)),
    ]) {
      expect(() => planRun({ seed, system, scenario })).not.toThrow();
    }
  },
);
