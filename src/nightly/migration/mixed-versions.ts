/**
 * Repairs what an older version of splitbrain has done to a results folder that a newer one had
 * used.
 */
import { addTested } from '../claims/status.ts';
import type { StoredNight } from '../night-folder.ts';
import { type Ledger, NIGHT_FORMAT } from '../records.ts';
import { upgradeNight } from './migrate-night.ts';
import { addDoubts } from './older-doubts.ts';
import type { OlderDoubt } from './older-records.ts';

/**
 * The nights of a store as they should be counted. The files are not changed.
 *
 * @param nights oldest first, starting at the night with a ledger in the current format, or all
 *   nights if there is none
 */
export function reconcileVersions(nights: readonly StoredNight[]): readonly StoredNight[] {
  const [first, ...later] = nights;
  if (first?.night.format !== NIGHT_FORMAT || first.night.ledger === undefined)
    return nights.map((night) => restoreDoubts(night, nights));
  const uncounted = later.filter(({ night }) => !isCounted(first, night.startedAt));
  if (later.every(({ night }) => night.format === NIGHT_FORMAT)) return nights;
  return [first, ...uncounted.map((night, at) => adopt(night, first.night.number + at + 1))];
}

/** The date may have gone back, or both versions may have merged the same shards. */
function isCounted({ night }: StoredNight, startedAt: string): boolean {
  return [night, ...(night.ledger?.nights ?? [])].some((entry) => entry.startedAt === startedAt);
}

/**
 * A version that cannot read the ledger starts a new one. The failures of its nights count, but
 * their passes settle no bug or doubt, because that version did not know their prerequisites.
 */
function adopt(stored: StoredNight, number: number): StoredNight {
  if (stored.night.format === NIGHT_FORMAT)
    return { ...stored, night: { ...stored.night, number } };
  const { bugs: _bugs, ...night } = upgradeNight(stored).night;
  const counts = night.counts.map((count) => ({ ...count, passed: 0, withFaults: {} }));
  const repeats = stored.repeats.filter(({ isReproduced }) => isReproduced);
  return { ...stored, night: { ...night, number, counts }, repeats };
}

/**
 * Early versions of format 3 dropped `doubts` and `tested` from a ledger, so they are rebuilt from
 * the nights.
 */
function restoreDoubts(stored: StoredNight, all: readonly StoredNight[]): StoredNight {
  const { ledger, number } = stored.night;
  if (ledger === undefined || ledger.doubts !== undefined) return stored;
  let doubts: readonly OlderDoubt[] = [];
  let tested: NonNullable<Ledger['tested']> = {};
  for (const earlier of all.filter(({ night }) => night.number < number)) {
    doubts = addDoubts(doubts, earlier, ledger.bugs);
    tested = addTested(tested, earlier.night);
  }
  // `enterOlderNights` gives them today's shape.
  const restored = { ...ledger, doubts, tested } as unknown as Ledger;
  return { ...stored, night: { ...stored.night, ledger: restored } };
}
