import { expect, test } from 'vitest';
import { syntheticHistory, withStaleRead } from '../../../testing/histories/synthetic.ts';
import { stream } from '../../../testing/trials/stream-trial.ts';
import { Allowance } from './allowance.ts';

test('an unused allowance is saved for later events, up to a limit', () => {
  const allowance = new Allowance(2);
  expect(allowance.spend(127)).toBe(true);
  expect(allowance.spend(1)).toBe(false);
  allowance.refill();
  expect(allowance.spend(1)).toBe(true);
  expect(allowance.spend(1_000_000)).toBe(false);
  for (let event = 0; event < 1_000; event++) allowance.refill();
  expect(allowance.spend(127)).toBe(true);
  expect(allowance.spend(1)).toBe(false);
});

test('an infinite allowance is never used up', () => {
  const allowance = new Allowance(Number.POSITIVE_INFINITY);
  expect(allowance.spend(1e15)).toBe(true);
  allowance.refill();
  expect(allowance.spend(1e15)).toBe(true);
});

/** With a frontier, 50 clients exceed the allowance of configurations; 4 clients do not. */
const plan = { operations: 200, clients: 50, keys: 1, infoPerMille: 0, seed: 7 };
const options = { engines: [], configurationsPerEvent: 32, keptOperations: 0 };

test('an object that needs more than its allowance is inconclusive, and the others are still checked', () => {
  const hard = syntheticHistory(plan);
  const endNs = hard.at(-1)?.time ?? 0;
  const easy = withStaleRead(syntheticHistory({ ...plan, clients: 4 })).map((event) => ({
    ...event,
    index: event.index + hard.length,
    process: typeof event.process === 'number' ? event.process + 100 : event.process,
    time: (event.time ?? 0) + endNs,
    key: 'other',
  }));
  const alone = stream(hard, 'cas-register', options);
  expect(alone.verdict).toBe('inconclusive');
  expect(alone.exhausted).toMatch(
    /^the configurations allowed for its events were used up after ordering \d+ answered/,
  );
  const { verdict, results } = stream([...hard, ...easy], 'cas-register', options);
  expect(verdict).toBe('violation');
  expect(results.map((result) => result.verdict)).toEqual(['inconclusive', 'violation']);
  expect(stream(easy, 'cas-register', options).verdict).toBe('violation');
  // The operations of the hard object are dropped, so the other object can keep all of its own.
  const kept = stream([...hard, ...easy], 'cas-register', { ...options, keptOperations: 200 });
  expect(kept.violation?.counterexample).not.toBeNull();
});

test('an allowance ends at the same operation in every run', () => {
  const explained = () => stream(syntheticHistory(plan), 'cas-register', options).results;
  expect(explained()).toEqual(explained());
});
