/** What `repeat` looks for: a bug that nights have found, or the violation of a single run. */

import { getTraits } from '../../contract/runtime.ts';
import { joinTried, type Tried } from '../../contract/tried.ts';
import { needEach } from '../../run/findings/coverage.ts';
import { readVerdictFile } from '../../run/records/folder.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { findSimplestRun } from '../../run/shrink/shrunk-folder.ts';
import { assessBug } from '../bugs/bug-status.ts';
import { type BugEvidence, count } from '../bugs/evidence.ts';
import { findPrerequisites, listUses } from '../bugs/exposure.ts';
import { identifyFindings, listSymptoms, wouldShareBug } from '../bugs/identity.ts';
import { listReplays, replayScenario } from '../bugs/next-run.ts';
import { readReproducers } from '../bugs/reproducers.ts';
import { DEFAULT_CLAIM, encodeConditions } from '../claims/claim.ts';
import type { Lineage } from '../ledger/lineage.ts';
import { readRepeats } from '../night-folder.ts';
import {
  type Bug,
  type Job,
  type Ledger,
  pickVersion,
  type Reproducer,
  type RunResult,
  type Version,
} from '../records.ts';
import { summarizeRun } from '../runs/run-in-folder.ts';

/** A failure, with all that was measured about it. */
export interface RepeatSubject {
  readonly name: string;
  /** The store as it is now. */
  readonly version: Version;
  /** As in `BugStatus`. */
  readonly changedSettings?: readonly string[];
  /** Whether it counts as fixed on this version. */
  readonly isFixed?: boolean;
  /** Whether no symptom of it was recorded. */
  readonly isVague: boolean;
  /** Classifies a violation. An unknown violation may be the same bug in another form. */
  readonly identify: (
    result: RunResult,
    reproducer?: Reproducer,
  ) => 'subject' | 'other bug' | 'unknown';
  /** The names of the other known bugs that a run has shown. Default: none */
  readonly listOthers?: (result: RunResult) => readonly string[];
  /** The other bugs that wait for passes on this version. Default: none */
  readonly companions?: readonly Pick<RepeatSubject, 'name' | 'evidence'>[];
  /** The runs that have failed, the simplest first. */
  readonly replays: readonly Job[];
  readonly evidence: BugEvidence;
  /** The cells in which it has shown, and what nights have learned about them. */
  readonly cells?: readonly string[] | undefined;
  readonly tried?: Tried;
}

export function describeBug(bug: Bug, ledger: Ledger, lineage: Lineage): RepeatSubject {
  const { state, evidence, changedSettings } = assessBug(bug, ledger, lineage);
  const others = ledger.bugs
    .filter((other) => other !== bug)
    .map((other) => assessBug(other, ledger, lineage));
  const listShown = (result: RunResult, reproducer?: Reproducer) => {
    // The user's scenario is stored with the bug only after reproducing it, so it is added here.
    const reproducers = [...bug.reproducers, ...(reproducer ? [reproducer] : [])];
    const bugs = [
      { ...bug, reproducers, isOver: false },
      ...others.map(({ bug: other, state }) => ({
        ...other,
        isOver: other.isReplaced ?? state === 'fixed',
      })),
    ];
    const failure = { ...result, scenario: reproducer?.id };
    return identifyFindings(bugs, failure, lineage.current).map((bug) => bug?.name);
  };
  return {
    name: bug.name,
    version: pickVersion(lineage.current),
    changedSettings,
    isVague: bug.symptoms.length === 0,
    identify: (result, reproducer) => {
      const shown = listShown(result, reproducer);
      if (shown.includes(bug.name)) return 'subject';
      return shown.includes(undefined) ? 'unknown' : 'other bug';
    },
    listOthers: (result) =>
      listShown(result).flatMap((name) => (name && name !== bug.name ? name : [])),
    companions: others
      .filter((other) => other.state === 'not reproduced')
      .map((other) => ({ name: other.bug.name, evidence: other.evidence })),
    isFixed: state === 'fixed',
    replays: chooseReplays(listReplays(bug)),
    cells: bug.cells,
    tried: joinTried(...Object.values(ledger.tried ?? {})),
    // A fixed bug may have come back, so the runs of other versions do not count again.
    evidence: state === 'fixed' ? onlyThisVersion(evidence) : evidence,
  };
}

/** A run does not record its store's version, so only `repeat` knows which versions fail. */
export function describeRun(
  folder: string,
  { runId, config }: RunFile,
  verdict: VerdictFile,
  now: Version,
): RepeatSubject {
  const { cluster, durationMs } = config;
  const origin = { claim: DEFAULT_CLAIM.name, conditions: encodeConditions(DEFAULT_CLAIM) };
  const stored = readReproducers(folder, { ...origin, cluster, durationMs });
  const samples = readRepeats(folder);
  const scenarios = samples.flatMap((sample) => sample.own ?? []);
  const reproducers = [
    ...stored,
    ...new Map(scenarios.map(({ reproducer }) => [reproducer.id, reproducer])).values(),
  ];
  const badVersions = samples
    .filter(({ isReproduced }) => isReproduced)
    .flatMap(({ version, code }) =>
      code !== undefined && code === now.code ? [version, now.version] : version,
    );
  const { symptom, symptoms } = verdict;
  const what = verdict.findings?.[0]?.key ?? '';
  const all = listSymptoms({
    what,
    facts: symptom && { symptom, symptoms, findings: [], faults: [] },
  });
  const listFaults = (file: VerdictFile) =>
    summarizeRun(file, { config }, null).facts?.faults ?? [];
  const enough = listFaults(readVerdictFile(findSimplestRun(folder)) ?? verdict);
  const [own] = all;
  const isShownBy = (result: RunResult) =>
    listSymptoms(result).some((found) =>
      own && symptom ? wouldShareBug(own, found) : found.what === what,
    );
  return {
    name: runId,
    version: now,
    isVague: symptom === undefined,
    identify: (result) => (isShownBy(result) ? 'subject' : 'unknown'),
    replays: chooseReplays(stored.map(replayScenario)),
    evidence: onlyThisVersion({
      ...findPrerequisites({
        ...own,
        symptoms: all,
        faults: listFaults(verdict).filter((kind) =>
          [enough, ...scenarios.map(({ faults }) => faults)].every((some) => some.includes(kind)),
        ),
        uses: { ...listUses(verdict.coverage ?? {}), ...needEach(own?.check ? [own.check] : []) },
      }),
      reproducers,
      samples,
      badVersions: [...new Set(badVersions)],
      laterVersions: [],
      version: now.version,
    }),
  };
}

/**
 * Adds the user's scenario to a failure. The scenario runs alone until it has reproduced the
 * failure, and then helps to verify a fix.
 */
export function withOwnScenario(subject: RepeatSubject, own: Reproducer): RepeatSubject {
  const { evidence } = subject;
  const { badVersions, version, reproducers } = evidence;
  const isProving = count(evidence, own, badVersions).failed > 0 && !badVersions.includes(version);
  const others = reproducers.filter(({ id }) => isProving && id !== own.id);
  return { ...subject, replays: [], evidence: { ...evidence, reproducers: [...others, own] } };
}

/** The minimal run comes first. Where a seed does not reproduce a run, longer runs add nothing. */
function chooseReplays(jobs: readonly Job[]): readonly Job[] {
  const simplest = jobs.filter(({ reproducer }) => reproducer?.source === 'simplest');
  if (simplest.length === 0) return jobs;
  return [
    ...simplest,
    ...jobs.filter((job) => !simplest.includes(job) && getTraits(job).isRepeatable),
  ];
}

export function onlyThisVersion(evidence: BugEvidence): BugEvidence {
  const { version, badVersions } = evidence;
  return { ...evidence, laterVersions: badVersions.includes(version) ? [] : [version] };
}
