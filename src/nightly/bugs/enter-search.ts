import { join, relative, sep } from 'node:path';
import type { FaultKind } from '../../nemesis/fault-record.ts';
import { listFaultKinds, sortKinds } from '../../nemesis/kinds.ts';
import { faultActions, type Scenario } from '../../nemesis/scenario/scenario.ts';
import { isVague } from '../../run/findings/same-failure.ts';
import type { ShrunkOutcome } from '../../run/shrink/shrunk-folder.ts';
import type { Claim } from '../claims/claim.ts';
import type { Journal } from '../journal.ts';
import {
  type Bug,
  type FailureLine,
  NIGHT_FORMAT,
  type RepeatLine,
  type Reproducer,
  type RunResult,
  type Study,
  type Version,
} from '../records.ts';
import type { PlayedOutcome, PlayedRequest, PlayedTrial } from '../runs/shrink-played.ts';
import { findBug, findNamedBug, isExcusedBy, listSymptoms, listTriggers } from './identity.ts';
import { readReproducers, saveScenario } from './reproducers.ts';

/** A failed run of a night that is shrunk for one of its bugs. */
export interface ShrunkExample {
  readonly bug: string;
  readonly line: FailureLine;
  readonly claim: Claim;
  /** The folder of the run. */
  readonly folder: string;
}

/**
 * Tells a search which finding of the run belongs to the bug, because the run may have shown other
 * bugs too, and how to distinguish the bug from other known bugs.
 */
export function aimSearch(
  { bug, line }: ShrunkExample,
  bugs: readonly Bug[],
): Pick<PlayedRequest, 'failure' | 'isOtherBug'> {
  return {
    failure: listSymptoms(line).find((found) => findBug(bugs, line, found)?.name === bug),
    isOtherBug: (result, found) => {
      const other = findBug(bugs, result, found);
      // A finding that is only "not linearizable" counts as another bug only if that bug is listed.
      return (
        other !== undefined && other.name !== bug && (other.isListed === true || !isVague(found))
      );
    },
  };
}

/**
 * Adds the scenario that a search found to its bug. The runs of that scenario measure the bug's
 * rate, and other violations from the search count like any that the night finds.
 */
export function enterSearch(
  journal: Journal,
  example: ShrunkExample,
  outcome: PlayedOutcome,
): void {
  const { bug, line, claim, folder } = example;
  const { simplest, trials, others } = outcome;
  const origin = { claim: line.claim, cluster: line.cluster };
  const enter = (reproducer: Reproducer, { seed, result, command }: PlayedTrial) => {
    const { durationMs } = reproducer;
    const job = { ...origin, seed, durationMs, reproducer, why: 'bug' } as const;
    const { spentMs, busyMs } = journal.stored.night;
    saveScenario(journal.folder, reproducer);
    journal.end(
      { job, claim, result: setLength(result, durationMs), command },
      { spentMs, busyMs },
    );
  };
  const whole = readReproducers(folder, line).slice(0, 1);
  const short = readShortScenario(example, outcome);
  journal.addStudy({
    ...origin,
    bug,
    seed: line.seed,
    scenario: line.scenario,
    reproducers: short ? [...whole, short] : whole,
    ...(short && { replaces: findReplacedEntry(bug, journal) }),
    ...(simplest && { simplest: describeSimplest(simplest, journal.folder) }),
  });
  if (short !== undefined) for (const trial of trials) enter(short, trial);
  for (const trial of others.filter((other) => !trials.includes(other))) {
    if (trial.result.run === null) continue;
    for (const own of readReproducers(join(journal.folder, trial.result.run), line)) {
      enter(own, trial);
      journal.addStudy({ ...origin, seed: trial.seed, scenario: own.id, reproducers: [own] });
    }
  }
}

/**
 * Converts the result of a search after the last night into lines like those of `repeat`. The
 * search's runs count for the version that it tested.
 *
 * @returns no lines if the search found no scenario
 */
export function recordSearch(
  example: ShrunkExample,
  outcome: Pick<PlayedOutcome, 'simplest' | 'trials'>,
  version: Version,
  bugs: readonly Bug[],
): readonly RepeatLine[] {
  const { simplest: shrunk, trials } = outcome;
  const reproducer = readShortScenario(example, outcome);
  if (shrunk === null || reproducer === undefined) return [];
  const simplest = describeSimplest(shrunk, join(example.folder, '../..'));
  const countRuns = (...outcomes: readonly string[]) =>
    trials.filter((trial) => outcomes.includes(trial.outcome)).length;
  const line = {
    format: NIGHT_FORMAT,
    bug: example.bug,
    ...version,
    reproducer: reproducer.id,
    runs: trials.length,
    passed: countRuns('passed'),
    failed: countRuns('same', 'milder'),
    isReproduced: true,
    ...(isBack(findNamedBug(bugs, example.bug)) && { hasReturned: true }),
    own: { reproducer, faults: reproducer.trigger ?? simplest.faults },
    simplest,
  };
  return [line];
}

/**
 * A listed bug without a scenario is matched by its symptom alone. But a failure that returns after
 * a quiet night, and can be shrunk, counts as a new bug.
 */
function findReplacedEntry(name: string, { ledger, stored }: Journal): string | undefined {
  const bug = findNamedBug(ledger.bugs, name);
  return stored.night.known?.listed.find((entry) => bug && isBack(bug) && isExcusedBy(bug, entry));
}

function isBack(bug: Bug | undefined): boolean {
  return bug?.wasAway === true && listTriggers(bug).length === 0;
}

/**
 * Outside the simulator, the shrunk scenario has a trigger, and a run only passes if it plays at
 * least half as many rounds as the quickest failure took.
 */
function readShortScenario(
  { folder, line }: ShrunkExample,
  { simplest, trials }: Pick<PlayedOutcome, 'simplest' | 'trials'>,
): Reproducer | undefined {
  if (simplest === null) return undefined;
  const short = readReproducers(folder, line).find(({ source }) => source === 'simplest');
  const failed = trials.filter(({ outcome }) => outcome === 'same');
  if (short === undefined || failed.length === 0) return short;
  const minRounds = Math.floor(Math.min(...failed.map(({ tries }) => tries)) / 2);
  // A search may end with other faults than it began with, and an empty trigger fits every run.
  const trigger = [line, ...failed.map(({ result }) => result)]
    .map((run) => listTrigger(simplest.scenario, run))
    .find((kinds) => kinds.length > 0);
  return { ...short, trigger: trigger ?? [], minRounds };
}

/** @param from the folder that the returned path is relative to */
function describeSimplest(simplest: ShrunkOutcome, from: string): NonNullable<Study['simplest']> {
  return {
    run: relative(from, simplest.folder).split(sep).join('/'),
    seed: simplest.run.config.seed,
    faults: listFaultKinds(simplest.scenario),
    isMinimal: simplest.shrunk.isMinimal,
  };
}

/** The kinds of fault in a confirmed chain that the failed run also recorded. */
function listTrigger(
  scenario: Scenario,
  { facts }: Pick<RunResult, 'facts'>,
): readonly FaultKind[] {
  const kills = faultActions(scenario).flatMap(({ fault }) =>
    fault.kind === 'ambush' ? (fault.how ?? 'crash') : [],
  );
  return sortKinds([...listFaultKinds(scenario), ...kills]).filter((kind) =>
    facts?.faults.includes(kind),
  );
}

/**
 * Gives the runs of a search, which differ in length, one common length. Counting a short passing
 * run as a whole one can only lower the failure rate.
 */
function setLength(result: RunResult, ofMs: number): RunResult {
  const { facts } = result;
  const time = facts?.time && { atMs: Math.min(facts.time.atMs, ofMs), ofMs };
  return { ...result, timeMs: ofMs, ...(facts && time && { facts: { ...facts, time } }) };
}
