import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readVerdictFile } from '../../run/records/folder.ts';
import { readShrunk } from '../../run/shrink/shrunk-folder.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

test('a second search goes on from the first, and another failure is kept beside its result', async () => {
  // A crash beside a paused node loses all data, and in the runs of the search, a shutdown causes a
  // segfault.
  const flaws: Flaws = {
    onStop: ({ set, how, replica }) => {
      if (how === 'shutdown' && set.config.seed !== 1) replica.exit(139);
      if (how === 'crash' && set.replicas.some(({ isPaused }) => isPaused)) set.forget();
    },
  };
  const store = new VirtualStore({ flaws, operationMs: 300 });
  const steps = [
    { skew: { target: 'n1', offset: '1s' }, for: '1s' },
    { wait: '1s', restart: 'n3' },
    { wait: '2s', pause: 'n2', for: '2s' },
    { wait: '1s', crash: 'n3', for: '1s' },
  ];
  const { folder } = await store.run({ steps });

  const first = await store.command('shrink', folder, '--budget', '150s');
  expect(first.stdout, first.stderr).toMatch(/also .*SIGSEGV.*reproduced {2}2 faults are enough/s);
  const [, report = ''] = /also .*\n +(\S+report.html)/.exec(first.stdout) ?? [];
  expect(existsSync(report), report).toBe(true);

  const second = await store.command('shrink', folder);
  expect(second.stderr).toMatch(/run 1 {2}pause \+ crash every/);
  expect(second.stdout).toMatch(/minimal +2 faults are enough/);
  expect(existsSync(join(folder, readShrunk(folder)?.run ?? '', 'report.html'))).toBe(true);
});

test('only one whole run shows that the loss of a scenario lasts, and repeat needs none', async () => {
  const wasWhole: boolean[] = [];
  const store = new VirtualStore({
    flaws: { onStop: ({ set, how }) => how === 'crash' && set.forget() },
    offers: ['state'],
    keys: { faults: ['crash'] },
    operationMs: 300,
    onCluster: (cluster) => {
      const at = wasWhole.push(false) - 1;
      // A run that has ended early does not wait for its nodes.
      const waitForRestarts = cluster.waitForRestarts.bind(cluster);
      cluster.waitForRestarts = (stop) => {
        wasWhole[at] ||= !stop.stopped;
        return waitForRestarts(stop);
      };
    },
  });
  const { folder } = await store.run({ steps: [{ wait: '5s', crash: 'n3', for: '1s' }], keys: 20 });
  wasWhole.length = 0;
  const { stderr } = await store.command('shrink', folder);
  const tries = stderr.match(/run \d+ {2}(?!.*\.\.\.$).*/gm) ?? [];
  const failed = wasWhole.filter((_, i) => !tries[i]?.includes('passed'));
  expect(stderr).not.toContain('left no wrong data behind');
  expect(failed.length).toBeGreaterThan(3);
  expect(failed.filter(Boolean)).toHaveLength(1);
  const shrunk = readVerdictFile(join(folder, readShrunk(folder)?.run ?? ''));
  expect(shrunk?.symptoms?.[0]).toMatchObject({ kind: 'lost write', isLasting: true });

  await store.night('5m');
  wasWhole.length = 0;
  expect((await store.command('repeat', 'lost-write')).exitCode).toBe(1);
  expect(new Set(wasWhole)).toEqual(new Set([false]));
});
