import { expect, test } from 'vitest';
import { applyChecks } from '../../run/plan/fit-machine.ts';
import { bundledSystem } from '../../systems/index.ts';
import { assignClaims } from './assign-claims.ts';
import type { Claim } from './claim.ts';

const any: Claim = {
  name: 'any',
  settings: {},
  expect: 'linearizable',
  evidence: { operations: 1, timeMs: 1, faults: {} },
};
const durable: Claim = { ...any, name: 'durable', faults: ['power-cut'] };
const night = { claims: [any, durable], durationMs: 60_000, budgetMs: 70_000 };
const [simulated, contained] = [bundledSystem('sim'), bundledSystem('docker')];

test('a claim that needs what the engine lacks runs only in the simulator', () => {
  const check = { name: 'power-cut', ok: false, detail: 'it is rootless', fix: null };
  const systems = [simulated, applyChecks(contained, [check])];
  const { claims, leftOut } = assignClaims({ ...night, systems }, () => 0);
  expect(Object.fromEntries(claims)).toEqual({ sim: [any, durable], docker: [any] });
  expect(leftOut).toEqual({
    'power-cut in containers': 'it is rootless',
    "'durable' in containers": expect.stringContaining('because it is rootless'),
  });
});

test('a fault that the seed does not draw is left out unless a claim asks for it', () => {
  const systems = [{ ...contained, uncertainAbilities: new Set(['power-cut', 'pause'] as const) }];
  expect(Object.keys(assignClaims({ ...night, systems }, () => 0).leftOut)).toEqual(['pause']);
});

test('a runtime is left out if the budget is too short for it', () => {
  const systems = [simulated, contained];
  expect(
    assignClaims({ ...night, systems }, (cluster) => (cluster === 'sim' ? 0 : 90_000)).leftOut,
  ).toEqual({
    'runs in containers': 'the budget is too short: a single run needs more than 90s',
  });
});
