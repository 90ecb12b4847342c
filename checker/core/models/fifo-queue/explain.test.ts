import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import type { TimedOperation } from '../../history/timed-operation.ts';

const HINT = '; if this is how an empty queue answers, record null.';

function getExplanation(output: string): string {
  const operations: TimedOperation[] = [
    { f: 'enqueue', input: 'a', callAt: 1, returnAt: 2 },
    { f: 'dequeue', output: 'a', callAt: 3, returnAt: 4 },
    { f: 'dequeue', output, callAt: 5, returnAt: 6 },
  ];
  return check(operations, 'fifo-queue').counterexample?.explanation ?? '';
}

test.each(['', 'leer', 'none', 'EMPTY', 'queue_empty', '-', 'N/A'])(
  'a dequeue of %j may have found nothing',
  (output) => {
    expect(getExplanation(output)).toContain(`was never enqueued${HINT}`);
  },
);

test.each(['b', 'nonempty', 'leerer'])('a dequeue of %j found something', (output) => {
  expect(getExplanation(output)).toMatch(/ was never enqueued\.$/);
});
