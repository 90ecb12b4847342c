import { expect, test } from 'vitest';
import type { Operation } from '../../history/operation.ts';
import { modelByName } from '../../models/index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { TestCase } from '../../testing/trials/test-case.ts';
import { lockEngine } from './lock.ts';

const RELEASED = '0 1 2 acquire \n 0 3 4 release \n 1 5 6 acquire mismatch';
const NEXT = '3 7 8 acquire \n 3 9 10 release \n 2 1 20 acquire';

test.each<[string, string, 'valid' | 'violation', number[]]>([
  ['an acquire in a section', '0 1 2 acquire \n 1 3 4 acquire mismatch', 'valid', [0, 2]],
  ['an acquire before a late answer', '0 1 9 acquire \n 1 3 4 acquire mismatch', 'valid', [0, 1]],
  ['an acquire after a crashed one', `${RELEASED} \n 2 1 9 acquire info`, 'valid', [0, 3, 1, 5]],
  [
    'a release after another',
    '0 1 2 acquire \n 0 3 4 release \n 0 5 6 release mismatch',
    'valid',
    [0, 2, 4],
  ],
  ['an acquire of a free lock', RELEASED, 'violation', [0, 2, 4]],
  [
    'a release by the holder',
    '0 1 2 acquire \n 0 3 4 release mismatch \n 0 5 6 release',
    'violation',
    [0, 2],
  ],
  // Process 2 could have held the lock then, if process 3 had not acquired it afterwards.
  ['an acquire before the next', `${RELEASED} \n ${NEXT}`, 'violation', [0, 3, 5, 7]],
])('decides histories with refused operations: %s', (_, text, verdict, ids) => {
  const history = historyOf(text).map((event) =>
    event.type === 'fail'
      ? { ...event, error: event.f === 'acquire' ? 'locked' : 'not-held' }
      : event,
  );
  const decision = lockEngine.decide(new TestCase(history, modelByName('lock')).subject);
  expect(decision?.verdict).toBe(verdict);
  if (decision?.verdict === 'valid') expect(decision.order).toEqual(ids);
  else expect(decision?.culprits.toSorted((a, b) => a - b)).toEqual(ids);
});

test.each(['ok', 'mismatch'] as const)('takes 300,000 operations of one process: %s', (outcome) => {
  const operations = Array.from({ length: 300_000 }, (_, id): Operation => {
    const f = id % 2 === 0 || outcome === 'mismatch' ? 'acquire' : 'release';
    const times = { callAt: 2 * id, returnAt: 2 * id + 1 };
    const values = { key: null, input: undefined, output: undefined };
    return { id, process: 0, f, outcome: id === 0 ? 'ok' : outcome, ...times, ...values };
  });
  const decision = lockEngine.decide({ key: null, operations, clock: 'index' });
  expect(decision?.verdict === 'valid' && decision.order.length).toBe(operations.length);
});
