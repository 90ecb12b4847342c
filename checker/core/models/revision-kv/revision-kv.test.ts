import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Checker } from '../../../faster/streaming/checker.ts';
import type { Json, RecordedEvent } from '../../history/event.ts';

/**
 * A sequential history. Each step is a process, a name, an argument and, unless it is info, an
 * answer.
 */
function oneByOne(
  ...lines: readonly (readonly [process: number, f: string, sent: Json, answer?: Json])[]
): RecordedEvent[] {
  return lines.flatMap(([process, f, sent, answer]): RecordedEvent[] => [
    { process, type: 'invoke', f, value: sent },
    answer === undefined ? { process, type: 'info', f } : { process, type: 'ok', f, value: answer },
  ]);
}

function getVerdict(history: readonly RecordedEvent[]): string {
  const { verdict } = check(history, 'revision-kv');
  const checker = new Checker('revision-kv', { cutEvery: 1 });
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
  return verdict;
}

test('a put gets any larger revision, and may ask for the current one', () => {
  const put = [1, 'put', ['a', null], 7] as const;
  expect(getVerdict(oneByOne(put, [1, 'put', ['b', 7], 12], [2, 'get', null, ['b', 12]]))).toBe(
    'valid',
  );
  expect(getVerdict(oneByOne(put, [1, 'put', ['b', 6], 12]))).toBe('violation');
  expect(getVerdict(oneByOne(put, [1, 'put', ['b', null], 7]))).toBe('violation');
});

test('an info put has one revision, which the first read shows', () => {
  const infos = [
    [1, 'put', ['a', null], 7],
    [2, 'put', ['b', null]],
  ] as const;
  expect(
    getVerdict(oneByOne(...infos, [1, 'get', null, ['b', 9]], [3, 'get', null, ['b', 9]])),
  ).toBe('valid');
  expect(
    getVerdict(oneByOne(...infos, [1, 'get', null, ['b', 9]], [3, 'get', null, ['b', 10]])),
  ).toBe('violation');
  expect(getVerdict(oneByOne(...infos, [1, 'get', null, ['b', 7]]))).toBe('violation');
});

test('two info puts have two revisions', () => {
  const history = (revision: number) =>
    oneByOne(
      [1, 'put', ['a', null], 7],
      [2, 'put', ['b', null]],
      [3, 'put', ['c', null]],
      [4, 'get', null, ['b', 8]],
      [4, 'get', null, ['c', revision]],
    );
  expect(getVerdict(history(9))).toBe('valid');
  expect(getVerdict(history(8))).toBe('violation');
});

test('revisions never decrease, even after a delete', () => {
  const deleted = [
    [1, 'put', ['a', null], 10],
    [1, 'delete', null, null],
  ] as const;
  expect(
    getVerdict(oneByOne(...deleted, [1, 'put', ['b', 0], 12], [2, 'get', null, ['b', 12]])),
  ).toBe('valid');
  expect(getVerdict(oneByOne(...deleted, [1, 'put', ['b', null], 4]))).toBe('violation');
  expect(getVerdict(oneByOne(...deleted, [1, 'put', ['b', 0], 10]))).toBe('violation');
  const timedOut = [deleted[0], [2, 'delete', null]] as const;
  const history = oneByOne(...timedOut, [1, 'put', ['b', null], 4]);
  expect(getVerdict(history)).toBe('violation');
  expect(check(history, 'revision-kv').counterexample?.explanation).toBe(
    'process 1 put "b" with revision 4 into the key (called at event 4, answered at event 5), but process 1 put "a" with revision 10 before, at event 1.',
  );
});

test('an info get does not say that the key is absent', () => {
  const history: RecordedEvent[] = [
    ...oneByOne([1, 'delete', null]),
    { process: 3, type: 'invoke', f: 'put', value: ['a', null] },
    { process: 2, type: 'invoke', f: 'get' },
    { process: 3, type: 'ok', f: 'put', value: 2 },
    ...oneByOne([0, 'get', null]),
    { process: 2, type: 'fail', f: 'get', error: 'ErrNoKey' },
  ];
  expect(getVerdict(history)).toBe('valid');
});

test('an older revision is explained', () => {
  const history = oneByOne(
    [1, 'put', ['a', null], 7],
    [1, 'put', ['b', null], 9],
    [2, 'get', null, ['a', 7]],
  );
  expect(check(history, 'revision-kv').counterexample?.explanation).toBe(
    'process 2 read "a" with revision 7 from the key (called at event 4, answered at event 5), but process 1 put "b" with revision 9 before, at event 3.',
  );
});
