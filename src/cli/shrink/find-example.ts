/** Finds the run that the argument of `shrink` names, and the night that should learn the result. */
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { ShrunkExample } from '../../nightly/bugs/enter-search.ts';
import { findBug, findNamedBug, listSymptoms } from '../../nightly/bugs/identity.ts';
import { makeClaimReproducer, restoreClaim } from '../../nightly/bugs/reproducers.ts';
import { DEFAULT_CLAIM } from '../../nightly/claims/claim.ts';
import { type Books, keepBooks, readBooks } from '../../nightly/ledger/books.ts';
import { readNightFolder, readNightFolders, type StoredNight } from '../../nightly/night-folder.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { findRun } from '../../run/records/list.ts';
import { readStore, readVersion, type StoreFlags } from '../nightly/store.ts';
import { findNamedRun, groupByStore } from '../repeat/find-subject.ts';

/**
 * The folder of a run, or of the first example of a bug.
 *
 * @throws UsageError if there is neither
 */
export function findExample(name: string | undefined, results: string): string {
  if (name === undefined || existsSync(name)) return findRun(name, results);
  const bugs = groupByStore(readNightFolders(results)).flatMap(
    (nights) => keepBooks(nights).ledger.bugs,
  );
  const bug = findNamedBug(bugs.toReversed(), name.trim().toLowerCase());
  if (bugs.length === 0) return findRun(name, results);
  if (bug === undefined)
    return findNamedRun(
      name,
      results,
      bugs.map((one) => one.name),
    );
  const folders = bug.examples.flatMap(({ night, run }) =>
    run === null ? [] : join(results, night, run),
  );
  const kept = folders.filter((one) => existsSync(join(one, RUN_FILES.verdict)));
  // A search goes on from the run that has its last result.
  const folder =
    kept.find((one) => join(results, bug.simplest?.run ?? '', '../..') === one) ?? kept[0];
  if (folder !== undefined) return folder;
  throw new UsageError(
    `no run of ${bug.name} is left in '${results}'. Pass the whole artifact of its night as --results.`,
  );
}

/**
 * The bug of a run, if the latest night has made that run with the store as it is now. Only then do more
 * runs belong in that night's counts.
 */
export async function findInLastNight(
  folder: string,
  name: string,
  flags: StoreFlags,
): Promise<(ShrunkExample & Books & { readonly last: StoredNight }) | null> {
  const own = readNightFolder(resolve(folder, '..'));
  const line = own?.failures.find(({ run }) => run === basename(folder));
  if (!own?.night.endedAt || line?.facts?.symptoms === undefined) return null;
  const store = await readStore(flags, true);
  const books = readBooks(resolve(folder, '../..'), store);
  const { last, ledger } = books;
  const shown = listSymptoms(line).flatMap((found) => findBug(ledger.bugs, line, found) ?? []);
  const bug = findNamedBug(shown, name.trim().toLowerCase()) ?? shown[0];
  if (bug === undefined || last?.folder !== own.folder) return null;
  if ((await readVersion(store)).version !== last.night.version) return null;
  const claim = restoreClaim(store.claims, makeClaimReproducer(line)) ?? DEFAULT_CLAIM;
  return { ...books, last, bug: bug.name, line, claim };
}
