import { expect, test } from 'vitest';
import { REAL_MACHINE } from '../../../src/base/machine.ts';
import type { Settings } from '../../../src/contract/system.ts';
import { planRun } from '../../../src/run/plan/plan.ts';
import { simulate } from '../../../src/run/simulate/simulate.ts';
import type { ServerRules } from '../../../src/store/server/rules.ts';
import { flawedStore, raftKv } from '../../../src/systems/raft-kv/raft-kv.ts';
import { findRules } from './list.ts';

/** These seeds skew the rate of clocks, and the wall clock. */
const SEEDS = { rate: 1, wall: 3 };

/**
 * The verdict of README's command for Docker, with its chains and its timeouts, but on simulated
 * nodes.
 */
async function playChains(rules: ServerRules, seed: number, settings: Settings) {
  const system = {
    ...flawedStore({ rules }),
    ...raftKv('docker'),
    // A run in containers watches its machine, but simulated nodes are never late.
    machine: { ...REAL_MACHINE, watchDelays: () => () => {}, measureLoad: () => 0 },
    abilities: new Set(['block', 'crash', 'skew-wall', 'skew-rate'] as const),
  };
  const load = { nodes: 5, workload: 'register', keys: 2 };
  const faults = ['partition', 'crash', 'skew'] as const;
  return await simulate(planRun({ seed, system, faults, settings, ...load }));
}

test.each([
  ['C7b', SEEDS.rate],
  ['C10', SEEDS.wall],
])('the history alone shows the lease of mutant %s (seed %i)', async (id, seed) => {
  const { check } = await playChains(findRules(id), seed, { reads: 'lease' });
  expect(check?.verdict).toBe('violation');
});

test.each([
  ['A5', 'election restriction', { reads: 'index' }],
  ['A3', 'one vote per term', { reads: 'index', preVote: false }],
])("mutant %s breaks '%s' (seed 3)", async (id, rule, settings) => {
  const { invariants } = await playChains(findRules(id), 3, settings);
  expect(invariants?.findings.map(({ invariant }) => invariant)).toContain(rule);
});

test.each(Object.values(SEEDS))('a correct lease passes (seed %i)', async (seed) => {
  expect((await playChains({}, seed, { reads: 'lease' })).sentence).toMatch(/^valid/);
});
