/** The list of all runs of a night. No verdict depends on it. */
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLines } from '../base/read-lines.ts';
import type { NightRun, NightTotals } from '../contract/night-terms.ts';
import { getTraits } from '../contract/runtime.ts';
import { formatSymptom } from '../run/findings/symptom.ts';
import { unwritable, writeWhole } from '../run/records/folder.ts';
import type { Verdict } from '../run/records/results.ts';
import type { Claim } from './claims/claim.ts';
import type { Job, RunResult, Tally } from './records.ts';
import { countAnswered, refutesClaim, runsIn } from './tally.ts';

const RUNS_FILE = 'runs.jsonl';

/** A line of `runs.jsonl`. @internal */
export interface RunLine extends NightRun {
  /** `caught`: it had the violation that its claim expects. */
  readonly verdict: Verdict | 'caught';
  /** The name of the run's folder within the night's folder; null if it was not kept. */
  readonly run: string | null;
}

/** A run that has just ended. */
interface EndedJob {
  readonly job: Job;
  readonly claim: Claim;
  readonly result: RunResult;
  readonly command: string;
}

/**
 * @param bugs the names of the bugs that the run has shown
 * @throws HarnessError if the list cannot be written
 */
export function appendRun(
  folder: string,
  { job, claim, result, command }: EndedJob,
  bugs: readonly string[] = [],
): void {
  const { verdict, checked: operations = result.operations, faults, facts, run } = result;
  const summary = facts ? formatSymptom(facts.symptom) : (result.summary.split('\n')[0] ?? '');
  const isSelfCheck = claim.expect === 'violation';
  const line: RunLine = {
    seed: job.seed,
    claim: job.claim,
    cluster: job.cluster,
    purpose: job.reproducer ? 'bug' : isSelfCheck ? 'self-check' : 'claim',
    verdict: isSelfCheck && refutesClaim(result) ? 'caught' : verdict,
    operations,
    faults: sum(Object.values(faults)),
    run,
    ...(bugs.length > 0 && { bugs }),
    ...(verdict !== 'valid' && { summary }),
    ...(verdict !== 'valid' && run === null && { command }),
  };
  const file = join(folder, RUNS_FILE);
  try {
    appendFileSync(file, `${JSON.stringify(line)}\n`);
  } catch (error) {
    throw unwritable(file, error);
  }
}

/** Oldest first. A line that a kill has cut off is left out. */
export function readRuns(folder: string): readonly RunLine[] {
  return [...readLines(join(folder, RUNS_FILE))].flatMap((line) => {
    try {
      return JSON.parse(line) as RunLine;
    } catch {
      return [];
    }
  });
}

/** @throws HarnessError if the list cannot be written */
export function saveRuns(folder: string, lines: readonly RunLine[]): void {
  writeWhole(join(folder, RUNS_FILE), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

/**
 * What a night has done, without its self-checks.
 *
 * @param tallies the tallies of the claims that should hold, which are used if `lines` lacks runs
 */
export function countTotals(lines: readonly RunLine[], tallies: readonly Tally[]): NightTotals {
  const own = lines.filter(({ purpose }) => purpose !== 'self-check');
  if (own.length < sum(tallies.map(runsIn))) {
    return {
      runs: sum(tallies.map(runsIn)),
      containerRuns: sum(tallies.map(({ containerRuns }) => containerRuns)),
      operations: sum(tallies.map(countAnswered)),
      faults: sum(tallies.flatMap(({ faults }) => Object.values(faults))),
    };
  }
  return {
    runs: own.length,
    containerRuns: own.filter((line) => !getTraits(line).hasVirtualTime).length,
    operations: sum(own.map(({ operations }) => operations)),
    faults: sum(own.map(({ faults }) => faults)),
  };
}

function sum(amounts: readonly number[]): number {
  return amounts.reduce((all, amount) => all + amount, 0);
}
