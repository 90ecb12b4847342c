import { existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { modelByName, withInitialValue, withInitialValues } from '../../core/models/index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import {
  syntheticHistory,
  withFewValues,
  withStaleRead,
} from '../../testing/histories/synthetic.ts';
import { checkWithWorkers } from './check-with-workers.ts';

const folder = mkdtempSync(join(tmpdir(), 'splitbrain-workers-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Makes values repeat, so that no engine can decide the history. */
function repeatValues(history: readonly HistoryEvent[], values: number): HistoryEvent[] {
  const small = (value: unknown) => (typeof value === 'number' ? value % values : value);
  return history.map((event) => {
    const { value } = event;
    const repeated = Array.isArray(value) ? value.map(small) : small(value);
    return value === undefined ? event : { ...event, value: repeated as never };
  });
}

const hard = repeatValues(
  syntheticHistory({ operations: 3_000, clients: 50, keys: 6, infoPerMille: 0, seed: 3 }),
  40,
);
/** Four keys, each with too many orders to search. */
const endless = repeatValues(
  syntheticHistory({ operations: 4_000, clients: 100, keys: 4, infoPerMille: 0, seed: 7 }),
  60,
);

/**
 * A module for threads that runs the code. It also writes to a file all the time, to show that it
 * runs. The code can do that with `beat()`.
 */
function workerRunning(code: string): {
  readonly url: URL;
  readonly hasStarted: () => boolean;
  readonly isRunning: () => Promise<boolean>;
} {
  const heartbeats = join(folder, `heartbeats-${code.length}`);
  const file = join(folder, `worker-${code.length}.mjs`);
  writeFileSync(
    file,
    `import { appendFileSync } from 'node:fs';
    const beat = () => appendFileSync(${JSON.stringify(heartbeats)}, '.');
    beat();
    setInterval(beat, 5);
    export default async (task) => { ${code} };`,
  );
  return {
    url: pathToFileURL(file),
    hasStarted: () => existsSync(heartbeats),
    isRunning: async () => {
      const before = statSync(heartbeats).size;
      await sleep(300);
      return statSync(heartbeats).size > before;
    },
  };
}

const FOREVER = 'await new Promise(() => undefined)';
const BUSY = 'for (;;) beat()';

test('several threads give the same result as one', async () => {
  const options = { aloneMs: 0, threads: 2, timeLimitMs: 60_000 };
  const small = syntheticHistory({
    operations: 400,
    clients: 5,
    keys: 10,
    infoPerMille: 10,
    seed: 21,
  });
  const started = withInitialValue('cas-register', 3);
  for (const [history, model] of [
    [small, 'cas-register'],
    [withStaleRead(small), 'cas-register'],
    [repeatValues(small, 7), 'cas-register'],
    [repeatValues(small, 7), started],
    [
      repeatValues(small, 7),
      withInitialValues(withInitialValues(started, 'any'), { k0: 3, k1: 4 }),
    ],
  ] as const) {
    const expected = check(history, model, { stopAtViolation: false });
    const result = await checkWithWorkers(history, model, {
      ...options,
      stopAtViolation: false,
    });
    expect(result.verdict).toBe(expected.verdict);
    const summarize = (checked: typeof result) =>
      checked.results.map(({ key, verdict, operations }) => ({ key, verdict, operations }));
    expect(summarize(result)).toEqual(summarize(expected));
    expect(result).toMatchObject({ engine: expected.engine, operations: expected.operations });
  }
});

test('no thread is started for an easy history or for a single object', async () => {
  const missing = { worker: new URL('file:///there/is/no/worker.js'), timeLimitMs: 400 };
  const easy = historyOf('0 1 2 write 1 \n 1 3 4 read 1');
  expect(await checkWithWorkers(easy, 'register', missing)).toMatchObject({ verdict: 'valid' });
  const oneKey = endless.filter(({ key }) => key === 'k1');
  const { verdict } = await checkWithWorkers(oneKey, 'cas-register', { ...missing, aloneMs: 50 });
  expect(verdict).toBe('inconclusive');
});

test('threads that do not stop are ended after the time limit', async () => {
  for (const code of [FOREVER, BUSY]) {
    const { url, hasStarted, isRunning } = workerRunning(code);
    // On a busy machine, time can run out before any thread has started.
    for (let timeLimitMs = 500; !hasStarted(); timeLimitMs *= 2) {
      const result = await checkWithWorkers(endless, 'cas-register', {
        worker: url,
        aloneMs: 20,
        threads: 2,
        timeLimitMs,
      });
      expect(result.verdict).toBe('inconclusive');
      expect(result.exhausted).toContain(`the time limit of ${timeLimitMs} ms was reached`);
    }
    expect(await isRunning()).toBe(false);
  }
});

test('searches in threads respect the time and memory limits', async () => {
  const options = { aloneMs: 20, threads: 2 };
  const late = await checkWithWorkers(endless, 'cas-register', { ...options, timeLimitMs: 1_500 });
  expect(late).toMatchObject({ verdict: 'inconclusive', partitions: 4 });
  expect(late.exhausted).toContain('the time limit of 1500 ms was reached');
  const full = await checkWithWorkers(endless, 'cas-register', {
    ...options,
    aloneMs: 0,
    timeLimitMs: 3_000,
    memoryLimitBytes: 400_000,
  });
  expect(full.verdict).toBe('inconclusive');
  const reasons = full.results.map(({ exhausted }) => exhausted);
  expect(reasons.join()).toContain('the memory limit of 400000 bytes was reached');
});

test('the first violation stops the other threads', async () => {
  const stale = withStaleRead(
    syntheticHistory({ operations: 60, clients: 3, keys: 1, infoPerMille: 0, seed: 5 }),
  );
  const later = stale.map((event) => ({
    ...event,
    index: event.index + endless.length,
    time: (event.time ?? 0) + (endless.at(-1)?.time ?? 0),
    key: 'other',
  }));
  const result = await checkWithWorkers([...endless, ...later], 'cas-register', {
    aloneMs: 0,
    threads: 2,
    timeLimitMs: 500_000,
  });
  expect(result).toMatchObject({ verdict: 'violation', counterexample: { key: 'other' } });
  const others = result.results.filter(({ key }) => key !== 'other');
  expect(others.map(({ exhausted }) => exhausted)).toEqual(
    Array(4).fill(expect.stringContaining('stopped at the violation of another')),
  );
});

test('an error in a thread rejects the check, and an abort ends all threads', async () => {
  const options = { aloneMs: 20, threads: 2, timeLimitMs: 60_000 };
  const broken = workerRunning("throw new Error('internal error: this went wrong')");
  await expect(
    checkWithWorkers(endless, 'cas-register', { ...options, worker: broken.url }),
  ).rejects.toThrow('internal error: this went wrong');
  expect(await broken.isRunning()).toBe(false);
  const stuck = workerRunning(`${FOREVER} /* until it is aborted */`);
  const abort = new AbortController();
  const checked = checkWithWorkers(endless, 'cas-register', {
    ...options,
    worker: stuck.url,
    signal: abort.signal,
  });
  while (!stuck.hasStarted()) await sleep(20);
  abort.abort(new Error('no longer needed'));
  await expect(checked).rejects.toThrow('no longer needed');
  expect(await stuck.isRunning()).toBe(false);
});

test('an abort also ends the check of a custom model', async () => {
  const custom = { ...modelByName('cas-register'), name: 'my register' };
  const signal = AbortSignal.abort(new Error('no longer needed'));
  const options = { signal, timeLimitMs: 5_000 };
  await expect(checkWithWorkers(endless, custom, options)).rejects.toThrow('no longer needed');
});

test('threads decide hard objects', async () => {
  const options = { aloneMs: 0, threads: 2, timeLimitMs: 500_000 };
  const { results } = await checkWithWorkers(hard, 'cas-register', options);
  expect(results).toMatchObject(Array(6).fill({ verdict: 'valid', engine: 'search' }));
  // Without threads, it would not have been decided.
  const worker = workerRunning("throw new Error('a thread was asked')").url;
  await expect(checkWithWorkers(hard, 'cas-register', { ...options, worker })).rejects.toThrow(
    'a thread was asked',
  );
});

test('threads import a custom model from its module', async () => {
  const module = join(folder, 'model.mjs');
  const mark = join(folder, 'imported in a thread');
  writeFileSync(
    module,
    `import { writeFileSync } from 'node:fs';
    import { threadId } from 'node:worker_threads';
    writeFileSync(${JSON.stringify(mark)}, threadId + ' ', { flag: 'a' });
    export default {
      name: 'mine',
      init: () => null,
      isPure: ({ f }) => f === 'read',
      step: (held, { f, input, output }) =>
        f !== 'read' ? input : output === held ? held : Symbol.for('splitbrain.refused'),
    };`,
  );
  const plan = { operations: 600, clients: 8, keys: 2, infoPerMille: 20, seed: 3 };
  const history = withFewValues(syntheticHistory(plan), 9);
  const options = { aloneMs: 0, threads: 2, timeLimitMs: 500_000 };
  const { results } = await checkWithWorkers(history, pathToFileURL(module), options);
  expect(results).toMatchObject([{ verdict: 'valid' }, { verdict: 'valid' }]);
  expect(new Set(readFileSync(mark, 'utf8').trim().split(' ')).size).toBeGreaterThan(1);
});
