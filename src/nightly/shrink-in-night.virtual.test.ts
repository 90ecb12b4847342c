import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readVerdictFile } from '../run/records/folder.ts';
import { listRuns } from '../run/records/list.ts';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { Journal } from './journal.ts';
import { updatePastNights } from './ledger/past-nights.ts';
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
  const end = vi.spyOn(Journal.prototype, 'end');
  onTestFinished(() => end.mockRestore());
  const { page, folder } = await store.night('20m', '--duration', '120s');
  const [bug] = page.bugs;
  expect(bug).toMatchObject({ simplest: { faults: ['crash'], isMinimal: true }, shrink: null });
  expect(bug?.proof).toMatchObject({ source: 'simplest', failed: 5, runs: 5 });

  // The stored night says the same.
  const [stored] = updatePastNights(readNightFolders(results)).ledger.bugs;
  expect(stored?.faults).toEqual(['crash']);
  expect(stored?.reproducers.map(({ source }) => source).sort()).toEqual(['claim', 'simplest']);
  const first = join(folder, stored?.examples[0]?.run ?? '');
  expect(readFileSync(join(first, 'shrunk/scenario.yaml'), 'utf8')).toContain('5 of 5 runs');
  expect(existsSync(join(results, stored?.simplest?.run ?? '', 'report.html'))).toBe(true);
  // The search keeps none of its runs here, whose seeds are large.
  const seeds = listRuns(folder).map(({ run }) => run?.config.seed ?? 0);
  expect(seeds).toEqual(expect.arrayContaining([1, 2, 3, 4]));
  expect(Math.max(...seeds)).toBeLessThan(100);

  expect(readVerdictFile(first)?.phases.at(-1)?.name).toBe('final');
  expect(readVerdictFile(first)?.ending.atNs).toBeLessThan(60e9);
  // A known bug may hide another one, so it ends no random run.
  const random = end.mock.calls.flatMap(([{ job, result }]) =>
    job.chains && !job.tour && result.verdict === 'violation' ? result.playedMs : [],
  );
  expect(new Set(random)).toEqual(new Set([120_000]));
});

/** No read finds a value after such a stop. */
function loseAfter(...kinds: readonly string[]): Flaws {
  const broken = new WeakSet<object>();
  return {
    onStop: ({ set, how }) => kinds.includes(how) && broken.add(set),
    answer: ({ f, set }, proceed) => (f === 'read' && broken.has(set) ? null : proceed()),
  };
}

const keys = { claims: [{ name: 'a', faults: ['crash', 'restart'] }] };

test('a bug that has shown too late for a search is shrunk in the next night, from its old folder', async () => {
  const store = new VirtualStore({ keys, flaws: loseAfter('crash'), operationMs: 400 });
  const first = await store.night('70s', '--duration', '30s');
  expect(first.page.bugs).toMatchObject([{ simplest: null }]);
  // Only the old run's own faults show it now.
  const claims = [{ name: 'a', faults: ['partition'] }];
  store.change({ build: 'later', keys: { claims } });
  const second = await store.night('10m', '--duration', '30s');
  expect(second.page.bugs).toMatchObject([
    { state: 'open', isNew: false, triggers: [['crash']], simplest: { href: expect.any(String) } },
  ]);
});

test('a bug that shows although its scenario passes gets a second one, and a fix must pass both', {
  tags: 'nightly',
}, async () => {
  const store = new VirtualStore({ keys, flaws: loseAfter('crash'), operationMs: 400 });
  await store.night('10m', '--duration', '30s');
  store.change({ build: 'half repaired', flaws: loseAfter('shutdown') });
  const { page } = await store.night('20m', '--duration', '30s');
  expect(page.bugs).toMatchObject([{ state: 'open', triggers: [['crash'], ['restart']] }]);
  store.change({ build: 'repaired', flaws: {} });
  expect((await store.command('repeat', 'lost-write')).stdout).toMatch(
    /^fixed: .* runs of its 2 scenarios and 2 random runs have passed$/m,
  );
});

test('shrink and repeat bring the page of the night up to date, also on other code', async () => {
  const store = new VirtualStore({ keys, flaws: loseAfter('crash'), operationMs: 400 });
  const { folder } = await store.night('70s', '--duration', '30s');
  const readPage = () => readFileSync(join(folder, 'index.html'), 'utf8');
  store.change({ build: 'with more logs' });
  for (const time of ['first', 'second']) {
    await store.command('shrink', 'lost-write');
    const [link = 'none'] = /(?<=href=")[^"]*shrunk[^"]*/.exec(readPage()) ?? [];
    expect(existsSync(join(folder, link)), time).toBe(true);
  }
  store.change({ build: 'repaired', flaws: {} });
  expect(await store.ask('repeat', 'lost-write')).toMatchObject({ result: 'fixed' });
  expect(readPage()).toMatch(/<dt>now<\/dt><dd>fixed: \d+ runs of its scenario and 2 random/);
});
