import { execFileSync, spawn } from 'node:child_process';
import { connect, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';

test.each([
  ['set a timer', () => setTimeout(() => {}, 1)],
  ['set a timer', () => sleep(1)],
  ['start a process', () => spawn('true')],
  ['start a process', () => execFileSync('true')],
  ['start a thread', () => new Worker('', { eval: true })],
  ['open a socket', () => createServer().listen(0, '127.0.0.1')],
  ['open a socket', () => connect(1, '127.0.0.1')],
])('a slow test must not %s', (what, attempt) => {
  expect(attempt).toThrow(`must not ${what}. Rename its file`);
});

test('the clock of a slow test is the CPU time of its process', () => {
  const readCpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;
  const times = [readCpuMs(), performance.now(), readCpuMs()];
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});
