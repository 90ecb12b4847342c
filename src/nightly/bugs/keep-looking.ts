/** Keeps the bugs that a night has already seen from using up its time, runs and disk space. */
import { basename } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import type { Symptom } from '../../run/findings/symptom.ts';
import type { Claim } from '../claims/claim.ts';
import { tallyIn } from '../claims/status.ts';
import type { EndedRun, Journal } from '../journal.ts';
import { type Bug, type FailedRun, findScenarioId, type Job } from '../records.ts';
import { hasNewSymptom } from '../runs/run-in-folder.ts';
import type { NightFacts } from '../state/night-state.ts';
import { emptyTally, runsIn } from '../tally.ts';
import { type BugStatus, findAffectedClaims } from './bug-status.ts';
import { isStray, standsIn } from './failed-runs.ts';
import { identifyFindings, listTriggers } from './identity.ts';
import { wantsStray } from './next-run.ts';

/** One in this many runs still has all faults, because another bug may need the avoided ones. */
const RUNS_PER_FULL_RUN = 3;
/** The number of run folders that a night keeps for each bug. */
const MAX_FOLDERS = 3;

type Tonight = Pick<Journal, 'folder' | 'stored' | 'ledger'>;

/**
 * The kinds of fault that the next run of a claim leaves out: one kind from each trigger of each
 * bug that has occurred tonight. The kinds of a trigger take turns.
 */
export function chooseAvoided(
  bugs: readonly BugStatus[],
  claim: Claim,
  { current: { night }, ledger }: Pick<NightFacts, 'current' | 'ledger'>,
): readonly FaultKind[] {
  const begun = night.running.filter((job) => job.claim === claim.name).length;
  // A night may have only two or three runs, so each night starts at a different turn.
  const turn = night.number + runsIn(tallyIn(night.tallies, claim) ?? emptyTally(claim)) + begun;
  if (turn % RUNS_PER_FULL_RUN === 0) return [];
  const avoiding = turn - Math.floor(turn / RUNS_PER_FULL_RUN);
  const kinds = bugs.flatMap(({ bug }) => {
    const isSeen = ledger.nights.at(-1)?.failed[bug.id] !== undefined;
    const isRelevant = isSeen && findAffectedClaims(bug, [claim]).length > 0;
    const triggers = isRelevant ? listTriggers(bug) : [];
    return triggers.flatMap((trigger) => trigger[avoiding % trigger.length] ?? []);
  });
  // An ambush crashes nodes too.
  return [...new Set<FaultKind>(kinds.includes('crash') ? [...kinds, 'ambush'] : kinds)].sort();
}

/**
 * The exits that need not end a run, because tonight already has a report of each. A run that looks
 * for such an exit still ends at it. So does a run that avoids the exit's trigger, until one such
 * run has been kept for shrinking.
 */
export function listKnownExits(
  bugs: readonly BugStatus[],
  job: Job,
  tonight: Tonight,
): readonly Symptom[] {
  if (job.why === 'failed before' || job.why === 'study') return [];
  const isSought = ({ reproducers }: Bug) =>
    reproducers.some(({ id }) => id === findScenarioId(job));
  const needsFolder = (bugStatus: BugStatus) => {
    const { bug, evidence } = bugStatus;
    const isAvoided = (kind: FaultKind) => job.chains?.avoids?.includes(kind);
    return (
      listTriggers(bug).flat().some(isAvoided) &&
      wantsStray(bugStatus) &&
      !evidence.unexplained?.some(({ example }) => example?.run)
    );
  };
  return bugs
    .filter(({ bug }) => bug.group === undefined && countFolders(bug, tonight) > 0)
    .flatMap((known) => (isSought(known.bug) || needsFolder(known) ? [] : known.bug.symptoms));
}

/**
 * Whether a failed run showed only bugs for which tonight has already kept enough folders. A bug
 * may have several symptoms, and each symptom needs a folder.
 */
export function isSurplus(
  { job, claim, result }: EndedRun,
  tonight: Tonight & Pick<Journal, 'reportedKinds'>,
): boolean {
  const isPlain = result.verdict === 'violation' && !result.doubted && !result.incidents;
  if (!isPlain || getTraits(job).isRepeatable || claim.expect === 'violation') return false;
  if (hasNewSymptom(result, tonight.reportedKinds(claim))) return false;
  const failure = { ...result, scenario: findScenarioId(job) };
  const run = { faults: result.facts?.faults ?? [], scenario: failure.scenario };
  const hasFolder = ({ example }: FailedRun) =>
    example?.run && example.night === basename(tonight.folder);
  const isNewStray = (bug: Bug) =>
    isStray(bug, run) && !bug.failedRuns?.some((known) => hasFolder(known) && standsIn(known, run));
  return identifyFindings(tonight.ledger.bugs, failure, tonight.stored.night).every(
    (bug) => bug !== undefined && countFolders(bug, tonight) >= MAX_FOLDERS && !isNewStray(bug),
  );
}

function countFolders({ examples }: Bug, { folder }: Tonight): number {
  return examples.filter(({ night, run }) => night === basename(folder) && run !== null).length;
}
