import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { inflect } from '../../../checker/plural.ts';
import { UsageError } from '../../base/errors.ts';
import { thisProcess } from '../../base/process-identity.ts';
import { moveScenario } from '../../report/shown-commands.ts';
import { writeReport } from '../../report/write.ts';
import { joinCoverage } from '../../run/findings/coverage.ts';
import { joinLogWarnings } from '../../run/findings/log-warnings.ts';
import { foldersIn, RUN_FILES, unwritable, writeJson } from '../../run/records/folder.ts';
import { listSingleRuns } from '../../run/records/list.ts';
import { findKnownAtStart } from '../bugs/bug-status.ts';
import { addRunCounts } from '../bugs/reproducers.ts';
import { selectClaim } from '../claims/only-claim.ts';
import { recoverFailures } from '../ledger/damaged-nights.ts';
import { enterNight } from '../ledger/ledger-writer.ts';
import { handOver, isGoingOn, readPastNights } from '../ledger/past-nights.ts';
import { upgradeNight } from '../migration/migrate-night.ts';
import {
  makeNightFolder,
  readNightFolder,
  readNightFolders,
  type StoredNight,
  saveFailures,
} from '../night-folder.ts';
import type { NightOutcome } from '../pages/live-page.ts';
import { recordLatest, recordResult, writeIndex } from '../pages/page.ts';
import type { NightRecord, Tally } from '../records.ts';
import { readRuns, saveRuns } from '../run-list.ts';
import type { StoreDeclarations } from '../state/night-state.ts';
import { isNightOf, recordStore, type StoreIdentity } from '../store-identity.ts';
import { joinReasons, sumOf } from '../tally.ts';
import { listSeedRanges } from './shard.ts';

/** The shards to merge into one night, and the claims that they tested. */
export interface MergeRequest {
  readonly results: string;
  /** The folders of the shards, or folders that contain them. */
  readonly folders: readonly string[];
  readonly store: StoreIdentity & StoreDeclarations;
  readonly command: string;
}

/**
 * Merges shards into one night in the results folder, without changing the shards. If some of them
 * were already merged into the last night, the new night replaces that night.
 *
 * @throws UsageError if the shards do not belong together
 */
export function mergeShards(request: MergeRequest): NightOutcome {
  const { results, folders, store, command } = request;
  const shards = latestOfEach(folders.flatMap(findShards)).map(upgradeNight);
  const [first] = shards;
  if (first === undefined)
    throw new UsageError(
      `there are no shards in ${folders.join(', ')}. Pass the results folders of nightly --shard.`,
    );
  checkMatch(store, first, shards);
  const selection = selectClaim(store.claims, first.night.onlyClaim);
  const pastNights = readPastNights(results, store);
  expectOver(pastNights.nights.filter(({ night }) => night.parts === undefined));
  const parts = shards.map(({ night }) => night.startedAt);
  const isMerged = pastNights.last?.night.parts?.some((part) => parts.includes(part)) === true;
  const before = isMerged ? pastNights.last : null;
  const earlier = isMerged ? pastNights.before : pastNights.ledger;
  const merged = earlier.nights.find((entry) => entry.parts?.some((part) => parts.includes(part)));
  if (merged !== undefined) {
    throw new UsageError(
      `these shards were merged into ${join(results, merged.name)}, and later nights have counted them. To merge them again, choose another folder with --results.`,
    );
  }
  const startedAt = parts.toSorted()[0] ?? first.night.startedAt;
  const folder = before?.folder ?? makeNightFolder(results, startedAt);
  const number = earlier.number + 1;
  const night: NightRecord = {
    ...moveCommands(sumOfShards(shards, first.night), folder),
    ...recordStore(store, folder),
    number,
    startedAt,
    parts,
    command,
    bugs: {},
    known: findKnownAtStart(earlier, first.night, { ...store, ...selection }),
    repeats: before?.night.repeats ?? [],
  };
  const failures = moveCommands(
    shards.flatMap((shard) => shard.failures),
    folder,
  );
  try {
    for (const shard of shards) copyRuns(shard.folder, folder);
  } catch (error) {
    // The shards still have everything.
    if (before === undefined) rmSync(folder, { recursive: true, force: true });
    throw unwritable(folder, error);
  }
  saveFailures(folder, failures);
  const runs = shards.flatMap((shard) => readRuns(shard.folder));
  saveRuns(folder, moveCommands(runs, folder));
  const last = recoverFailures({ folder, night, failures, repeats: before?.repeats ?? [] });
  const ledger = enterNight(earlier, last);
  const allNights = { ...pastNights, last, before: earlier, ledger };
  const failure = problemOf(shards);
  const written = writeIndex(allNights, store, failure);
  const result = { ...recordResult(written.page, failure), ...recordLatest(allNights, store) };
  handOver(pastNights, folder, { ...night, ...result });
  return { folder, ...written };
}

/**
 * Writes the reports of a merged night again, because their commands name the folders of the
 * shards.
 */
export async function renewReports(folder: string): Promise<void> {
  for (const run of listSingleRuns(folder)) {
    // If this fails, the copied report still describes the run correctly.
    await writeReport(run.folder).catch(() => {});
  }
}

function findShards(folder: string): readonly StoredNight[] {
  const itself = readNightFolder(folder);
  const nights = itself === null ? readNightFolders(folder) : [itself];
  return nights.filter(({ night }) => night.shard !== undefined);
}

/** A shard that ran again replaces its earlier attempts. */
function latestOfEach(shards: readonly StoredNight[]): readonly StoredNight[] {
  const latest = new Map<number | undefined, StoredNight>();
  const oldestFirst = shards.toSorted((a, b) => a.night.startedAt.localeCompare(b.night.startedAt));
  for (const shard of oldestFirst) latest.set(shard.night.shard?.index, shard);
  return [...latest.values()];
}

/** @throws UsageError if the shards are not parts of the same night of this store */
function checkMatch(
  store: StoreIdentity,
  first: StoredNight,
  shards: readonly StoredNight[],
): void {
  if (!isNightOf(store, first)) {
    const { system } = first.night;
    const tested =
      system === store.name
        ? `another store that is named ${system}`
        : `${system}, not ${store.name}`;
    throw new UsageError(
      `the shards tested ${tested}. Name the store with --system, as you did for the shards.`,
    );
  }
  expectOver(shards);
  for (const { folder, night } of shards) {
    const differs =
      night.shard?.count !== first.night.shard?.count
        ? 'have different shard counts'
        : !isNightOf(store, { folder, night })
          ? 'tested different stores'
          : night.version !== first.night.version
            ? 'tested different versions of the store'
            : night.onlyClaim !== first.night.onlyClaim
              ? 'tested different claims'
              : null;
    if (differs === null) continue;
    throw new UsageError(
      `${first.folder} and ${folder} ${differs}. Merge only shards of one night.`,
    );
  }
}

/** @throws UsageError if a process is still working on one of them */
function expectOver(nights: readonly StoredNight[]): void {
  const busy = nights.find(isGoingOn);
  if (busy === undefined) return;
  throw new UsageError(
    `process ${busy.night.harness.pid} is still working on ${busy.folder}. Wait for it.`,
  );
}

/** Says which shards have not done their part, and how to repeat one; null if all have. */
function problemOf(shards: readonly StoredNight[]): string | null {
  const { shard, command } = shards[0]?.night ?? {};
  if (!shard) return null;
  const { count } = shard;
  const missing = Array.from({ length: count }, (_, i) => i + 1).filter(
    (index) => !shards.some(({ night }) => night.shard?.index === index && night.endedAt !== null),
  );
  if (missing.length === 0) return null;
  const which = missing.map((index) => `${index}/${count}`);
  const noun = inflect(missing.length, 'shard');
  const them = inflect(missing.length, 'it', 'them');
  if (shard.job !== undefined) {
    const failed = shards.find(({ night }) => night.shard?.hasFailed)?.night;
    const why = failed ? `: ${failed.summary}` : '. To see why, look at the pods of the Job.';
    return `${noun} ${which.join(', ')} did not finish${why}`;
  }
  const again = command?.replace(/--shard \S+/, `--shard ${which[0]}`);
  return `${noun} ${which.join(', ')} did not finish. Run ${them} again, then merge again: ${again}`;
}

/**
 * Copies the runs that a shard kept, but none that was interrupted. Their names contain the seed,
 * which only this shard has.
 */
function copyRuns(from: string, to: string): void {
  const runs = foldersIn(from).filter((name) => existsSync(join(from, name, RUN_FILES.report)));
  const scenarios = readdirSync(from).filter((name) => name.startsWith('scenario-'));
  for (const name of [...runs, ...scenarios])
    cpSync(join(from, name), join(to, name), { recursive: true });
  for (const file of runs.map((name) => join(to, name, RUN_FILES.run)).filter(existsSync))
    writeJson(file, moveCommands(JSON.parse(readFileSync(file, 'utf8')), to));
}

/**
 * Points the commands in some records to the scenarios of the merged night, because the shards may
 * be deleted.
 */
function moveCommands<T>(records: T, folder: string): T {
  return JSON.parse(JSON.stringify(records), (key, value) =>
    key === 'command' && typeof value === 'string' ? moveScenario(value, folder) : value,
  );
}

/** Adds up the records of the shards. Times are sums over all machines. */
function sumOfShards(shards: readonly StoredNight[], first: NightRecord): NightRecord {
  const nights = shards.map(({ night }) => night);
  const sum = (pick: (night: NightRecord) => number) =>
    nights.reduce((total, night) => total + pick(night), 0);
  const { shard: _, ...shared } = first;
  return {
    ...shared,
    endedAt:
      nights
        .flatMap(({ endedAt }) => endedAt ?? [])
        .toSorted()
        .at(-1) ?? null,
    harness: thisProcess(),
    budgetMs: sum(({ budgetMs }) => budgetMs),
    spentMs: sum(({ spentMs }) => spentMs),
    busyMs: sum(({ busyMs }) => busyMs),
    seeds: sum(({ seeds }) => seeds),
    bugSeeds: sum(({ bugSeeds }) => bugSeeds),
    failureLines: sum(({ failureLines = 0 }) => failureLines),
    seedRanges: nights.flatMap(listSeedRanges),
    running: [],
    coverage: joinCoverage(...nights.map(({ coverage }) => coverage)),
    counts: addRunCounts(nights.flatMap(({ counts }) => counts)),
    incidents: joinReasons(nights.flatMap(({ incidents = [] }) => incidents)),
    logged: joinLogWarnings(nights.flatMap(({ logged = [] }) => logged)),
    studies: nights.flatMap(({ studies }) => studies),
    tallies: sumTallies(nights.flatMap(({ tallies }) => tallies)),
  };
}

function sumTallies(tallies: readonly Tally[]): readonly Tally[] {
  const sums = new Map<string, Tally>();
  for (const tally of tallies) {
    const key = JSON.stringify([tally.claim, tally.conditions]);
    const before = sums.get(key);
    const examples = { ...before?.examples, ...tally.examples };
    sums.set(key, before === undefined ? tally : { ...sumOf([before, tally]), examples });
  }
  return [...sums.values()];
}
