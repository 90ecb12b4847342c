import { expect, test } from 'vitest';
import { check } from './check.ts';
import { type Synthetic, syntheticHistory, withStaleRead } from './testing/histories/synthetic.ts';

const plans: Synthetic[] = [
  { operations: 5_000, clients: 5, keys: 1, infoPerMille: 0, seed: 1 },
  { operations: 5_000, clients: 8, keys: 1, infoPerMille: 5, seed: 2 },
  { operations: 10_000, clients: 20, keys: 10, infoPerMille: 5, seed: 3 },
  { operations: 2_000, clients: 5, keys: 1, infoPerMille: 50, seed: 4 },
];

test.each(plans)('a history that is linearizable by construction is valid: %o', (plan) => {
  const result = check(syntheticHistory(plan), 'cas-register');
  expect(result).toMatchObject({ verdict: 'valid', operations: plan.operations });
});

test.each(plans)('one stale read makes it a violation: %o', (plan) => {
  const history = withStaleRead(syntheticHistory(plan));
  const result = check(history, 'cas-register');
  expect(result.verdict).toBe('violation');
  expect(result.counterexample?.explanation).toMatch(
    /, but (\d+ had already been overwritten: .* finished|.* read \d+) at /,
  );
  expect(result.results.filter(({ verdict }) => verdict !== 'valid')).toHaveLength(1);
});
