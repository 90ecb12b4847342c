/** Finds the ledger of a store in a results folder, and hands it on to the next night. */
import { basename, dirname, join, posix } from 'node:path';
import { isRunning } from '../../base/process-identity.ts';
import { enterOlderNights } from '../migration/migrate-ledger.ts';
import { reconcileVersions } from '../migration/mixed-versions.ts';
import { listNightFolders, readNightFolder, type StoredNight, saveNight } from '../night-folder.ts';
import type { Ledger, NightEntry, NightRecord, Version } from '../records.ts';
import { NIGHT_FORMAT } from '../records.ts';
import { identifyStore, isNightOf, type StoreIdentity, wasNightOf } from '../store-identity.ts';
import { recoverFailures, recoverNight } from './damaged-nights.ts';
import { EMPTY_LEDGER, enterNight } from './ledger-writer.ts';

/** An unfinished night on another machine may still be running for this long after its budget. */
const MAX_OVERTIME_MS = 24 * 3_600_000;

/** All that the nights of a store know. */
export interface PastNights {
  /** Null if there is no night yet. */
  readonly last: StoredNight | null;
  /** The ledger before that night, and after it. */
  readonly before: Ledger;
  readonly ledger: Ledger;
  /** The damaged files whose contents were recovered from other records. */
  readonly recovered: readonly string[];
}

/** The past nights of a store that has at least one. */
export type NightsWithLast = PastNights & { readonly last: StoredNight };

/** What the nights know, and the folders that were read for that. */
export interface StoredPastNights extends PastNights {
  /** The night whose ledger was read, and all later ones, oldest first. */
  readonly nights: readonly StoredNight[];
}

/** What the nights of a store know. Shards count only after they were merged. */
export function readPastNights(results: string, store: StoreIdentity): StoredPastNights {
  const own = addUp(selectNights(results, (stored) => isNightOf(store, stored)));
  // The store may have been moved here, or may have been tested elsewhere since its last night
  // here.
  const isElsewhere = (stored: StoredNight) =>
    wasNightOf(store, stored) && !isNightOf(store, stored);
  if (own.last === null) return addUp(selectNights(results, isElsewhere));
  const folders = listNightFolders(results);
  const later = folders.slice(folders.indexOf(own.last.folder) + 1);
  if (!later.flatMap((folder) => readAnyNight(folder) ?? []).some(isElsewhere)) return own;
  const moved = addUp(selectNights(results, isElsewhere));
  return continues(moved, own) ? moved : own;
}

/** Whether the nights in `later` have taken over the ledger of the other nights. */
function continues(later: PastNights, { last }: PastNights): boolean {
  const name = basename(last?.folder ?? '');
  return (
    later.last?.folder !== last?.folder && later.ledger.nights.some((one) => one.name === name)
  );
}

/** Like `readPastNights`, for each store that has nights in a results folder. */
export function readAllPastNights(results: string): readonly StoredPastNights[] {
  const nights = listNightFolders(results).flatMap((folder) => readAnyNight(folder) ?? []);
  const named = nights.filter(({ night }) => night.system !== '');
  const stores = new Set((named.length > 0 ? named : nights).map(identifyStore));
  const all = [...stores].map((store) =>
    addUp(selectNights(results, (stored) => identifyStore(stored) === store)),
  );
  return all.filter((one) => !all.some((other) => continues(other, one)));
}

function readAnyNight(folder: string): StoredNight | null {
  const stored = readNightFolder(folder) ?? recoverNight(folder);
  return stored?.night.shard === undefined ? stored : null;
}

/**
 * Reads nights backwards from the latest, until one has a ledger that fully includes all earlier
 * nights. Returns them oldest first.
 */
function selectNights(
  results: string,
  isOwn: (stored: StoredNight) => boolean,
): readonly StoredNight[] {
  let own: StoredNight[] = [];
  let hasOtherStore = false;
  /** The earliest night so far that has a ledger, and the unfinished nights in that ledger. */
  let start: NightRecord | undefined;
  let awaited: readonly string[] = [];
  for (const folder of listNightFolders(results).toReversed()) {
    const isCounted = start?.ledger?.nights.some(({ name }) => name === basename(folder)) === true;
    if (isCounted && awaited.length === 0) break;
    const stored = readAnyNight(folder);
    if (stored === null) continue;
    const { night } = stored;
    if (night.system !== '' && !isOwn(stored)) {
      hasOtherStore = true;
      continue;
    }
    // Two nights that begin at the same moment get the same number, and neither counts the other.
    if (start && awaited.length === 0 && night.number !== start.number) break;
    own.unshift(stored);
    const isStart = awaited.length === 0 || awaited[0] === basename(folder);
    if (isStart && night.format === NIGHT_FORMAT && hasLedger(night)) {
      start = night;
      awaited = listAwaited(results, night.ledger);
    }
  }
  // If the folder has several stores, the failures of a night without a name may belong to any.
  own = own.map((stored, at) => {
    const { night, failures } = stored;
    if (night.system !== '') return stored;
    const number = (!hasOtherStore && night.number) || (own[at - 1]?.night.number ?? 0) + 1;
    return { ...stored, night: { ...night, number }, failures: hasOtherStore ? [] : failures };
  });
  if (start) return reconcileVersions(own).toSorted(byNumber);
  const spare = own.findLastIndex(({ night }) => night.spareLedger !== undefined);
  const spared = own.slice(Math.max(0, spare)).map((stored) => {
    const { spareLedger, ...night } = stored.night;
    return spareLedger ? { ...stored, night: { ...night, ledger: spareLedger } } : stored;
  });
  return dropCounted(reconcileVersions(spared));
}

/**
 * The folder names of the nights that may still have been running when a ledger counted them,
 * oldest first. Each still has its own ledger, so all nights from there on can be counted again.
 */
function listAwaited(results: string, { nights }: Ledger): readonly string[] {
  const read = ({ name }: (typeof nights)[number]) => readNightFolder(join(results, name))?.night;
  return nights
    .filter((entry, at) => {
      const night = entry.pending === null ? read(entry) : undefined;
      return night?.format === NIGHT_FORMAT && hasLedger(night) && nights.slice(at).every(read);
    })
    .map(({ name }) => name);
}

/** What these nights of one store add up to. */
export function updatePastNights(all: readonly StoredNight[]): StoredPastNights {
  return addUp(dropCounted(all));
}

/** The last night with a ledger, and all later ones. */
function dropCounted(all: readonly StoredNight[]): readonly StoredNight[] {
  const sorted = all.toSorted(byNumber);
  const at = sorted.findLastIndex(({ night }) => hasLedger(night));
  return sorted.slice(Math.max(0, at));
}

function byNumber(a: StoredNight, b: StoredNight): number {
  return a.night.number - b.night.number;
}

/** Enters nights into the ledger of the first one. */
function addUp(selected: readonly StoredNight[]): StoredPastNights {
  const nights = selected.map(recoverFailures);
  const first = nights[0]?.night;
  const start = first && hasLedger(first) ? first.ledger : EMPTY_LEDGER;
  let { before, ledger, rest } = enterOlderNights(start, nights);
  for (const stored of rest) [before, ledger] = [ledger, enterNight(ledger, stored)];
  const damaged = nights.flatMap(({ folder, damage }) => (damage ? { folder, ...damage } : []));
  const numbers = new Set(nights.map(({ night }) => night.number));
  const entry = ledger.nights.at(-1);
  const last = nights.at(-1) ?? null;
  if (entry && start.number + numbers.size < ledger.number) {
    const [file] = damaged.map(({ folder, file }) => posix.join(basename(folder), file));
    const lost = entry.lost ?? { file, bugs: [] };
    ledger = { ...ledger, nights: ledger.nights.with(-1, { ...entry, lost }) };
    return { last, before, ledger, nights, recovered: [] };
  }
  const recovered = damaged.flatMap(({ folder, file, isRecovered }) =>
    isRecovered ? join(folder, file) : [],
  );
  return { last, before, ledger, nights, recovered };
}

/** What the last night or a later `repeat` has tested. */
export function findLatestVersion({ ledger: { nights } }: PastNights): Version | undefined {
  return nights.at(-1)?.repeats.at(-1) ?? nights.at(-1);
}

/**
 * For a claim or a bug that the last night skipped: the last night that tested it, and the version
 * of that night or of a later `repeat`. Undefined if it was not skipped, or was never tested.
 */
export function findLastTest(
  { nights }: Ledger,
  skips: (night: NightEntry) => boolean,
): { readonly night: NightEntry; readonly version: Version } | undefined {
  const at = nights.findLastIndex((night) => !skips(night));
  const night = nights[at];
  if (night === undefined || at === nights.length - 1) return undefined;
  const repeats = nights.slice(at).flatMap((later) => later.repeats);
  return { night, version: repeats.at(-1) ?? night };
}

/** Whether a process of this machine is working on a night. */
export function isGoingOn({ night }: StoredNight): boolean {
  return night.endedAt === null && isRunning(night.harness) === true;
}

/** Whether a night may still be running at the time `at`, on any machine or in any container. */
function mayBeGoingOn({ night, damage }: StoredNight, at: string): boolean {
  const ageMs = Date.parse(at) - Date.parse(night.startedAt);
  const isDue = ageMs < night.budgetMs + MAX_OVERTIME_MS;
  return night.endedAt === null && damage === undefined && (isRunning(night.harness) ?? isDue);
}

function hasLedger(night: NightRecord): night is NightRecord & { readonly ledger: Ledger } {
  return night.ledger?.number === night.number - 1;
}

/**
 * Saves a new night with the ledger so far. The previous night keeps its ledger as a spare, and the
 * ledgers of earlier nights are removed once no other night can still be running.
 *
 * @throws HarnessError if the new night cannot be written
 */
export function handOver(
  pastNights: StoredPastNights,
  folder: string,
  night: NightRecord,
): NightRecord {
  const others = pastNights.nights.filter((stored) => stored.folder !== folder);
  const before = pastNights.last?.folder === folder ? pastNights.before : pastNights.ledger;
  const bugs = before.bugs.map(({ isListed: _isListed, isOver: _isOver, ...stored }) => stored);
  const record: NightRecord = { ...night, ...(!night.shard && { ledger: { ...before, bugs } }) };
  saveNight(folder, record);
  if (night.shard || others.some((stored) => mayBeGoingOn(stored, night.startedAt))) return record;
  for (const entry of before.nights.slice(-others.length - 1)) {
    const earlier = readNightFolder(join(dirname(folder), entry.name));
    const { ledger, spareLedger = ledger, ...rest } = earlier?.night ?? night;
    const isLast = entry === before.nights.at(-1) && rest.format === NIGHT_FORMAT;
    if (earlier && spareLedger)
      saveNight(earlier.folder, { ...rest, ...(isLast && { spareLedger }) });
  }
  return record;
}

/** The path of a file that the ledger names, such as `night-20260102T030405/index.html`. */
export function locate({ folder }: StoredNight, name: string): string {
  return name === basename(folder) ? folder : join(dirname(folder), name);
}
