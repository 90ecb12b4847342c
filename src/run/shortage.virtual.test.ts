import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ShortageError, UsageError } from '../base/errors.ts';
import type { Cluster } from '../contract/system.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';

const SHORTAGE = new ShortageError(
  'the engine is running out of memory: 9 MiB were left. Add some.',
);

/** Lets a cluster report a shortage after this time. */
const runShortAfter = (ms: number) => (cluster: Cluster) => {
  const start = cluster.start.bind(cluster);
  const failure = new Promise((resolve) => {
    cluster.start = async () => {
      await start();
      void cluster.clock.sleep(ms).then(() => resolve(SHORTAGE));
    };
  });
  Object.assign(cluster, { failure, kernel: '6.1.0' });
};

test('a shortage ends a run as an error, and its records name the kernel', async () => {
  const { folder, verdict } = await new VirtualStore({ onCluster: runShortAfter(5000) }).run();
  expect(verdict).toMatchObject({ verdict: 'error', summary: SHORTAGE.message });
  expect(readFileSync(join(folder, 'observations.jsonl'), 'utf8')).toContain('"kernel":"6.1.0"');
});

test('a wrong answer before a shortage stays a violation', async () => {
  const store = new VirtualStore({ onCluster: runShortAfter(15_000) });
  const { verdict } = await store.run({ settings: { reads: 'local' } });
  expect(verdict).toMatchObject({ verdict: 'violation', shortage: SHORTAGE.message });
});

test("what fails because of a shortage is not the user's mistake", async () => {
  const failure = Promise.resolve(SHORTAGE);
  const start = () => Promise.reject(new UsageError('n1 took no write'));
  const store = new VirtualStore({
    onCluster: (cluster) => Object.assign(cluster, { failure, start }),
  });
  expect((await store.run()).verdict).toMatchObject({ summary: SHORTAGE.message });
});

test('a night stops at the second shortage in a row', async () => {
  let runs = 0;
  const onCluster = (cluster: Cluster) => {
    runs += 1;
    runShortAfter(10)(cluster);
  };
  const { page } = await new VirtualStore({ onCluster }).night('1h');
  expect(runs).toBe(2);
  expect(page.sentence).toMatch(/^error: the night stopped, because .* 9 MiB were left/);
});
