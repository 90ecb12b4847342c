import { expect, test } from 'vitest';
import type { Json } from '../../core/history/event.ts';
import { paired } from '../../core/history/operations.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { checkGuarantee } from './check-guarantee.ts';
import { pnCounter } from './counters.ts';

const LARGE = 2 ** 52 + 1;

/** Checks adds, one after the other, and a final read. */
function judge(adds: readonly (number | string)[], answer: Json): string {
  const lines = [...adds.map((amount) => `add ${amount}`), `read ${JSON.stringify(answer)}`];
  const text = lines.map((line, at) => `${at} ${2 * at} ${2 * at + 1} ${line}`).join('\n');
  const extras = new Map([[2 * adds.length, { 'final?': true }]]);
  return checkGuarantee({ ...paired(historyOf(text)), extras }, pnCounter).result.verdict;
}

test('sums beyond 2^53 are exact', () => {
  expect(judge([LARGE, LARGE, LARGE], '13510798882111491')).toBe('valid');
  expect(judge([LARGE, LARGE, LARGE], '13510798882111492')).toBe('violation');
  expect(judge([LARGE, LARGE, `${LARGE} info`], '13510798882111491')).toBe('valid');
  expect(judge([LARGE, LARGE, LARGE, -LARGE, -LARGE], LARGE)).toBe('valid');
  expect(judge([LARGE, LARGE, LARGE, -LARGE, -LARGE], LARGE + 1)).toBe('violation');
});

test('a sum that may have been rounded is refused, and a small one as text is wrong', () => {
  expect(() => judge([LARGE, LARGE, LARGE], 3 * LARGE)).toThrow('integers below 2^53');
  expect(judge([5], '5')).toBe('violation');
});

test('null is the sum 0, and no wildcard', () => {
  expect(judge(['2 info'], null)).toBe('valid');
  expect(judge([2], null)).toBe('violation');
});
