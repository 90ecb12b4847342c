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
  /** That of the run. */
  readonly folder: string;
}

/**
 * How that bug has shown in that run, which may have shown others too, and how to tell it from the
 * other known bugs.
 */
export function aimSearch(
  { bug, line }: ShrunkExample,
  bugs: readonly Bug[],
): Pick<PlayedRequest, 'failure' | 'isOtherBug'> {
  return {
    failure: listSymptoms(line).find((found) => findBug(bugs, line, found)?.name === bug),
    isOtherBug: (result, found) => {
      const other = findBug(bugs, result, found);
      // An answer that is only "not linearizable" ends no search, unless it is a known bug's.
      return (
        other !== undefined && other.name !== bug && (other.isListed === true || !isVague(found))
      );
    },
  };
}

/**
 * Gives a bug the scenario that a search has found. The runs of that scenario measure its rate, and
 * other violations of the search count like any that the night finds.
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
 * What a search has found after the last night, as `repeat` would record it. Its runs count for the
 * version that it has tested.
 *
 * @returns no line if it has found no scenario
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
 * A listed bug without a scenario is excused by its symptom. But what comes back after a quiet
 * night, and shrinks, is new.
 */
function findReplacedEntry(name: string, { ledger, stored }: Journal): string | undefined {
  const bug = findNamedBug(ledger.bugs, name);
  return stored.night.known?.listed.find((entry) => bug && isBack(bug) && isExcusedBy(bug, entry));
}

function isBack(bug: Bug | undefined): boolean {
  return bug?.wasAway === true && listTriggers(bug).length === 0;
}

/**
 * Outside the simulator, it has a trigger, and a pass needs half of the rounds that its quickest
 * failure took.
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

/** @param from the folder from which its path starts */
function describeSimplest(simplest: ShrunkOutcome, from: string): NonNullable<Study['simplest']> {
  return {
    run: relative(from, simplest.folder).split(sep).join('/'),
    seed: simplest.run.config.seed,
    faults: listFaultKinds(simplest.scenario),
    isMinimal: simplest.shrunk.isMinimal,
  };
}

/** The kinds of fault in a confirmed chain that a failed run has recorded. */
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
 * The runs of a search differ in length. A short pass that counts as a whole one only lowers the
 * rate.
 */
function setLength(result: RunResult, ofMs: number): RunResult {
  const { facts } = result;
  const time = facts?.time && { atMs: Math.min(facts.time.atMs, ofMs), ofMs };
  return { ...result, timeMs: ofMs, ...(facts && time && { facts: { ...facts, time } }) };
}
