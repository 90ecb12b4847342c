import { expect, test } from 'vitest';
import { blameFailedRestart } from '../../base/failed-restart.ts';
import { describeLogEnd } from './log-end.ts';

const TRACE = Array.from({ length: 300 }, (_, i) => `\tat frame ${i}`);
const LAST = TRACE.slice(-20).join('\n');

test('a full disk is shown and blamed, although a long stack trace follows', () => {
  const log = describeLogEnd(['starting', 'IOException: No space left on device', ...TRACE]);
  expect(log).toBe(`The end of its log:\nIOException: No space left on device\n…\n${LAST}`);
  expect(blameFailedRestart(1, log).name).toBe('HarnessError');
});

test('the store is blamed for any other exception', () => {
  const log = describeLogEnd(['IOException: bad checksum', ...TRACE]);
  expect(log).toBe(`The end of its log:\n${LAST}`);
  expect(blameFailedRestart(1, log).name).toBe('RestartError');
});
