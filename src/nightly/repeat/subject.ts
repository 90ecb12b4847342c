/** What `repeat` looks for: a bug that nights have found, or the violation of a single run. */
import { readFindings } from '../../run/findings/stored-findings.ts';
import { isSameSymptom, type Symptom } from '../../run/findings/symptom.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { type Bug, gatherEvidence, getLastSighting } from '../bugs/bug.ts';
import { hasComeAfter, hasOpenTwin } from '../bugs/identity.ts';
import type { BugEvidence } from '../bugs/measure.ts';
import { readReproducers } from '../bugs/reproducers.ts';
import { listReplays } from '../bugs/work.ts';
import { conditionsOf, DEFAULT_CLAIM } from '../claims/claim.ts';
import { readRepeats, type StoredNight } from '../night-folder.ts';
import type { Job, RunResult } from '../records.ts';

/** A failure, with all that was measured about it. */
export interface Subject {
  readonly name: string;
  /** Null if an older version recorded it. Then `what`, the key of its finding, must do. */
  readonly symptom: Symptom | null;
  readonly what: string;
  /** The symptoms of the bugs that the store had beside it. */
  readonly others: readonly Symptom[];
  /** Whether a night has seen a bug in this version that looks alike. */
  readonly hasTwin: boolean;
  /** The runs that have failed, the simplest first. */
  readonly replays: readonly Job[];
  readonly evidence: BugEvidence;
  /** The folder whose `repeats.jsonl` gets the new measurements. */
  readonly folder: string;
}

export function isShownBy({ symptom, what }: Subject, result: RunResult): boolean {
  if (result.facts === undefined) return false;
  return symptom === null ? result.what === what : isSameSymptom(symptom, result.facts.symptom);
}

/** Whether a run may show it under another symptom, like an exception in a renamed function. */
export function isDisguisedIn({ symptom, others }: Subject, { facts }: RunResult): boolean {
  if (symptom === null || facts?.symptom.kind !== symptom.kind) return false;
  return !others.some((one) => isSameSymptom(one, facts.symptom));
}

/**
 * @param all the bugs of the store
 * @param version of the store, as it is now
 */
export function describeBug(
  bug: Bug,
  all: readonly Bug[],
  nights: readonly StoredNight[],
  version: string,
): Subject {
  const evidence = gatherEvidence(bug, nights, version);
  const isSimplest = ({ reproducer }: Job) => Number(reproducer?.source === 'simplest');
  return {
    name: bug.name,
    symptom: bug.symptom,
    what: bug.sightings[0].lines[0].what,
    others: all.flatMap((other) => (hasComeAfter(other, bug) ? [] : (other.symptom ?? []))),
    hasTwin: bug.fixedIn === null && hasOpenTwin(bug, all, version),
    replays: listReplays(bug).toSorted((a, b) => isSimplest(b) - isSimplest(a)),
    // A fixed bug may have come back, so the runs that proved its fix do not count again.
    evidence: bug.fixedIn === null ? evidence : onlyThisVersion(evidence),
    folder: (nights.at(-1) ?? getLastSighting(bug).stored).folder,
  };
}

/** A run does not record the version of its store, so only `repeat` knows which ones fail. */
export function describeRun(
  folder: string,
  { runId, config: { cluster, durationMs } }: RunFile,
  verdict: VerdictFile,
  version: string,
): Subject {
  const origin = { claim: DEFAULT_CLAIM.name, conditions: conditionsOf(DEFAULT_CLAIM) };
  const reproducers = readReproducers(folder, { ...origin, cluster, durationMs });
  const samples = readRepeats(folder);
  const badVersions = samples.filter(({ isReproduced }) => isReproduced).map((one) => one.version);
  const replays = reproducers.toReversed().map((reproducer): Job => {
    const { seed } = (reproducer.file as { readonly run: { readonly seed: number } }).run;
    return { claim: origin.claim, cluster, durationMs, seed, reproducer, why: 'failed before' };
  });
  return {
    name: runId,
    symptom: verdict.symptom ?? null,
    what: readFindings(verdict)[0]?.key ?? '',
    others: [],
    hasTwin: false,
    replays,
    evidence: onlyThisVersion({
      reproducers,
      samples,
      badVersions: [...new Set(badVersions)],
      laterVersions: [],
      version,
    }),
    folder,
  };
}

export function onlyThisVersion(evidence: BugEvidence): BugEvidence {
  const { version, badVersions } = evidence;
  return { ...evidence, laterVersions: badVersions.includes(version) ? [] : [version] };
}
