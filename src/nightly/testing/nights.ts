import type { FaultKind } from '../../nemesis/fault-record.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import { conditionsOf, DEFAULT_CLAIM } from '../claims/claim.ts';
import type { StoredNight } from '../night-folder.ts';
import type { Promises } from '../page.ts';
import type { FailureLine, NightRecord, RunResult, Tally, Trials } from '../records.ts';
import { emptyTally, withRun } from '../tally.ts';

export const PROMISE: Claim = {
  ...DEFAULT_CLAIM,
  name: 'promise',
  evidence: { operations: 100, timeMs: 60_000, faults: { crash: 2 } },
};
export const BROKEN: Claim = { ...DEFAULT_CLAIM, name: 'broken', expect: 'violation' };

/** A valid run with all the evidence that PROMISE needs. */
export const VALID: RunResult = {
  verdict: 'valid',
  sentence: 'valid: all',
  what: '',
  run: null,
  operations: 100,
  timeMs: 60_000,
  faults: { crash: 2 },
  withoutServiceMs: 0,
};
export const VIOLATION: RunResult = {
  ...VALID,
  verdict: 'violation',
  sentence: 'violation: not linearizable: x',
  what: 'not linearizable',
};

export function tallyOf(claim: Claim, ...results: readonly RunResult[]): Tally {
  const add = (tally: Tally, result: RunResult, seed: number) =>
    withRun(tally, lineOf(seed), result);
  return results.reduce(add, emptyTally(claim));
}

export function makePromises(...claims: readonly Claim[]): Promises {
  return { claims, knownBugs: new Map(), target: [] };
}

/** So many usual runs of PROMISE, of which some passed. */
export function makeTrials(runs: number, passed: number = runs): Trials {
  return { reproducer: makeClaimReproducer(lineOf(0)).id, runs, passed, costMs: 1000 * runs };
}

/** A violation with a symptom, after these faults. */
export function bugLine(
  seed: number,
  kind: string,
  faults: readonly FaultKind[] = ['partition'],
  changes: Partial<FailureLine> = {},
): FailureLine {
  const findings = [changes.what ?? VIOLATION.what];
  return lineOf(seed, { facts: { symptom: { kind }, findings, faults }, ...changes });
}

/** A line of a seed that failed. */
export function lineOf(seed: number, changes: Partial<FailureLine> = {}): FailureLine {
  const { verdict, what, sentence, run } = VIOLATION;
  return {
    claim: PROMISE.name,
    conditions: conditionsOf(PROMISE),
    cluster: 'sim',
    seed,
    verdict,
    what,
    sentence,
    run,
    durationMs: 60_000,
    command: `npx splitbrain run --seed ${seed}`,
    at: '2026-01-02T03:04:05Z',
    ...changes,
  };
}

/** The night with this number, which has ended. */
export function nightOf(
  number: number,
  changes: Partial<NightRecord> = {},
  failures: readonly FailureLine[] = [],
): StoredNight {
  const day = String(number).padStart(2, '0');
  const night: NightRecord = {
    format: 3,
    number,
    system: 'store',
    version: 'v1',
    commit: null,
    verdict: 'valid',
    sentence: '',
    startedAt: `2026-01-${day}T01:00:00Z`,
    endedAt: `2026-01-${day}T02:00:00Z`,
    budgetMs: 3_600_000,
    spentMs: 3_600_000,
    busyMs: 3_500_000,
    command: 'the command',
    harness: { pid: 1, startedAt: 'earlier', scope: '' },
    firstSeed: 1,
    seeds: 0,
    trialSeeds: 0,
    trials: [],
    studies: [],
    running: [],
    tallies: [],
    ...changes,
  };
  return { folder: `results/night-${number}`, night, failures, repeats: [] };
}
