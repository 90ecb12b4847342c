import { expect, test } from 'vitest';
import { check } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { renderReport } from '../history-report.ts';
import { dataOf } from '../testing/html.ts';

test('each answer that lacks an earlier write is marked as wrong, and no other', () => {
  const history = historyOf(
    `0 1 2 write 1 \n 0 3 6 write 2 \n 1 4 5 read 1 \n 1 7 8 read 1 \n 1 9 10 read 2
     1 11 12 read 1`,
  );
  expect(dataOf(renderReport(history, check(history, 'register'))).wrong).toEqual([3, 5]);
});
