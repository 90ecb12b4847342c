import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import type { Json } from '../../history/event.ts';
import type { TimedOperation } from '../../history/timed-operation.ts';

type Step = Pick<TimedOperation, 'f' | 'input' | 'output' | 'error' | 'outcome'>;

function put(value: string, version: number, error?: string): Step {
  return { f: 'put', input: [value, version], error, outcome: error ? 'fail' : 'ok' };
}

function get(output: Json): Step {
  return { f: 'get', output };
}

/** Checks operations that follow each other, one for each second. */
function checkInTurn(steps: readonly Step[], model = 'mit-kv') {
  const timed = steps.map((step, at) => ({ ...step, callAt: 1e9 * at, returnAt: 1e9 * at + 5e8 }));
  return check(timed, model);
}

test.each<[string, Step[]]>([
  ['ErrMaybe with the right version', [put('a', 0, 'ErrMaybe'), get(['a', 1])]],
  ['ErrMaybe with an old version', [put('a', 0), put('b', 0, 'ErrMaybe'), get(['a', 1])]],
  ['gets without a version', [get(''), put('a', 0), put('b', 2, 'ErrVersion'), get('a')]],
])('%s is valid', (_, steps) => {
  expect(checkInTurn(steps).verdict).toBe('valid');
});

test.each<[string, Step[], string]>([
  [
    'a put with ErrMaybe and the right version must take effect',
    [put('a', 0), put('b', 1, 'ErrMaybe'), get(['a', 1])],
    'the key had already reached version 2: a put by process 1 that expected version 1 had ended with ErrMaybe at 1.500 s, so it had either succeeded or found a newer version',
  ],
  [
    'a put with ErrMaybe cannot take effect later',
    [put('b', 1, 'ErrMaybe'), put('a', 0), get(['b', 2])],
    'had ended with ErrMaybe at 0.500 s before the key could reach version 1',
  ],
  ['a put may not miss its key', [put('a', 3, 'ErrNoKey')], 'use the model versioned-kv'],
])('unlike in versioned-kv, %s', (_, steps, reason) => {
  expect(checkInTurn(steps).counterexample?.explanation).toContain(reason);
  expect(checkInTurn(steps, 'versioned-kv').verdict).toBe('valid');
});

test.each<[Step[], string]>([
  [[put('a', 0), put('b', 0)], 'had already put version 1'],
  [[put('a', 0), put('b', 2)], 'no put can have replaced version 1'],
  [[put('a', 0, 'ErrVersion')], 'every key begins at version 0'],
  [[put('a', 0), get(['a', 2])], 'nothing had put "a" as the successor of version 1'],
])('a wrong version is explained: %#', (steps, reason) => {
  expect(checkInTurn(steps).counterexample?.explanation).toContain(reason);
});
