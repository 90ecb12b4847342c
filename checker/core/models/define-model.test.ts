import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import { Checker } from '../../faster/streaming/checker.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import type { Json } from '../history/event.ts';
import { defineModel } from './define-model.ts';
import { REFUSED } from './model.ts';

const maxRegister = defineModel({
  name: 'max-register',
  init: () => 0,
  step: (max, { f, input, output, outcome }) => {
    if (f === 'write') return Math.max(max, Number(input));
    return outcome !== 'ok' || output === max ? max : REFUSED;
  },
});

const WRITES = '0 1 2 write 7 \n 1 3 4 write 3 \n 2 5 6 write 9 info';

test.each([
  ['valid', `${WRITES} \n 0 7 8 read 7 \n 0 9 10 read 9`],
  ['violation', `${WRITES} \n 0 7 8 read 9 \n 0 9 10 read 7`],
  ['violation', `${WRITES} \n 0 7 8 read 3`],
] as const)('a model of three parts decides: %s', (verdict, text) => {
  const history = historyOf(text);
  expect(check(history, maxRegister)).toMatchObject({ verdict, model: 'max-register' });
  const checker = new Checker(maxRegister);
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
});

test('the order of the log is tried for a custom model too, and the search decides if it fails', () => {
  const history = historyOf(`0 1 4 write 7 \n 1 2 5 write 9 \n 0 7 8 read 9`);
  const logged = (first: number) => {
    const indexes = [first, 3 - first, 3];
    return history.map((event) =>
      event.type === 'ok' ? { ...event, logIndex: indexes.shift() ?? 0 } : event,
    );
  };
  expect(check(logged(1), maxRegister)).toMatchObject({ verdict: 'valid', engine: 'witness' });
  const stale = logged(1).map((event) =>
    event.value === 9 && event.f === 'read' ? { ...event, value: 7 } : event,
  );
  expect(check(stale, maxRegister)).toMatchObject({ verdict: 'violation', engine: 'search' });
});

test('explicit properties override the defaults', () => {
  const model = defineModel({ ...maxRegister, describe: 'never falls', perKey: false });
  expect(model).toMatchObject({ describe: 'never falls', perKey: false, name: 'max-register' });
});

test('each key is a separate object by default', () => {
  const history = historyOf('0 1 2 write 7 \n 0 3 4 read 0').map((event) =>
    event.f === 'read' ? { ...event, key: 'y' } : event,
  );
  expect(check(history, maxRegister).verdict).toBe('valid');
  expect(check(history, { ...maxRegister, perKey: false }).verdict).toBe('violation');
});

/** An interface has no index signature, so it is not assignable to the type `Json`. */
interface Account {
  readonly balance: number;
}

test('a state may be declared as an interface', () => {
  const account = defineModel({
    name: 'account',
    init: (): Account => ({ balance: 0 }),
    step: ({ balance }, { f, input, output }) => {
      if (f === 'write') return { balance: balance + Number(input) };
      return output === balance ? { balance } : REFUSED;
    },
  });
  expect(check(historyOf('0 1 2 write 7 \n 0 3 4 read 7'), account).verdict).toBe('valid');
});

/** A register whose writes may be lost, which only a later read shows. */
const lossy = defineModel<Json>({
  name: 'lossy',
  init: () => null,
  isPure: ({ f }) => f === 'read',
  nextStates: (held, { f, input = null, output }) => {
    if (f === 'write') return [held, input];
    return output === held ? [held] : [];
  },
});

test.each([
  ['null null', 'valid'],
  ['1 1', 'valid'],
  ['2 2', 'valid'],
  ['1 2', 'violation'],
  ['3 3', 'violation'],
])('a step may have several results: reads of %s are %s', (reads, verdict) => {
  const [first, second] = reads.split(' ');
  const history = historyOf(`
    0 1 2 write 1
    0 3 4 write 2
    2 3 4 read null info
    1 5 6 read ${first}
    1 7 8 read ${second}`);
  expect(check(history, lossy).verdict).toBe(verdict);
  const stream = new Checker(lossy);
  for (const event of history) stream.push(event);
  expect(stream.verdict().verdict).toBe(verdict);
});
