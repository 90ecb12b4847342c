import { basename } from 'node:path';
import type { Claim } from '../claims/claim.ts';
import { encodeConditions, findSuccessors } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import type { Bug, Ledger, OpenDoubt, Tally } from '../records.ts';
import { countPassesToDismiss, isWorthTrying } from './demands.ts';
import type { Need } from './exposure.ts';
import {
  countPassesWith,
  findPrerequisites,
  listNeeds,
  narrowPrerequisites,
  toSample,
} from './exposure.ts';
import { findNamedBug } from './identity.ts';
import { nameSymptom } from './names.ts';
import { findClaimId, makeFileReproducer } from './reproducers.ts';

/** Keeps the stalls for which a store may not be to blame, until a run confirms them or enough runs have passed. */

/**
 * The doubts after a night. Passes count from the night after the one in which a doubt last showed.
 *
 * @param bugs one that shows on this version takes over the doubt with its symptom
 */
export function addDoubts(
  known: readonly OpenDoubt[],
  stored: StoredNight,
  bugs: readonly Bug[],
): readonly OpenDoubt[] {
  const { night, failures, folder } = stored;
  const doubts = new Map(
    known.map((one) => [
      one.name,
      one.isReplayable && one.passes === null ? { ...one, tries: 0 } : one,
    ]),
  );
  for (const { doubted, facts: _, ...line } of failures) {
    if (doubted === undefined) continue;
    for (const symptom of doubted.symptoms) {
      const name = nameSymptom(symptom);
      const before = doubts.get(name);
      const hasReport = before?.night === basename(folder) && before.line.run !== null;
      doubts.set(name, {
        name,
        since: night.startedAt,
        runs: 0,
        ...before,
        ...narrowPrerequisites(before ?? {}, doubted),
        uses: findPrerequisites({ symptoms: [symptom] }).uses ?? {},
        isOfAnyClaim: doubted.isOfAnyClaim,
        isReplayable:
          before !== undefined && (before.isReplayable || line.scenario === before.reproducer.id),
        failed: before
          ? before.failed + Number(line.scenario === undefined && !line.isRepeated)
          : 1,
        passes: null,
        tries: before?.tries ?? 0,
        reproducer: before?.reproducer ?? makeFileReproducer(doubted.scenario, 'original', line),
        ...(hasReport ? { symptom: before.symptom, line: before.line } : { symptom, line }),
        night: basename(folder),
      });
    }
  }
  const isConfirmed = ({ name }: OpenDoubt) =>
    findNamedBug(bugs, name)?.showedOn.includes(night.version);
  return [...doubts.values()]
    .map((doubt) => addRuns(doubt, stored))
    .filter((doubt) => !isConfirmed(doubt) && measureDoubt(doubt).lacking !== null);
}

function addRuns(doubt: OpenDoubt, { night, folder }: StoredNight): OpenDoubt {
  const { line, reproducer, passes } = doubt;
  const claimIds = night.tallies
    .filter((tally) => isAbout(doubt, tally))
    .flatMap(({ conditions }) => {
      const { speed: _, ...normal } = line;
      return [line, normal].map((origin) => findClaimId({ ...origin, conditions }));
    });
  const usual = night.trials.filter(({ claimId = '' }) => claimIds.includes(claimId));
  const tries =
    doubt.tries + (night.trials.find((one) => one.reproducer === reproducer.id)?.runs ?? 0);
  if (doubt.night === basename(folder)) {
    const runs = usual.reduce((sum, one) => sum + one.runs, doubt.runs);
    return { ...doubt, tries, runs: Math.max(runs, doubt.failed) };
  }
  const samples = usual.map((one) => toSample(one, night.version, doubt));
  const counts = listNeeds(doubt).map((need, at) =>
    samples.reduce((sum, one) => sum + countPassesWith(one, need), passes?.[at] ?? 0),
  );
  return { ...doubt, tries, passes: counts };
}

/** The claim may have been renamed or edited since. */
function isAbout(
  { line, isOfAnyClaim = false }: OpenDoubt,
  { claim, conditions }: Pick<Tally, 'claim' | 'conditions'>,
): boolean {
  const today = { ...JSON.parse(conditions), name: claim };
  return (
    isOfAnyClaim ||
    line.claim === claim ||
    findSuccessors([today], line.claim, line.conditions).length > 0
  );
}

/** The doubts that the runs of these claims can settle. */
export function selectDoubts(
  doubts: Ledger['doubts'],
  claims: readonly Claim[],
): readonly OpenDoubt[] {
  const own = claims.filter(({ hasPlantedBug }) => !hasPlantedBug);
  return (doubts ?? []).filter((doubt) =>
    own.some((claim) => isAbout(doubt, { claim: claim.name, conditions: encodeConditions(claim) })),
  );
}

/** How far a doubt is from being dismissed. `lacking` has the faults with fewest passes, or is null if all have enough. */
export function measureDoubt(doubt: OpenDoubt): {
  passed: number;
  needed: number;
  lacking: Need | null;
} {
  const passed = Math.min(...(doubt.passes ?? [0]));
  const needed = countPassesToDismiss(doubt);
  const least = listNeeds(doubt).filter((_, at) => (doubt.passes?.[at] ?? 0) === passed);
  return {
    passed,
    needed,
    lacking: passed < needed || (doubt.isReplayable && isWorthTrying(doubt)) ? least.flat() : null,
  };
}
