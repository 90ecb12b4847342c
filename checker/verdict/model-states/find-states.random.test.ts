import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { namedModels } from '../../core/models/index.ts';
import { type Model, REFUSED } from '../../core/models/model.ts';
import { hasAnswer } from '../../replay.ts';
import type { ObjectOrder, Possibilities } from '../../states.ts';
import { tryOrders } from '../../testing/brute-force/try-orders.ts';
import { randomCases } from '../../testing/random-cases.ts';
import type { TestCase } from '../../testing/trials/test-case.ts';
import { type Trial, tryMany } from '../../testing/trials/try-many.ts';
import { findStoredStates } from './find-states.ts';
import { chooseStateWords, UNKNOWN_STATE } from './state-words.ts';

const CASES = randomCases(1_500, 6_100_000);

test.each(namedModels.map(({ name }) => name))(
  `%s: orders and possibilities agree with brute force (${CASES.title})`,
  (name) => {
    const tally = tryMany(name, statesTrial, CASES);
    expect(tally.valid).toBeGreaterThan(0.05 * CASES.runs);
    // A read of a value that nobody wrote has no possibilities if other values were written.
    expect(tally.violation).toBeGreaterThan(0.2 * (tally.violation + tally.unknown));
  },
);

/** Says `unknown` for a violation without possibilities. */
const statesTrial: Trial = (testCase) => {
  const { paired, model, operations } = testCase;
  const { counterexample: found } = check(paired, model);
  const stored = found && {
    ...found,
    partialLinearization: found.linearizedPrefix,
    conflictingOperations: found.culprits,
  };
  const { orders, possibilities } = findStoredStates(paired, model, stored ? [stored] : []);
  const wrong = operations.find(({ id }) => id === found?.violatingOperation);
  if (operations.length > 0) expectOrder(testCase, orders[0], wrong?.returnAt ?? Infinity);
  if (!found || !wrong) return 'valid';
  if (possibilities === null) return 'unknown';
  const culprits = operations.filter(({ id }) => found.culprits.includes(id));
  expectPossibilities(possibilities, culprits, wrong, model);
  return 'violation';
};

function expectOrder(
  { operations, spec, model }: TestCase,
  order: ObjectOrder | undefined,
  endAt: number,
): void {
  if (order === undefined) throw new Error('expected an order');
  const ordered = order.operations.map(
    (id) => operations.find((operation) => operation.id === id) as Operation,
  );
  const needed = operations.filter(
    (operation) => hasAnswer(operation) && operation.returnAt < endAt,
  );
  expect(needed.filter((operation) => !ordered.includes(operation))).toEqual([]);
  expect(ordered.some((a, at) => ordered.slice(at).some((b) => b.returnAt < a.callAt))).toBe(false);
  const serial = ordered.map((operation, at) => ({ ...operation, callAt: at, returnAt: at }));
  expect(tryOrders(serial, spec)).toBe(true);
  const states = [model.init()];
  for (const operation of ordered)
    states.push(model.step(states.at(-1) as Json, operation) as Json);
  expect(order.states).toEqual(states.map(chooseStateWords(model)));
}

function expectPossibilities(
  { spans, candidates }: Possibilities,
  culprits: readonly Operation[],
  wrong: Operation,
  model: Model,
): void {
  expect(candidates).not.toEqual([]);
  // Only the orders from the initial state, with whole answers, are simple to try.
  if (spans[0]?.states[0] !== chooseStateWords(model)(model.init())) {
    expect(spans[0]?.states[0]).toMatch(new RegExp(`^${UNKNOWN_STATE}$| others$`));
    return;
  }
  const others = culprits.filter((culprit) => culprit !== wrong);
  const findTime = ({ since }: Possibilities['spans'][number]) => {
    const cause = others.find(({ id }) => id === since?.operation);
    return (since?.event === 'call' ? cause?.callAt : cause?.returnAt) ?? -Infinity;
  };
  const moments = others.flatMap(({ callAt, returnAt }) => [callAt, returnAt]);
  for (const at of moments.filter((moment) => moment < wrong.returnAt)) {
    const called = others.filter(({ callAt }) => callAt <= at);
    const states = new Set(listStates(model.init(), called, at, model));
    const span = spans.findLast((candidate) => findTime(candidate) <= at);
    expect(span?.states).toEqual([...states].sort());
  }
  for (const { order, state, refused } of candidates) {
    const before = order.map((id) => others.find((other) => other.id === id) as Operation);
    const reached = before.reduce(
      (from, operation) => model.step(from, operation) as Json,
      model.init(),
    );
    expect(state).toBe(chooseStateWords(model)(reached));
    expect(model.step(reached, wrong) === REFUSED).toBe(refused === wrong.id);
    expect(order).not.toContain(refused);
  }
}

/** The states after all orders that contain every operation which was answered by the time `at`. */
function* listStates(
  state: Json,
  left: readonly Operation[],
  at: number,
  model: Model,
): Generator<string> {
  if (left.every(({ returnAt }) => returnAt > at)) yield chooseStateWords(model)(state);
  for (const operation of left) {
    if (left.some(({ returnAt }) => returnAt < operation.callAt)) continue;
    const next = model.step(state, operation);
    const rest = left.filter((other) => other !== operation);
    if (next !== REFUSED) yield* listStates(next, rest, at, model);
  }
}
