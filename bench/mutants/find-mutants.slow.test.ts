import { describe, expect, it } from 'vitest';
import { planRun, type RunOptions } from '../../src/run/plan/plan.ts';
import { usualRun } from '../../src/run/testing/usual-run.ts';
import { bundledSystem } from '../../src/systems/index.ts';
import { MUTANTS } from './catalogue/index.ts';
import { evidenceIn } from './evidence.ts';
import { GROUPS, type Group } from './mutant.ts';
import { runWith } from './search.ts';

/** A bug of each group, and a short run that exposes it. */
const EXAMPLES: Readonly<Record<Group, readonly [id: string, options: Partial<RunOptions>]>> = {
  elections: ['A10', {}],
  replication: ['B2', {}],
  reads: ['C2', { scenario: 'slow-leader-clock', durationMs: 15_000, keys: 1, rate: 500 }],
  snapshots: ['D3', {}],
  disks: ['E1', { faults: ['power-cut'] }],
  sessions: ['G2', {}],
  membership: ['F3', { scenario: 'change-in-minority', durationMs: 15_000 }],
};

describe('a short run in the simulator (seed 1)', () => {
  it.each(GROUPS)('finds a bug in %s', async (group) => {
    const [id, options] = EXAMPLES[group];
    const rules = MUTANTS[group].find((mutant) => mutant.id === id)?.rules() ?? {};
    const plan = planRun(usualRun({ seed: 1, durationMs: 10_000, ...options }));
    expect(evidenceIn(await runWith(plan, rules))).not.toEqual([]);
  });
});

// About every second seed finds it, and any change to the chains changes which.
it('finds an election bug with the faults that are drawn for containers (seeds 1 to 6)', {
  tags: 'nightly',
}, async () => {
  const rules = MUTANTS.elections.find(({ id }) => id === 'A6')?.rules() ?? {};
  // The runs take place in the simulator, so no seed may draw what only containers can do.
  const inContainers = bundledSystem('docker');
  const simulated = bundledSystem('sim').abilities;
  const abilities = new Set(
    [...inContainers.abilities].filter((ability) => simulated.has(ability)),
  );
  let finds = 0;
  for (let seed = 1; seed <= 6; seed++) {
    const { config, ...plan } = planRun({ seed, system: { ...inContainers, abilities } });
    const verdict = await runWith({ ...plan, config: { ...config, cluster: 'sim' } }, rules);
    expect(verdict.verdict, `seed ${seed}: ${verdict.sentence}`).not.toBe('error');
    finds += Number(evidenceIn(verdict).includes('election restriction'));
  }
  expect(finds).toBeGreaterThanOrEqual(2);
});

it('the classic restarted-voter gets a stale read from a store that votes right after a restart', async () => {
  const rules = MUTANTS.reads.find(({ id }) => id === 'C15')?.rules() ?? {};
  const options = { scenario: 'restarted-voter', settings: { reads: 'lease' } };
  const plan = planRun({ seed: 1, system: bundledSystem('sim'), ...options });
  expect((await runWith(plan, rules)).check?.verdict).toBe('violation');
  expect((await runWith(plan, {})).verdict).toBe('valid');
});
