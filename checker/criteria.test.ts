import { expect, test } from 'vitest';
import { ArgumentError, type CheckRequest, chooseCriterion } from './criteria.ts';

const LEVEL = { consistency: 'serializable' } as const;

test('a model starts with the initial value', () => {
  const { objectModel } = chooseCriterion({ initialValue: 42 });
  expect(objectModel).toMatchObject({ name: 'cas-register', initialValue: 42 });
});

test.each<[CheckRequest, string]>([
  [
    { model: 'counter', initialValue: 'x' },
    '--initial-value: expected the initial value to be a whole number, got "x" (model counter)',
  ],
  [{ isInitialUnknown: true, stream: true }, 'Leave out --stream'],
  [{ isInitialUnknown: true, model: 'semaphore' }, "--initial-value: model 'semaphore' has no"],
  [{ maxLatenessMs: 5, stream: true }, 'leave out --stream'],
  [{ ...LEVEL, isInitialUnknown: true }, '--initial-value any is not for transactions'],
  [{ ...LEVEL, initialValues: {} }, '--initial-values is not for'],
  [{ ...LEVEL, stream: true }, 'leave out --stream'],
  [{ ...LEVEL, maxLatenessMs: 5 }, '--max-lateness applies only'],
  [{ ...LEVEL, model: 'bank' }, 'leave out --model bank'],
  [{ ...LEVEL, model: 'list-append', initialValue: [1] }, 'start empty'],
  [{ model: 'kafka', stream: true }, 'leave out --stream'],
  [{ model: 'kafka', maxLatenessMs: 5 }, '--max-lateness applies only'],
  [{ model: 'kafka', initialValue: 1 }, 'starts empty'],
  [{ model: 'bank', initialValues: { a: 1 } }, 'takes one total'],
])('an option that cannot apply is refused by name: %j', (request, message) => {
  expect(() => chooseCriterion(request)).toThrow(ArgumentError);
  expect(() => chooseCriterion(request)).toThrow(message);
});
