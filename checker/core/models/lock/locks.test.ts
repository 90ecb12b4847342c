import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import type { Json, RecordedEvent } from '../../history/event.ts';
import { withInitialValue } from '../index.ts';
import type { Model } from '../model.ts';

/** A sequential history. Each step is a process, an operation name, and a result or error. */
function oneByOne(
  ...lines: readonly (readonly [process: number, f: string, answer?: Json])[]
): RecordedEvent[] {
  return lines.flatMap(([process, f, answer = null]): RecordedEvent[] => [
    { process, type: 'invoke', f },
    typeof answer === 'string'
      ? { process, type: 'fail', f, error: answer }
      : { process, type: 'ok', f, value: answer },
  ]);
}

test.each<[string | Model, RecordedEvent[]]>([
  ['lock', oneByOne([1, 'lock'], [2, 'lock', 'locked'], [1, 'unlock'], [2, 'lock'])],
  ['lock', oneByOne([1, 'unlock', 'not-held'], [1, 'lock'], [1, 'lock', 'locked'])],
  ['reentrant-lock', oneByOne([1, 'lock'], [1, 'lock'], [1, 'unlock'], [2, 'lock', 'locked'])],
  ['fenced-lock', oneByOne([1, 'lock', 3], [1, 'unlock'], [2, 'lock', { fence: 7 }])],
  [withInitialValue('semaphore', 2), oneByOne([1, 'acquire'], [1, 'acquire'], [1, 'release'])],
  ['knossos-mutex', oneByOne([1, 'lock'], [2, 'unlock'], [2, 'lock'])],
])('%s: locks and unlocks that are possible', (model, history) => {
  expect(check(history, model).verdict).toBe('valid');
});

test.each<[string | Model, RecordedEvent[], string]>([
  [
    'lock',
    oneByOne([1, 'lock'], [1, 'unlock'], [2, 'lock', 'locked']),
    'process 2 could not acquire the lock (called at event 4, answered at event 5), but no other process held it.',
  ],
  [
    'lock',
    oneByOne([1, 'lock'], [1, 'unlock', 'not-held']),
    'process 1 could not release the lock (called at event 2, answered at event 3), but it held it.',
  ],
  [
    'lock',
    oneByOne([1, 'lock'], [1, 'lock'], [1, 'unlock'], [1, 'unlock']),
    'If a process may do that, the model is reentrant-lock.',
  ],
  [
    'reentrant-lock',
    oneByOne([1, 'lock'], [1, 'lock'], [1, 'unlock'], [2, 'lock']),
    'process 2 acquired the lock (called at event 6, answered at event 7), but process 1 still held it.',
  ],
  [
    'reentrant-lock',
    oneByOne([1, 'lock'], [1, 'unlock'], [1, 'unlock']),
    'process 1 released the lock (called at event 4, answered at event 5), but it did not hold it.',
  ],
  [
    'fenced-lock',
    oneByOne([1, 'lock', 7], [1, 'unlock'], [2, 'lock', 7]),
    'process 2 got the fencing token 7 (called at event 4, answered at event 5), but process 1 had already got 7 at event 1, and tokens must grow.',
  ],
  [
    withInitialValue('semaphore', 2),
    oneByOne([1, 'acquire'], [2, 'acquire'], [3, 'acquire']),
    'process 3 acquired a permit of the semaphore (called at event 4, answered at event 5), but processes 1, 2 still held 2 of the 2 permits.',
  ],
])('%s: explains what is impossible', (model, history, explanation) => {
  expect(check(history, model).counterexample?.explanation).toContain(explanation);
});

test('a value in the call is refused if it could name the lock, and allowed if the answer says more', () => {
  const history = (value: Json): RecordedEvent[] => [
    { process: 1, type: 'invoke', f: 'acquire', value: 'a' },
    { process: 1, type: 'ok', f: 'acquire', value },
  ];
  expect(() => check(history('a'), 'lock')).toThrow(
    'expected the invoke of acquire to carry no value, got "a"; if it names the lock, write it as key',
  );
  expect(check(history({ uid: 'a', fence: 3 }), 'lock').verdict).toBe('valid');
  expect(() => check(oneByOne([1, 'lock', false]), 'lock')).toThrow('write fail if it did not');
  expect(() => check(oneByOne([1, 'lock']), 'fenced-lock')).toThrow('carry its fencing token');
});
