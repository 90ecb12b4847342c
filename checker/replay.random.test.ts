import { expect, test } from 'vitest';
import type { Operation } from './core/history/operation.ts';
import { models } from './core/models/index.ts';
import { REFUSED } from './core/models/model.ts';
import { randomCases } from './testing/random-cases.ts';
import { type Trial, tryMany } from './testing/trials/try-many.ts';

const CASES = randomCases(5_000, 9_000_000);

/** Searches leave most info operations out of their orders, so their tests rarely replay one. */
const compareImplementations: Trial = ({ model, subject }) => {
  const order: Operation[] = [];
  let state = model.init();
  for (const operation of subject.operations) {
    const next = model.step(state, operation);
    const wrong = model.firstWrong?.([...order, operation]);
    expect(wrong).toBe(next === REFUSED ? operation : null);
    if (next === REFUSED) continue;
    order.push(operation);
    state = next;
  }
  return order.length === subject.operations.length ? 'valid' : 'violation';
};

test.each(models.map(({ name }) => name))(
  `%s: step and firstWrong accept the same orders (${CASES.title})`,
  (name) => {
    const { valid, violation } = tryMany(name, compareImplementations, CASES);
    expect(valid).toBeGreaterThan(0.05 * CASES.runs);
    expect(violation).toBeGreaterThan(0.05 * CASES.runs);
  },
);
