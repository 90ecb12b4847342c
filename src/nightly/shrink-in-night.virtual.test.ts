import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readVerdictFile } from '../run/records/folder.ts';
import { listRuns } from '../run/records/list.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { keepBooks } from './ledger/books.ts';
import { readNightFolders } from './night-folder.ts';

test('a night ends the run with a new bug early, shrinks it, and measures it with the short scenario', async () => {
  const store = new VirtualStore({
    keys: { claims: [{ name: 'Linearizable', faults: ['partition', 'pause', 'crash'] }] },
    flaws: {
      answer: ({ f, set }, proceed) => (f === 'read' && set.hasRestarted ? null : proceed()),
    },
    operationMs: 300,
  });
  const { results } = store;
  const { page, folder } = await store.night('10m', '--duration', '120s');
  const [bug] = page.bugs;
  expect(bug).toMatchObject({ simplest: { faults: ['crash'], isMinimal: true }, shrink: null });
  expect(bug?.proof).toMatchObject({ source: 'simplest', failed: 5, runs: 5 });

  // The stored night says the same.
  const [stored] = keepBooks(readNightFolders(results)).ledger.bugs;
  expect(stored?.faults).toEqual(['crash']);
  expect(stored?.reproducers.map(({ source }) => source).sort()).toEqual([
    'claim',
    'original',
    'simplest',
  ]);
  const [first = '', second = ''] =
    stored?.examples.map(({ run }) => join(folder, run ?? '')) ?? [];
  expect(readFileSync(join(first, 'shrunk/scenario.yaml'), 'utf8')).toContain('5 of 5 runs');
  expect(existsSync(join(results, stored?.simplest?.run ?? '', 'report.html'))).toBe(true);
  // The search keeps none of its runs here.
  expect(
    listRuns(folder)
      .map(({ run }) => run?.config.seed)
      .sort(),
  ).toEqual([1, 2, 3, 4]);

  expect(readVerdictFile(first)?.phases.at(-1)?.name).toBe('final');
  expect(readVerdictFile(first)?.ending.atNs).toBeLessThan(60e9);
  // A known bug may hide another one, so it ends no run.
  expect(readVerdictFile(second)?.ending.atNs).toBeGreaterThan(120e9);
});
