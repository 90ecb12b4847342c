import { isGoingOn, type NightsWithLast, readPastNights } from '../ledger/past-nights.ts';
import { NIGHT_FILE, readNightFolder, saveNight } from '../night-folder.ts';
import { NIGHT_FORMAT, type NightRecord } from '../records.ts';
import type { StoreDeclarations } from '../state/night-state.ts';
import type { StoreIdentity } from '../store-identity.ts';
import { recordLatest, writeIndex } from './page.ts';

/**
 * Writes the page of the last night again, with what `repeat` or `shrink` has found since, and
 * saves the same for `serve`. The ledger keeps the verdict with which that night ended.
 */
export function updatePage(results: string, store: StoreIdentity & StoreDeclarations): void {
  const { last, ...rest } = readPastNights(results, store);
  if (last === null || isGoingOn(last) || last.damage?.file === NIGHT_FILE) return;
  const pastNights = { ...rest, last };
  const revised = rewritePage(pastNights, store);
  const saved = readNightFolder(last.folder)?.night;
  if (saved?.format === NIGHT_FORMAT)
    saveNight(last.folder, { ...saved, ...recordLatest(pastNights, store), revised });
}

/** A bug that was added to `knownBugs` after the night does not count as known on its page. */
function rewritePage(pastNights: NightsWithLast, store: StoreDeclarations): NightRecord['revised'] {
  const { night } = pastNights.last;
  // If the record lacks `failure`, any error may have been a failure of the night itself.
  const { known, onlyClaim, failure = night.verdict === 'error' ? night.summary : null } = night;
  if (onlyClaim !== undefined && !store.claims.some(({ name }) => name === onlyClaim)) return;
  const knownBugs = new Map(
    [...store.knownBugs].filter(([name]) => known?.listed.includes(name) !== false),
  );
  const { page } = writeIndex(pastNights, { ...store, knownBugs }, failure);
  const { verdict, sentence, summary, headline } = page;
  return { verdict, sentence, summary, headline };
}
