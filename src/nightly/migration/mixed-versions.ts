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
 * The nights of a store as they count, in memory.
 *
 * @param nights oldest first: those from the ledger of the current format on, or else all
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
 * A version that cannot read the ledger begins another one. The failures of its nights count. Their
 * passes settle no bug or doubt, because it did not know what a run needs to show those.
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
 * Early versions of format 3 drop these fields from a ledger. The nights still have their facts.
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
