import type { BugRow } from '../../report/night/night-page-data.ts';
import type { StoredNight } from '../night-folder.ts';
import type { NightRecord } from '../records.ts';
import type { Bug } from './bug.ts';
import { type BugEvidence, count } from './measure.ts';
import { addRates, countRunsToRuleOut } from './rate.ts';

/** A commit counts as free of a bug when the bug would have shown with this probability. */
const CERTAINTY = 0.95;

/**
 * The commits between which a bug came. A night that missed a rare bug proves little, so the range
 * goes back until the nights since have passed enough runs, or to the oldest one.
 */
export function findCommits(
  bug: Bug,
  nights: readonly StoredNight[],
  evidence: BugEvidence,
): Pick<BugRow, 'firstBad' | 'lastGood'> {
  const { version } = bug.sightings[0].stored.night;
  let first = nights.findIndex(({ folder }) => folder === bug.sightings[0].stored.folder);
  while (nights[first - 1]?.night.version === version) first--;
  const firstBad = nights[first]?.night.commit ?? null;
  const usual = bug.reproducers.filter(({ source }) => source === 'claim');
  const rate = addRates(usual.map((one) => count(evidence, one, [version])));
  const needed = countRunsToRuleOut(rate, CERTAINTY);
  const isUsual = (id: string) => usual.length === 0 || usual.some((one) => one.id === id);
  let lastGood: BugRow['lastGood'] = null;
  let good: NightRecord | undefined;
  let runs = 0;
  for (const { night } of nights.slice(0, first).reverse()) {
    if (runs >= needed || evidence.badVersions.includes(night.version)) break;
    for (const { reproducer, passed } of night.trials) runs += isUsual(reproducer) ? passed : 0;
    // Of the commits with the same version, the latest is as good as the others.
    if (good?.version !== night.version) good = night;
    if (good.commit === null) break;
    lastGood = { commit: good.commit, runs, isCertain: runs >= needed };
  }
  return { firstBad, lastGood };
}
