import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Checker } from '../../../faster/streaming/checker.ts';
import type { Json, RecordedEvent } from '../../history/event.ts';

type Line = readonly [process: number, f: 'get' | 'put', value: Json, error?: string];

/** A sequential history. */
function oneByOne(...lines: readonly Line[]): RecordedEvent[] {
  return lines.flatMap(([process, f, value, error]): RecordedEvent[] => [
    { process, type: 'invoke', f, value: f === 'put' ? value : null },
    error === undefined ? { process, type: 'ok', f, value } : { process, type: 'fail', f, error },
  ]);
}

function getVerdict(history: readonly RecordedEvent[]): string {
  const { verdict } = check(history, 'versioned-kv');
  const checker = new Checker('versioned-kv');
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
  return verdict;
}

test('a put succeeds only with the version of the key, which then grows by one', () => {
  const puts: Line[] = [
    [1, 'get', null, 'ErrNoKey'],
    [1, 'put', ['a', 0]],
    [2, 'put', ['b', 0], 'ErrVersion'],
    [2, 'put', ['b', 1]],
  ];
  expect(getVerdict(oneByOne(...puts, [1, 'get', ['b', 2]]))).toBe('valid');
  expect(getVerdict(oneByOne(...puts, [1, 'get', ['b', 1]]))).toBe('violation');
  expect(getVerdict(oneByOne(...puts, [1, 'put', ['c', 2], 'ErrVersion']))).toBe('violation');
});

test('a put that ended with ErrMaybe may have happened or not', () => {
  const maybe: Line[] = [
    [1, 'put', ['a', 0]],
    [2, 'put', ['b', 1], 'ErrMaybe'],
  ];
  expect(getVerdict(oneByOne(...maybe, [1, 'get', ['a', 1]]))).toBe('valid');
  expect(getVerdict(oneByOne(...maybe, [1, 'get', ['b', 2]]))).toBe('valid');
  expect(getVerdict(oneByOne(...maybe, [1, 'get', ['b', 1]]))).toBe('violation');
});

test.each<[Line[], string]>([
  [
    [
      [1, 'put', ['a', 0]],
      [2, 'put', ['b', 1]],
      [1, 'get', ['a', 1]],
    ],
    'process 1 read "a" with version 1 from the key (called at event 4, answered at event 5), but process 2 had already put version 2 at event 3.',
  ],
  [
    [
      [1, 'put', ['a', 0]],
      [2, 'put', ['b', 0]],
    ],
    'process 2 put "b" into the key as the successor of version 0 (called at event 2, answered at event 3), but process 1 had already put version 1 at event 1.',
  ],
  [
    [
      [1, 'put', ['a', 0]],
      [2, 'get', ['b', 1]],
    ],
    'but nothing had put "b" as the successor of version 0.',
  ],
])('explains the violation %j', (lines, explanation) => {
  expect(check(oneByOne(...lines), 'versioned-kv').counterexample?.explanation).toContain(
    explanation,
  );
});
