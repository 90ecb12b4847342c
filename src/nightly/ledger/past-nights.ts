/** Finds the ledger of a store in a results folder, and hands it on to the next night. */
import { basename, dirname, join } from 'node:path';
import { forReader } from '../../base/command-line.ts';
import { isRunning } from '../../base/process-identity.ts';
import { enterOlderNights } from '../migration/migrate-ledger.ts';
import { reconcileVersions } from '../migration/mixed-versions.ts';
import { listNightFolders, readNightFolder, type StoredNight, saveNight } from '../night-folder.ts';
import type { Ledger, NightRecord, Version } from '../records.ts';
import { NIGHT_FORMAT } from '../records.ts';
import { isNightOf, type StoreIdentity } from '../store-identity.ts';
import { EMPTY_LEDGER, enterNight } from './ledger-writer.ts';

/** All that the nights of a store know. */
export interface PastNights {
  /** Null if there is no night yet. */
  readonly last: StoredNight | null;
  /** The ledger before that night, and after it. */
  readonly before: Ledger;
  readonly ledger: Ledger;
  /** What is missing from it, in sentences. */
  readonly gaps: readonly string[];
}

/** What the nights know, and the folders that were read for that. */
export interface StoredPastNights extends PastNights {
  /** The night that has the ledger, and all later ones, oldest first. */
  readonly nights: readonly StoredNight[];
}

/**
 * Reads nights from the latest one back, until one of the current format has the ledger. Shards
 * count only after they were merged.
 */
export function readPastNights(results: string, store: StoreIdentity): StoredPastNights {
  const own: StoredNight[] = [];
  const unreadable: string[] = [];
  for (const folder of listNightFolders(results).toReversed()) {
    const stored = readNightFolder(folder);
    if (stored === null) {
      if (own.some(({ night }) => hasLedger(night))) continue;
      unreadable.push(
        `${forReader.path(folder)} has no night.json that this version can read, so its runs do not count.`,
      );
    } else if (stored.night.shard === undefined && isNightOf(store, stored)) {
      own.unshift(stored);
      if (stored.night.format === NIGHT_FORMAT && hasLedger(stored.night)) break;
    }
  }
  const pastNights = updatePastNights(reconcileVersions(own));
  return { ...pastNights, gaps: [...unreadable, ...pastNights.gaps] };
}

/** What these nights of one store add up to. */
export function updatePastNights(all: readonly StoredNight[]): StoredPastNights {
  const sorted = all.toSorted((a, b) => a.night.number - b.night.number);
  const nights = sorted.slice(
    Math.max(
      0,
      sorted.findLastIndex(({ night }) => hasLedger(night)),
    ),
  );
  const first = nights[0]?.night;
  const start = first && hasLedger(first) ? first.ledger : EMPTY_LEDGER;
  const missing = (first?.number ?? 1) - 1 - start.number;
  let { before, ledger, rest } = enterOlderNights(start, nights);
  for (const stored of rest) [before, ledger] = [ledger, enterNight(ledger, stored)];
  const gaps =
    missing > 0
      ? [`The nights before number ${first?.number} are gone, and so is what they knew.`]
      : [];
  return { last: nights.at(-1) ?? null, before, ledger, nights, gaps };
}

/** What the last night or a later `repeat` has tested. */
export function findLatestVersion({ ledger: { nights } }: PastNights): Version | undefined {
  return nights.at(-1)?.repeats.at(-1) ?? nights.at(-1);
}

/** Whether a process of this machine is working on a night. */
export function isGoingOn({ night }: StoredNight): boolean {
  return night.endedAt === null && isRunning(night.harness) === true;
}

function hasLedger(night: NightRecord): night is NightRecord & { readonly ledger: Ledger } {
  return night.ledger?.number === night.number - 1;
}

/**
 * Saves a new night with the ledger so far, and removes it from the night that had it. While that
 * one still runs, it keeps the ledger.
 *
 * @throws HarnessError if the new night cannot be written
 */
export function handOver(
  pastNights: StoredPastNights,
  folder: string,
  night: NightRecord,
): NightRecord {
  const others = pastNights.nights.filter((stored) => stored.folder !== folder);
  const takesOver = night.shard === undefined && !others.some(isGoingOn);
  const before = pastNights.last?.folder === folder ? pastNights.before : pastNights.ledger;
  const record: NightRecord = { ...night, ...(takesOver && { ledger: before }) };
  saveNight(folder, record);
  for (const stored of takesOver ? others : []) {
    if (stored.night.ledger !== undefined)
      saveNight(stored.folder, { ...stored.night, ledger: undefined });
  }
  return record;
}

/** The path of a file that the ledger names, such as `night-20260102T030405/index.html`. */
export function locate({ folder }: StoredNight, name: string): string {
  return name === basename(folder) ? folder : join(dirname(folder), name);
}
