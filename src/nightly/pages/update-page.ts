import { isGoingOn, readPastNights } from '../ledger/past-nights.ts';
import { NIGHT_FILE, readNightFolder, saveNight } from '../night-folder.ts';
import { NIGHT_FORMAT } from '../records.ts';
import type { StoreDeclarations } from '../state/night-state.ts';
import type { StoreIdentity } from '../store-identity.ts';
import { listBugs, writeIndex } from './page.ts';

/**
 * Writes the page of the last night again, with what `repeat` or `shrink` has found since. The
 * record of that night keeps its verdict, and a bug that was listed later is not known on its page.
 */
export function updatePage(results: string, store: StoreIdentity & StoreDeclarations): void {
  const pastNights = readPastNights(results, store);
  const { last } = pastNights;
  if (last === null || isGoingOn(last) || last.damage?.file === NIGHT_FILE) return;
  const saved = readNightFolder(last.folder)?.night;
  if (saved?.format === NIGHT_FORMAT)
    saveNight(last.folder, { ...saved, listedBugs: listBugs({ ...pastNights, last }, store) });
  const { known, verdict, summary, onlyClaim } = last.night;
  if (onlyClaim !== undefined && !store.claims.some(({ name }) => name === onlyClaim)) return;
  const knownBugs = new Map(
    [...store.knownBugs].filter(([name]) => known?.listed.includes(name) !== false),
  );
  writeIndex(
    { ...pastNights, last },
    { ...store, knownBugs },
    verdict === 'error' ? summary : null,
  );
}
