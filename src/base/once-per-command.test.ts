import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { beforeEach, expect, test, vi } from 'vitest';
import { beginCommand, doOncePerCommand } from './once-per-command.ts';

beforeEach(beginCommand);

const makeWork = () => ({
  key: 'image',
  limitMs: 600_000,
  signal: new AbortController().signal,
  hasResult: async () => true,
  run: vi.fn(async () => {}),
});

test('callers share one piece of work, until its result is gone or another command begins', async () => {
  const work = makeWork();
  await Promise.all([doOncePerCommand(work), doOncePerCommand(work)]);
  expect(work.run).toHaveBeenCalledTimes(1);
  await doOncePerCommand({ ...work, key: 'other' });
  await doOncePerCommand({ ...work, hasResult: async () => false });
  beginCommand();
  await doOncePerCommand(work);
  expect(work.run).toHaveBeenCalledTimes(4);
});

test('work that has failed is tried again', async () => {
  const work = makeWork();
  work.run.mockRejectedValueOnce(new Error('no network'));
  await expect(doOncePerCommand(work)).rejects.toThrow('no network');
  await doOncePerCommand(work);
  expect(work.run).toHaveBeenCalledTimes(2);
});

test('a caller waits for the work of another thread, and does not repeat it', async () => {
  const built = new URL('../../dist/src/base/once-per-command.js', import.meta.url);
  const program = `const { parentPort, workerData } = require('node:worker_threads');
    const run = () => new Promise((end) => parentPort.once('message', end).postMessage('begun'));
    const work = { key: 'image', limitMs: 600000, signal: new AbortController().signal, run };
    import(workerData).then(({ doOncePerCommand }) => doOncePerCommand(work));`;
  const thread = new Worker(program, { eval: true, execArgv: [], workerData: built.href });
  await once(thread, 'message');
  const work = makeWork();
  const waiting = doOncePerCommand(work);
  thread.postMessage('end');
  await waiting;
  expect(work.run).not.toHaveBeenCalled();
});
