import { expect, test } from 'vitest';
import type { Json } from '../../../core/history/event.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { toOperations } from '../../../core/history/operations.ts';
import { modelByName, namedModels } from '../../../core/models/index.ts';
import { hasAnswer } from '../../../replay.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { testOf } from '../../../testing/histories/model-tests.ts';
import { findSegmentProblem, getStateOperations } from './segment.ts';

const register = modelByName('cas-register');
const { operations } = toOperations(
  historyOf('0 1 2 write 1 \n 1 3 4 read 1 \n 2 5 9 write 2 \n 3 6 8 cas 1 3'),
);
const [write, read, pending, cas] = operations.map(({ id }) => id) as [
  number,
  number,
  number,
  number,
];

/** Verifies a segment, by default from state 7. The second write is still pending. */
function problemOf(order: readonly number[], end: Json, from: Json = 7, before: number[] = []) {
  const start = { state: from, linearized: new Set(before) };
  const hasReturned = (operation: Operation) => hasAnswer(operation) && operation.id !== pending;
  return findSegmentProblem({ start, operations, order, end }, register, hasReturned);
}

test('a segment that explains all answers in it has no problem', () => {
  expect(problemOf([write, read, cas], 3)).toBeNull();
  expect(problemOf([write, read, cas, pending], 2)).toBeNull();
  expect(problemOf([read, cas], 3, 1, [write])).toBeNull();
  expect(problemOf([write, read, cas], 3, 2, [pending])).toBeNull();
});

test.each<[string, readonly number[], Json, Json, number[], RegExp]>([
  [
    'misses an operation that returned',
    [write, read],
    1,
    7,
    [],
    /^operation \d+ is missing from the order$/,
  ],
  ['contains an operation twice', [write, read, read, cas], 3, 7, [], /is in the order twice$/],
  [
    'contains an operation of an earlier segment',
    [write, read, cas],
    3,
    7,
    [write],
    /is not in the history$/,
  ],
  ['contradicts real time', [read, write, cas], 3, 1, [], /comes after it in the order$/],
  ['has a wrong answer', [read, cas], 3, 7, [write], /could not have got its answer there$/],
  ['ends in another state', [write, read, cas], 1, 7, [], /could not have got its answer there$/],
])('refuses a segment that %s', (_, order, end, from, before, problem) => {
  expect(problemOf(order, end, from, before)).toMatch(problem);
});

test("a user's own model is verified with its steps", () => {
  const own = { ...register, name: 'mine' };
  const start = { state: 7, linearized: new Set<number>() };
  const problem = (end: Json, order = [write, read, cas]) =>
    findSegmentProblem(
      { start, operations, order, end },
      own,
      (operation) => operation.id !== pending,
    );
  expect(problem(3)).toBeNull();
  expect(problem(1)).toBe('it ends in another state');
  expect(problem(3, [write, cas, read])).toMatch(
    /could not have got its answer|comes after it in the order/,
  );
});

test.each(namedModels.map((model) => [model.name, model] as const))(
  '%s: a state is reached by its operations, and confirmed only by its own',
  (name, model) => {
    const { states } = testOf(name);
    const stateOperations = getStateOperations(model);
    for (const state of states) {
      for (const other of states) {
        const order = [
          ...(stateOperations?.reach(state) ?? []),
          ...(stateOperations?.confirm(other) ?? []),
        ];
        expect(model.firstWrong?.(order) === null).toBe(state === other);
      }
    }
    const byStep = (state: Json) =>
      (stateOperations?.reach(state) ?? []).reduce(
        (held, operation) => model.step(held, operation) as Json,
        model.init(),
      );
    expect(states.map((state) => model.keyOf(byStep(state)))).toEqual(states.map(model.keyOf));
  },
);
