import { expect, test } from 'vitest';
import { check } from '../../../../checker/index.ts';
import { historyOf } from '../../../../checker/testing/histories/history-of.ts';
import { summarizeCheck } from '../../../run/findings/check-summary.ts';
import { renderReport } from '../../history-report.ts';
import { textsOf } from '../../testing/html.ts';
import { operationsOf } from '../operations.ts';
import { completeProof } from './proof.ts';

/** A read misses a write, and later another read returns a value that nobody wrote. */
const history = historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 1 5 6 read 1 \n 1 7 8 read 9');
const result = check(history, 'cas-register');

test('the title of a history fits the answer that its steps blame', () => {
  const [title] = textsOf(renderReport(history, result), 'h1');
  expect(title).toBe('A read missed an earlier write');
});

test('the steps of a run that is named after an unwritten value show that value', () => {
  const summary = summarizeCheck(result, () => 0);
  expect(summary.counterexamples[0]?.violatingOperation).toBe(4);
  const shown = completeProof(summary, operationsOf(history), 'value never written');
  expect(shown.check.counterexamples).toMatchObject([{ conflictingOperations: [6] }]);
  expect(shown.isReplaced).toBe(true);
});
