import { basename } from 'node:path';
import { isRunning } from '../../base/process-identity.ts';
import type { ListedBug } from '../../contract/night-terms.ts';
import type { ClaimRow } from '../../report/night/night-page-data.ts';
import { wordVerdict } from '../../run/findings/wording.ts';
import type { Verdict } from '../../run/records/results.ts';
import { recoverNight } from '../ledger/damaged-nights.ts';
import { listOlderBugs } from '../migration/migrate-night.ts';
import { listNightFolders, readNightFolder, type StoredNight } from '../night-folder.ts';
import type { NightRecord } from '../records.ts';
import { identifyStore } from '../store-identity.ts';

const DAMAGED = wordVerdict('inconclusive', 'its record is damaged');

/** A night in a results folder. */
export interface ListedNight {
  /** Name of its folder. */
  readonly name: string;
  /** The store, and which part of the night this is if several machines shared it. */
  readonly subject: string;
  /** Equal for the nights of one store. Names may be equal for different stores. */
  readonly store: string;
  /** ISO 8601. */
  readonly startedAt: string;
  readonly verdict: Verdict;
  readonly sentence: string;
  readonly summary: NightRecord['summary'];
  /** Missing if the night has stored none. */
  readonly headline: string | undefined;
  /**
   * The claims of the store, with links relative to the night's page. Empty for a shard, because a
   * shard has only part of the evidence.
   */
  readonly claims: readonly ClaimRow[];
  /** Missing if its record has lost them. */
  readonly bugs: readonly ListedBug[] | undefined;
  /** Whether `bugs` and `claims` describe changed code that `repeat` tested after the night. */
  readonly hasLaterVersion: boolean;
  readonly isShard: boolean;
  /** False if it is going on, was killed, or its record is damaged. */
  readonly hasEnded: boolean;
  /** Whether a process of this machine is working on it. */
  readonly isRunning: boolean;
}

/**
 * The nights in a results folder, oldest first, also those whose records are damaged.
 *
 * @throws UsageError if the folder cannot be read
 */
export function listNights(results: string): ListedNight[] {
  return listNightFolders(results)
    .flatMap((folder) => readNightFolder(folder) ?? recoverNight(folder) ?? [])
    .map(listNight)
    .sort((a, b) => a.startedAt.localeCompare(b.startedAt));
}

function listNight(stored: StoredNight): ListedNight {
  const { folder, night, damage } = stored;
  const { system, shard, startedAt, endedAt, harness, listedClaims, claims = [] } = night;
  const shown = night.revised ?? night;
  const part = shard === undefined ? '' : `, shard ${shard.index}/${shard.count}`;
  // The start of a damaged record may say that the night has passed.
  const { verdict, sentence, summary } = damage ? DAMAGED : shown;
  return {
    name: basename(folder),
    subject: (system || 'an unknown store') + part,
    store: identifyStore(stored),
    startedAt,
    verdict,
    sentence,
    summary,
    headline: shown.headline,
    claims: shard === undefined && !damage ? ((listedClaims ?? claims) as readonly ClaimRow[]) : [],
    bugs: night.listedBugs ?? (damage ? undefined : listOlderBugs(night)),
    hasLaterVersion: (stored.repeats.at(-1) ?? night).version !== night.version,
    isShard: shard !== undefined,
    hasEnded: endedAt !== null,
    isRunning: endedAt === null && !damage && isRunning(harness) === true,
  };
}
