import { join } from 'node:path';
import { isRunning } from '../base/process-identity.ts';
import type { ClaimRow } from '../report/night/night-page-data.ts';
import { foldersIn } from '../run/records/folder.ts';
import type { Verdict } from '../run/records/results.ts';
import { readNightFolder } from './night-folder.ts';
import { locateStore } from './store-identity.ts';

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
  /** The claims of the store, with links relative to the night's page. None for a shard, which has a part of the evidence. */
  readonly claims: readonly ClaimRow[];
  /** Whether a process of this machine is working on it. */
  readonly isRunning: boolean;
}

/**
 * The nights in a results folder, oldest first. Folders without a readable `night.json` are left out.
 *
 * @throws UsageError if the folder cannot be read
 */
export function listNights(results: string): ListedNight[] {
  const names = foldersIn(results).filter((name) => name.startsWith('night-'));
  const nights = names.flatMap((name) => {
    const night = readNightFolder(join(results, name))?.night;
    if (night === undefined) return [];
    const { system, shard, startedAt, endedAt, harness } = night;
    const { verdict, sentence, claims = [] } = night;
    const part = shard === undefined ? '' : `, shard ${shard.index}/${shard.count}`;
    const isGoingOn = endedAt === null && isRunning(harness) === true;
    const subject = system + part;
    return [
      {
        name,
        subject,
        store: `${system} ${locateStore({ folder: join(results, name), night })}`,
        startedAt,
        verdict,
        sentence,
        claims: shard === undefined ? claims : [],
        isRunning: isGoingOn,
      },
    ];
  });
  return nights.sort((a, b) => a.startedAt.localeCompare(b.startedAt));
}
