import type { NightPage } from '../../report/night/night-page-data.ts';
import type { FoundSymptom } from '../../run/findings/symptom.ts';
import { toOwnKind } from '../../run/findings/symptom.ts';
import { findKnownAtStart } from '../bugs/bug-status.ts';
import { makeClaimReproducer } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import { DEFAULT_CLAIM, encodeConditions } from '../claims/claim.ts';
import { updatePastNights } from '../ledger/past-nights.ts';
import type { StoredNight } from '../night-folder.ts';
import { makePage } from '../pages/page.ts';
import type { FailureLine, NightRecord, RunCount, RunResult, Tally } from '../records.ts';
import { NIGHT_FORMAT } from '../records.ts';
import { chooseJob } from '../schedule/choose-job.ts';
import { assessNight } from '../state/assess.ts';
import type { Slot, StoreDeclarations } from '../state/night-state.ts';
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
  summary: 'all',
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
  summary: 'not linearizable: x',
  what: 'not linearizable',
};

export function tallyOf(claim: Claim, ...results: readonly RunResult[]): Tally {
  const add = (tally: Tally, result: RunResult, seed: number) =>
    withRun(tally, lineOf(seed), result);
  return results.reduce(add, emptyTally(claim));
}

export function makePromises(...claims: readonly Claim[]): StoreDeclarations {
  return { claims, knownBugs: new Map(), target: [] };
}

/** So many usual runs of PROMISE, of which some passed. */
export function makeCount(runs: number, passed: number = runs): RunCount {
  return { reproducer: makeClaimReproducer(lineOf(0)).id, runs, passed };
}

/** A violation with a finding for each symptom. A text is a kind of wrong answer. */
export function bugLine(seed: number, ...found: readonly [Found, ...Found[]]): FailureLine {
  const complete = (given: Found): FoundSymptom =>
    typeof given === 'string'
      ? { kind: toOwnKind(given), group: 'answer', what: VIOLATION.what }
      : { ...given, kind: toOwnKind(given.kind) };
  const symptoms = found.map(complete);
  const { kind, detail, what } = complete(found[0]);
  const symptom = { kind, ...(detail && { detail }) };
  return lineOf(seed, { what, facts: { symptom, symptoms, findings: [what], faults: [] } });
}

type Found = string | (Omit<FoundSymptom, 'kind'> & { readonly kind: string });

export function thrownIn(name: string): FoundSymptom {
  return { kind: toOwnKind('TypeError'), detail: `in ${name}`, what: 'uncaught exception' };
}

/**
 * What these nights add up to. Each gets what a real one would record about the bugs at its start
 * and at its end.
 */
export function addUpNights(
  nights: readonly StoredNight[],
  promises: StoreDeclarations = makePromises(),
): Parameters<typeof makePage>[0] {
  const begun: StoredNight[] = [];
  for (const stored of nights) {
    const { night } = stored;
    if (night.format !== NIGHT_FORMAT) {
      begun.push(stored);
      continue;
    }
    const before = night.ledger ?? updatePastNights(begun).ledger;
    const known = night.known ?? findKnownAtStart(before, night, promises);
    const { ledger } = updatePastNights([...begun, { ...stored, night: { ...night, known } }]);
    const { fixed } = findKnownAtStart(ledger, night, promises);
    const pending = ledger.bugs.filter(({ name }) => !fixed.includes(name));
    const bugs =
      night.bugs ?? Object.fromEntries(pending.map(({ name }) => [name, 'open'] as const));
    begun.push({ ...stored, night: { ...night, known, bugs } });
  }
  const { last, ...pastNights } = updatePastNights(begun);
  if (last === null) throw new Error('there is no night');
  return { ...pastNights, last };
}

/** The page of the last of these nights. */
export function pageOf(nights: readonly StoredNight[], promises: StoreDeclarations): NightPage {
  return makePage(addUpNights(nights, promises), promises);
}

/** What differs from the main runtime of a simulated night in which bugs have had their share. */
type Offer = Partial<Slot> & Partial<StoreDeclarations>;

/** The state of the last of these nights, and the run that it would begin next. */
export function planNight(nights: readonly StoredNight[], offer: Offer = {}) {
  const store = { ...makePromises(PROMISE), ...offer };
  const state = assessNight(addUpNights(nights, store), store);
  return { state, job: chooseJob(state.goals, makeSlot(store), (job) => job) };
}

export function makeSlot(offer: Offer): Slot {
  const usual = { cluster: 'sim', claims: [PROMISE], isMain: true, hasTimeForBugs: false } as const;
  return { ...usual, hasTimeFor: () => true, planTour: () => null, ...offer };
}

/** A line of a seed that failed. */
export function lineOf(seed: number, changes: Partial<FailureLine> = {}): FailureLine {
  const { verdict, what, sentence, summary, run } = VIOLATION;
  return {
    claim: PROMISE.name,
    conditions: encodeConditions(PROMISE),
    cluster: 'sim',
    seed,
    verdict,
    what,
    sentence,
    summary,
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
  const day = new Date(Date.UTC(2026, 0, number)).toISOString().slice(0, 10);
  const night: NightRecord = {
    format: NIGHT_FORMAT,
    number,
    system: 'store',
    version: 'v1',
    commit: null,
    verdict: 'valid',
    sentence: '',
    summary: '',
    startedAt: `${day}T01:00:00Z`,
    endedAt: `${day}T02:00:00Z`,
    budgetMs: 3_600_000,
    spentMs: 3_600_000,
    busyMs: 3_500_000,
    command: 'the command',
    harness: { pid: 1, startedAt: 'earlier', scope: '' },
    firstSeed: 1,
    seeds: 0,
    bugSeeds: 0,
    counts: [],
    studies: [],
    running: [],
    tallies: [],
    ...changes,
  };
  return { folder: `results/night-${number}`, night, failures, repeats: [] };
}
