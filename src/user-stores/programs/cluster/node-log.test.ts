import { expect, test } from 'vitest';
import { NodeLog } from './node-log.ts';

const frames = (indent: string) => Array.from({ length: 30 }, (_, i) => `${indent}frame ${i}`);

test.each([
  ['Go', ['2026/12/24 started', 'panic: no leader', '', 'goroutine 1:', ...frames('\t')]],
  ['Node', ['/x.mjs:3', '    throw', '', 'Error: no leader', ...frames('    at ')]],
  ['Python', ['Traceback:', ...frames('  File '), 'ValueError: no leader']],
  ['any program', ['one', 'two', 'no leader']],
])('the log of %s shows why it ended', (_, lines) => {
  const log = new NodeLog(null, () => 0);
  for (const line of lines) log.write(Buffer.from(`${line}\n`));
  expect(log.describe()).toMatch(/no leader/);
  expect(log.describe().split('\n').length).toBeLessThanOrEqual(6);
});

test('the end of a log has its last lines, and an error before them', () => {
  const log = new NodeLog(null, () => 0);
  log.write(Buffer.from(['Error: no epoch', ...frames('  at '), 'giving up'].join('\n')));
  expect(log.listLastLines().join('\n')).toMatch(
    /^Error: no epoch\n…\n {2}at frame 21\n.*\ngiving up$/s,
  );
});

test.each([
  [1, 'KeyError: 7'],
  [500, undefined],
])('with a message %i ms after a traceback, the reason of an exit is %s', (delayMs, reason) => {
  let nowMs = 1000;
  const log = new NodeLog(null, () => nowMs);
  const frame = '  File "a.py", line 9, in <module>';
  log.write(Buffer.from(`Traceback (most recent call last):\n${frame}\nKeyError: 7\n`));
  nowMs += delayMs;
  log.noteMessage();
  expect(log.findUncaught({ what: 'exited with code 1', code: 1 })?.reason).toBe(reason);
});

test('an exception is found when the program has gone on', () => {
  const log = new NodeLog(null, () => 0);
  const write = (line: string) => log.write(Buffer.from(`${line}\n`));
  write('started');
  expect(log.exception).toBe('');
  for (const line of ['Exception in thread 4:', ...frames('  File ').slice(0, 4), 'KeyError: 7']) {
    write(line);
  }
  for (let i = 0; i < 1000; i++) write(`heartbeat ${i}`);
  const lines = log.exception.split('\n');
  expect([lines[0], lines[5]]).toEqual(['Exception in thread 4:', 'KeyError: 7']);
  expect(lines).toHaveLength(12);
});
