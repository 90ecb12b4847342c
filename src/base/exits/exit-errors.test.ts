import { expect, test } from 'vitest';
import { blameFailedRestart, describeLogEnd } from './exit-errors.ts';

const TRACE = Array.from({ length: 300 }, (_, i) => `\tat frame ${i}`);
const END = { what: 'n1 exited with code 1', hasExited: true };
const LAST = TRACE.slice(-20).join('\n');

test('a full disk is shown and blamed, although a long stack trace follows', () => {
  const log = ['starting', 'IOException: No space left on device', ...TRACE];
  expect(describeLogEnd(log)).toBe(
    `The end of its log:\nIOException: No space left on device\n…\n${LAST}`,
  );
  expect(blameFailedRestart(1, END, log).name).toBe('HarnessError');
});

test('the store is blamed for any other exception', () => {
  const log = ['IOException: bad checksum', ...TRACE];
  expect(describeLogEnd(log)).toBe(`The end of its log:\n${LAST}`);
  expect(blameFailedRestart(1, END, log).name).toBe('RestartError');
});
