import { expect, test } from 'vitest';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { findLongestWritePause } from './write-pauses.ts';

test.each([
  [
    'nobody tries between two writes',
    '0 0 10 write 1 \n 1 500 510 read 1 \n 0 3000 3020 write 2',
    [3000, 3020],
  ],
  [
    'failed writes follow each other',
    '0 0 10 write 1 \n 0 100 110 write 2 fail \n 0 900 1900 write 3 info \n 1 2000 2010 write 4',
    [100, 2010],
  ],
  ['clients give up for a while', '0 100 600 write 1 fail \n 0 5000 5010 write 2', [100, 600]],
  ['another write is under way', '0 0 900 write 1 \n 1 100 200 cas 7 8 mismatch', [200, 900]],
  ['no write ever succeeds', '0 100 600 write 1 info', [100, 600]],
])('the longest time without a write, if %s', (_, text, expectedMs) => {
  const pause = findLongestWritePause(historyOf(text), ['read']);
  expect(pause?.map((ns) => ns / 1e6)).toEqual(expectedMs);
});
