import { expect, test } from 'vitest';
import { modelOf } from '../../../checker/core/models/index.ts';
import type { Json, Model } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { describeWorkload } from '../../../workloads/own/own.ts';
import { findFirstViolationNs } from '../findings/check-summary.ts';
import type { RunRecords } from '../records/records.ts';
import { checkHistory } from './check-history.ts';

const history = historyOf('0 1 2 write 1 \n 1 3 4 read 1');

function checkWith(changes: Partial<Model>) {
  const model = { ...modelOf('register'), name: 'mine', ...changes };
  const ownOperations = { file: 'operations.mjs', model };
  const records = { run: { config: { system: {} } }, history, ownOperations };
  return checkHistory(records as unknown as RunRecords, describeWorkload('own'), {});
}

test.each(['init', 'step', 'keyOf', 'isPure', 'objection', 'interpret'])(
  "an exception in the %s of a user's model is the user's mistake",
  (name) => {
    const fail = () => {
      throw new TypeError('oops');
    };
    expect(checkWith({ [name]: fail })).toEqual({
      check: null,
      refusal: expect.stringMatching(
        `^operations.mjs: model 'mine': ${name} .*oops. Fix the model`,
      ),
      isMistake: true,
    });
  },
);

test("a contradiction inside the checker is not blamed on the user's model", () => {
  expect(checkWith({}).check?.verdict).toBe('valid');
  // The replay now rejects the order that the search has found.
  expect(checkWith({ firstWrong: ([first]) => first ?? null })).toEqual({
    check: null,
    refusal: expect.stringMatching(/^internal error: (?!.*Fix the model)/),
  });
});

test('a run leads with the first equal violation whose values are plain', () => {
  const listKeys = (...values: readonly Json[]) => {
    const events = values.flatMap((value, at) =>
      historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 read 1').map((event) => ({
        ...event,
        index: 6 * at + event.index,
        time: 1e9 * at + (event.time ?? 0),
        key: `k${at}`,
        ...(event.value === 1 && { value }),
      })),
    );
    const records = { run: { config: { system: {} }, model: 'register' }, history: events };
    const { check } = checkHistory(
      records as unknown as RunRecords,
      describeWorkload('register'),
      {},
    );
    expect(findFirstViolationNs({ check })).toBeLessThan(1e9);
    return check?.counterexamples.map(({ key }) => key);
  };
  expect(listKeys('"😀"', { id: 1 }, 7, 8)).toEqual(['k2', 'k0', 'k1', 'k3']);
  expect(listKeys('"😀"', { id: 1 })).toEqual(['k0', 'k1']);
});
