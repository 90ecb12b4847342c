import { describe, expect, test } from 'vitest';
import { checkWithWorkers } from './faster/workers/check-with-workers.ts';
import { toBeLinearizable } from './in-your-tests/vitest/to-be-linearizable.ts';
import {
  Checker,
  check,
  checkAsync,
  defineModel,
  type HistoryEvent,
  type Model,
  ModelError,
  withInitialValue,
  withInitialValues,
} from './index.ts';
import { historyOf } from './testing/histories/history-of.ts';

expect.extend({ toBeLinearizable });

type Check = (history: readonly HistoryEvent[], model: string | Model) => unknown;

/** Every function that checks a history. */
const ways: readonly (readonly [string, Check])[] = [
  ['check', check],
  ['checkAsync', checkAsync],
  ['checkWithWorkers', checkWithWorkers],
  [
    'Checker',
    (history, model) => {
      const checker = new Checker(model);
      for (const event of history) checker.push(event);
      return checker.verdict();
    },
  ],
];

const pushes = historyOf('0 1 2 push 1 \n 0 3 4 push 2');
const unanswered = historyOf('0 1 2 write 1 info \n 1 3 4 read null fail');

const changes = defineModel({
  name: 'stack',
  init: (): number[] => [],
  step: (stack, { input }) => {
    stack.push(Number(input));
    return stack;
  },
});
const fails = defineModel({
  name: 'stack',
  init: () => 0,
  step: () => {
    throw new RangeError('there is no such thing');
  },
});
const holdsSet = defineModel({ name: 'stack', init: () => new Set() as never, step: (all) => all });

const wrong: readonly (readonly [string, Model, string])[] = [
  [
    'changes a state',
    changes,
    "model 'stack': step for push(1) of event 0 changed the state that it was given. Return a new state instead, like [...state, value] or { ...state, [key]: value }.",
  ],
  ['throws', fails, "model 'stack': step for push(1) of event 0 failed: there is no such thing"],
  [
    'has states that are not JSON',
    holdsSet,
    "model 'stack': init returned a Set. Use a sorted list: states must be JSON values, or different states look equal to the checker.",
  ],
];

describe.each(ways)('%s', (_, way) => {
  test.each(wrong)('reports a custom model that %s', async (_, model, text) => {
    const outcome = await Promise.resolve()
      .then(() => way(pushes, model))
      .catch((error: unknown) => error);
    expect(outcome).toBeInstanceOf(ModelError);
    expect((outcome as ModelError).message).toBe(text);
  });

  test('takes a model whose objects start with a chosen value', async () => {
    const history = historyOf('0 1 2 read 42 \n 1 3 4 cas 42 7');
    const model = withInitialValue('cas-register', 42);
    expect(await way(history, model)).toMatchObject({ verdict: 'valid', model: 'cas-register' });
    expect(await way(history, 'cas-register')).toMatchObject({ verdict: 'violation' });
    const byKey = withInitialValues('cas-register', { x: 42 });
    expect(await way(history, byKey)).toMatchObject({ verdict: 'valid' });
  });

  test('is inconclusive if no operation was answered', async () => {
    for (const history of [[], unanswered]) {
      expect(await way(history, 'register')).toMatchObject({
        verdict: 'inconclusive',
        exhausted: 'no operation was answered, so the history proves nothing',
      });
    }
  });
});

describe('toBeLinearizable', () => {
  test.each(wrong)('reports a custom model that %s', (_, model, text) => {
    expect(() => expect(pushes).toBeLinearizable(model)).toThrow(text);
    expect(() => expect(pushes).not.toBeLinearizable(model)).toThrow(text);
  });

  test('fails with and without `not` if no operation was answered', () => {
    for (const history of [[], unanswered]) {
      expect(() => expect(history).toBeLinearizable('register')).toThrow(/proves nothing/);
      expect(() => expect(history).not.toBeLinearizable('register')).toThrow(/proves nothing/);
    }
  });
});
