/** Finds the run that the argument of `shrink` names, and gives its bug the result. */
import { existsSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { getTraits } from '../../contract/runtime.ts';
import { enterSearch, recordSearch, type ShrunkExample } from '../../nightly/bugs/enter-search.ts';
import { findBug, findNamedBug, listSymptoms } from '../../nightly/bugs/identity.ts';
import { makeClaimReproducer, restoreClaim } from '../../nightly/bugs/reproducers.ts';
import { DEFAULT_CLAIM } from '../../nightly/claims/claim.ts';
import { Journal } from '../../nightly/journal.ts';
import {
  isGoingOn,
  type PastNights,
  readAllPastNights,
  readPastNights,
} from '../../nightly/ledger/past-nights.ts';
import { addRepeats, readNightFolder, type StoredNight } from '../../nightly/night-folder.ts';
import { updatePage } from '../../nightly/pages/update-page.ts';
import { type Bug, NIGHT_FORMAT, pickVersion, type Version } from '../../nightly/records.ts';
import type { PlayedOutcome } from '../../nightly/runs/shrink-played.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { findRun } from '../../run/records/list.ts';
import { type ClaimedStore, readStore, readVersion, type StoreFlags } from '../nightly/store.ts';
import { findNamedRun } from '../repeat/find-subject.ts';

/**
 * The folder of a run, or of the first example of a bug.
 *
 * @throws UsageError if there is neither
 */
export function findExample(name: string | undefined, results: string): string {
  if (name === undefined || existsSync(name)) return findRun(name, results);
  const bugs = readAllPastNights(results).flatMap(({ ledger }) => ledger.bugs);
  const bug = findNamedBug(bugs.toReversed(), name.trim().toLowerCase());
  if (bugs.length === 0) return findRun(name, results);
  if (bug === undefined)
    return findNamedRun(
      name,
      results,
      bugs.map((known) => known.name),
    );
  const folders = bug.examples.flatMap(({ night, run }) =>
    run === null ? [] : join(results, night, run),
  );
  const kept = folders.filter((path) => existsSync(join(path, RUN_FILES.verdict)));
  // A search goes on from the run that has its last result.
  const folder =
    kept.find((path) => join(results, bug.simplest?.run ?? '', '../..') === path) ?? kept[0];
  if (folder !== undefined) return folder;
  throw new UsageError(
    `no run of ${bug.name} is left in '${results}'. Pass the whole artifact of its night as --results.`,
  );
}

/** A run of a night, its bug, and the store as it is now. */
export interface NightExample extends ShrunkExample {
  readonly pastNights: PastNights & { readonly last: StoredNight };
  readonly store: ClaimedStore;
  readonly version: Version;
}

/** Null if no night of this store has made the run, or if a night is going on. */
export async function findInNights(
  folder: string,
  name: string,
  flags: StoreFlags,
): Promise<NightExample | null> {
  const own = readNightFolder(resolve(folder, '..'));
  const line = own?.failures.find(({ run }) => run === basename(folder));
  if (!own || line?.facts?.symptoms === undefined) return null;
  const store = await readStore(flags, true);
  const pastNights = readPastNights(resolve(folder, '../..'), store);
  const { last, ledger } = pastNights;
  const isExample = ({ examples }: Bug) =>
    examples.some(({ night, run }) => night === basename(own.folder) && run === line.run);
  const shown = [
    ...listSymptoms(line).flatMap((found) => findBug(ledger.bugs, line, found) ?? []),
    ...ledger.bugs.filter(isExample),
  ];
  const bug = findNamedBug(shown, name.trim().toLowerCase()) ?? shown[0];
  const isCounted = ledger.nights.some((night) => night.name === basename(own.folder));
  if (bug === undefined || !isCounted || last === null || isGoingOn(last)) return null;
  const claim = restoreClaim(store.claims, makeClaimReproducer(line)) ?? DEFAULT_CLAIM;
  const version = pickVersion(await readVersion(store));
  return {
    pastNights: { ...pastNights, last },
    store,
    version,
    bug: bug.name,
    line,
    claim,
    folder: resolve(folder),
  };
}

/** Gives a bug the result of a search, and brings the page of the last night up to date. */
export function saveSearch(example: NightExample, outcome: PlayedOutcome): void {
  const { pastNights, store, line, version } = example;
  const { night, folder } = pastNights.last;
  // Only with the night's own version do all runs of the search belong in its counts.
  const isNightsOwn =
    night.format === NIGHT_FORMAT && night.endedAt !== null && night.version === version.version;
  if (isNightsOwn && !getTraits(line).isRepeatable)
    enterSearch(new Journal(pastNights.last, pastNights.before), example, outcome);
  else addRepeats(folder, recordSearch(example, outcome, version, pastNights.ledger.bugs));
  updatePage(dirname(folder), store);
}
