/**
 * Tracks the doubts of older nights by the rules of their time, so that updating splitbrain neither
 * opens nor closes a doubt.
 */
import { basename } from 'node:path';
import {
  countPassesWith,
  findPrerequisites,
  listNeeds,
  narrowPrerequisites,
  toSample,
} from '../bugs/exposure.ts';
import { findNamedBug } from '../bugs/identity.ts';
import { addExample, addSample, learnDoubt, makeBug } from '../bugs/learn.ts';
import { nameSymptom } from '../bugs/names.ts';
import { countRunsToRuleOut } from '../bugs/rate.ts';
import { findClaimId, makeClaimReproducer, makeFileReproducer } from '../bugs/reproducers.ts';
import { findSuccessors } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import type { Bug, Ledger, Tally } from '../records.ts';
import type { OlderDoubt } from './older-records.ts';

/**
 * The doubts after a night. Passes count from the night after the one in which a doubt last showed.
 *
 * @param bugs a bug that occurs on this version replaces the doubt with the same symptom
 */
export function addDoubts(
  known: readonly OlderDoubt[],
  stored: StoredNight,
  bugs: readonly Bug[],
): readonly OlderDoubt[] {
  const { night, failures, folder } = stored;
  const doubts = new Map(
    known.map((doubt) => [
      doubt.name,
      doubt.isReplayable && doubt.passes === null ? { ...doubt, tries: 0 } : doubt,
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
  const isConfirmed = ({ name }: OlderDoubt) =>
    findNamedBug(bugs, name)?.showedOn.includes(night.version);
  return [...doubts.values()]
    .map((doubt) => addRuns(doubt, stored))
    .filter((doubt) => !isConfirmed(doubt) && !wasDismissed(doubt));
}

function addRuns(doubt: OlderDoubt, { night, folder }: StoredNight): OlderDoubt {
  const { line, reproducer, passes } = doubt;
  const claimIds = night.tallies
    .filter((tally) => isAbout(doubt, tally))
    .flatMap(({ conditions }) => {
      const { speed: _, ...normal } = line;
      return [line, normal].map((origin) => findClaimId({ ...origin, conditions }));
    });
  const usual = night.counts.filter(({ claimId = '' }) => claimIds.includes(claimId));
  const tries =
    doubt.tries + (night.counts.find((count) => count.reproducer === reproducer.id)?.runs ?? 0);
  if (doubt.night === basename(folder)) {
    const runs = usual.reduce((sum, count) => sum + count.runs, doubt.runs);
    return { ...doubt, tries, runs: Math.max(runs, doubt.failed) };
  }
  const samples = usual.map((count) => toSample(count, night.version, doubt));
  const counts = listNeeds(doubt).map((need, at) =>
    samples.reduce((sum, sample) => sum + countPassesWith(sample, need), passes?.[at] ?? 0),
  );
  return { ...doubt, tries, passes: counts };
}

/** The claim may have been renamed or edited since. */
function isAbout(
  { line, isOfAnyClaim = false }: OlderDoubt,
  { claim, conditions }: Pick<Tally, 'claim' | 'conditions'>,
): boolean {
  const today = { ...JSON.parse(conditions), name: claim };
  return (
    isOfAnyClaim ||
    line.claim === claim ||
    findSuccessors([today], line.claim, line.conditions).length > 0
  );
}

/**
 * Dismissing a doubt took as many passes as its rate required, but at least five. A scenario that
 * had reproduced the doubt also had to run ten times.
 */
function wasDismissed(doubt: OlderDoubt): boolean {
  const needed = Math.max(5, countRunsToRuleOut(doubt, 0.99));
  return Math.min(...(doubt.passes ?? [0])) >= needed && !(doubt.isReplayable && doubt.tries < 10);
}

/** The same doubts as today's records. */
export function upgradeDoubts(doubts: readonly OlderDoubt[], ledger: Ledger): readonly Bug[] {
  const firstId = Math.max(0, ...ledger.bugs.map(({ id }) => id)) + 1;
  return doubts.map((older, at) => {
    const { name, since, symptom, line, faults = [], isOfAnyClaim, reproducer } = older;
    const { version = '', startedAt = since } =
      ledger.nights.find((night) => night.name === older.night) ?? {};
    const sighting = {
      line,
      found: { ...symptom, what: line.what },
      night: { version, startedAt },
    };
    const doubt = { ...makeBug(firstId + at, name, sighting), doubt: symptom.doubt, since };
    learnDoubt(doubt, sighting, { faults, isOfAnyClaim, scenario: reproducer.file });
    addExample(doubt, sighting, older.night);
    const none = { version, runs: 0, passed: 0, failed: 0 };
    const usual = makeClaimReproducer(line).id;
    addSample(doubt, { ...none, reproducer: usual, runs: older.runs, failed: older.failed - 1 });
    addSample(doubt, { ...none, reproducer: usual, passed: Math.min(...(older.passes ?? [0])) });
    if (older.isReplayable) addSample(doubt, { ...none, reproducer: reproducer.id, failed: 1 });
    return doubt;
  });
}
