import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readShrunk } from '../../run/shrink/shrunk-folder.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';

test('a second search goes on from the first, and another failure is kept beside its result', async () => {
  // A crash beside a paused node loses all data, and in the runs of the search, a shutdown causes a segfault.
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
