import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import { describeProgress } from '../../report/night/fix-wording.ts';
import type { Coverage, Needs } from '../../run/findings/coverage.ts';
import { needEach } from '../../run/findings/coverage.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { Journal } from '../journal.ts';
import { EMPTY_LEDGER } from '../ledger/ledger-writer.ts';
import { Lineage } from '../ledger/lineage.ts';
import { describeStore } from '../pages/store-rows.ts';
import type { FailureFacts, NightRecord, Reproducer, RunResult } from '../records.ts';
import { describeBug } from '../repeat/subject.ts';
import { summarizeRun } from '../runs/run-in-folder.ts';
import { chooseJob } from '../schedule/choose-job.ts';
import { assessNight } from '../state/assess.ts';
import {
  bugLine,
  lineOf,
  makePromises,
  makeSlot,
  nightOf,
  PROMISE,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { countRun } from './exposure.ts';
import { makeClaimReproducer } from './reproducers.ts';

const claim = { ...PROMISE, durationMs: 40_000 };
const cluster = 'docker';
const START_MS = 12_000;
const CUT = ['ambush', 'power-cut'].map(toKind);
const usual = makeClaimReproducer(lineOf(1, { cluster, durationMs: 180_000 }));
const original: Reproducer = {
  ...usual,
  id: 'original',
  source: 'original',
  file: { run: { seed: 1 } },
};
const simplest: Reproducer = { ...original, id: 'simplest', source: 'simplest' };

function pass(seconds: number, kinds: readonly string[]): RunResult {
  return { ...VALID, timeMs: 1000 * seconds, coverage: needEach(kinds) };
}

function fail(
  atSeconds: number,
  seconds: number,
  faults: readonly string[],
  kind = 'lost write',
): RunResult {
  const time = { atMs: 1000 * atSeconds, ofMs: 1000 * seconds };
  return {
    ...VIOLATION,
    timeMs: time.ofMs,
    facts: { ...(bugLine(1, kind).facts as FailureFacts), faults: faults.map(toKind), time },
  };
}

/** The nights of a store in containers, whose runs end as the test says. */
class Nights {
  readonly #folder = temporaryFolder();
  #journal = new Journal({ ...nightOf(1), folder: this.#folder.path }, EMPTY_LEDGER);
  #seed = 0;

  constructor(...results: readonly RunResult[]) {
    onTestFinished(this.#folder.remove);
    for (const result of results) this.run(result);
  }

  run(result: RunResult, times = 1, reproducer?: Reproducer): this {
    for (let made = 0; made < times; made++) {
      const { timeMs: durationMs } = result;
      const job = {
        claim: claim.name,
        cluster,
        seed: ++this.#seed,
        durationMs,
        reproducer,
        why: 'bug',
      } as const;
      this.#journal.end({ job, claim, result, command: '' }, { spentMs: 0, busyMs: 0 });
    }
    return this;
  }

  /** So many random runs, and as many of the scenario. */
  runBoth(result: RunResult, times: number): this {
    return this.run(result, times).run(result, times, simplest);
  }

  shrink(failures: number, result = fail(8, 30, CUT)): this {
    this.#journal.addStudy({
      claim: claim.name,
      cluster,
      seed: 1,
      reproducers: [original, simplest],
      simplest: { run: 'a/shrunk/b', seed: 1, faults: CUT, isMinimal: true },
    });
    return this.run(result, failures, simplest);
  }

  change(changes: Partial<NightRecord> = {}): this {
    const ledger = JSON.parse(JSON.stringify(this.#journal.ledger));
    const night = nightOf(ledger.number + 1, { version: 'v2', ...changes });
    this.#journal = new Journal({ ...night, folder: this.#folder.path }, ledger);
    return this;
  }

  get row() {
    const { ledger, stored: last } = this.#journal;
    return describeStore({ last, ledger, before: ledger, recovered: [] }, makePromises(claim), '')
      .bugs[0];
  }

  get subject() {
    const { ledger, stored } = this.#journal;
    return ledger.bugs[0] && describeBug(ledger.bugs[0], ledger, new Lineage(ledger, stored.night));
  }

  get next() {
    const { goals } = assessNight(this.#journal.pastNights, makePromises(claim));
    const own = goals.filter(({ kind, subject }) => subject.type === 'bug' && kind !== 'replay');
    const slot = makeSlot({ claims: [claim], cluster, hasTimeForBugs: true });
    return chooseJob(own, slot, (job) => job);
  }
}

describe('usual runs', () => {
  it('add up across lengths, and further ones have the usual length', () => {
    const nights = new Nights(fail(20, 163, CUT), pass(171, CUT)).shrink(5);
    expect(nights.row?.rate).toEqual({ failed: 1, runs: 2 });
    nights.change().run(pass(30, CUT), 5, simplest).run(pass(177, CUT));
    expect(nights.row?.proof).toMatchObject({ passed: 6, needed: 7 });
    expect(nights.next).toMatchObject({ durationMs: 40_000, wanted: { 'power-cut': 1 } });
    expect(nights.run(pass(55, CUT)).row?.state).toBe('fixed');
  });

  it('prove nothing if they end before the bug has ever shown', () => {
    const nights = new Nights()
      .run(fail(100, 180, []), 5)
      .change()
      .run(pass(40, []), 40);
    expect(nights.row && describeProgress(nights.row)).toMatch(
      /3 more nights.*40 other runs were too short/,
    );
    expect(nights.next?.reproducer?.durationMs).toBe(150_000);
    expect(nights.run(pass(150, [])).row?.proof?.quietNights).toBe(1);
    expect(nights.next).toBeNull();
  });
});

describe('a pass', () => {
  it('counts only with watches and with values as large as those that all failures had', () => {
    const failWith = (uses: Needs) => {
      const result = fail(9, 40, CUT);
      return { ...result, facts: { ...(result.facts as FailureFacts), uses } };
    };
    const passWith = (coverage: Coverage) => ({
      ...pass(40, CUT),
      coverage: { ...coverage, ...needEach(CUT) },
    });
    const nights = new Nights(failWith({ watch: 1, delete: 1, 'large values': 9000 }));
    nights.shrink(5, failWith({ watch: 1, 'large values': 1000 })).change();
    nights
      .runBoth(passWith({ watch: 0, 'large values': 1000 }), 9)
      .runBoth(passWith({ watch: 7, 'large values': 16 }), 9);
    expect(nights.row && describeProgress(nights.row)).toMatch(
      /0 runs have passed.*did not use what all its failures had in common \(watch, large values: 1000\)/,
    );
    const whole = passWith({ watch: 7, 'large values': 2000 });
    expect(nights.runBoth(whole, 5).row?.state).toBe('fixed');
  });

  it('counts only with the faults that all failures had, and the output says why', () => {
    const nights = new Nights(fail(9, 40, [...CUT, 'skew'])).shrink(5);
    nights
      .change({ coverage: { 'power-cut': { missing: 'no loop devices' } } })
      .runBoth(pass(40, ['ambush']), 10);
    expect(nights.row && describeProgress(nights.row)).toBe(
      'not verified as fixed: 0 runs have passed, out of 7 required; 20 other runs did not inject a fault that was present in all its failures (ambush, power-cut); this machine cannot inject power-cut (no loop devices)',
    );
    expect(nights.next).toBeNull();
    expect(nights.change().runBoth(pass(40, ['power-cut']), 9).row?.state).toBe('not reproduced');
    expect(nights.runBoth(pass(40, CUT), 5).row?.state).toBe('fixed');
  });

  it('need not have a dozen kinds at once, but each kind needs its passes', () => {
    const [some, others] = [faultKinds.slice(0, 6), faultKinds.slice(6, 12)];
    const nights = new Nights()
      .run(fail(9, 40, [...some, ...others]), 5)
      .change()
      .run(pass(40, some), 9);
    expect(Object.keys(nights.next?.wanted ?? {})).toEqual(others);
    expect(nights.row?.proof?.quietNights).toBe(0);
    expect(nights.run(pass(40, others)).row?.proof?.quietNights).toBe(1);
  });

  it('of a scenario needs half of the rounds that its quickest failure took', () => {
    const countPasses = (tries: number) =>
      countRun({ ...simplest, minRounds: 2 }, { ...VALID, tries }, []).passed;
    expect([countPasses(1), countPasses(2)]).toEqual([0, 1]);
  });
});

describe('a bug with a simplest scenario', () => {
  it('is measured once, with that and never with the long one', () => {
    const nights = new Nights(fail(20, 180, faultKinds)).shrink(2);
    expect(nights.next?.reproducer?.id).toBe('simplest');
    expect(nights.run(fail(8, 30, CUT), 1, simplest).next).toBeNull();
    expect(nights.change().run(fail(8, 30, CUT), 1, simplest).next).toBeNull();
  });

  it('loses it if that passes while the bug shows', () => {
    const nights = new Nights(fail(20, 180, faultKinds))
      .shrink(5)
      .change()
      .run(fail(20, 180, []));
    expect(nights.run(pass(30, CUT), 2, simplest).next?.reproducer?.id).toBe('simplest');
    expect(nights.run(pass(30, CUT), 1, simplest).row?.proof).toBeNull();
    const later = nights.change({ version: 'v3' }).runBoth(pass(180, CUT), 99);
    expect(later.row?.state).toBe('not reproduced');
  });

  it.each([
    [3, 0, 0, 440],
    [5, 0, 0, 314],
    [5, 5, 2, 650],
  ])(
    'that has failed %d times and passed %d, beside %d usual passes, is verified in %d s',
    (failures, passes, usualPasses, seconds) => {
      const nights = new Nights(fail(20, 180, faultKinds)).shrink(failures);
      nights.run(pass(30, CUT), passes, simplest).run(pass(180, CUT), usualPasses).change();
      let spentMs = 0;
      for (let { next } = nights; next !== null && spentMs < 3_600_000; { next } = nights) {
        const lengthMs = next.reproducer?.id === 'simplest' ? 30_000 : (next.durationMs ?? 0);
        nights.run(pass(lengthMs / 1000, CUT), 1, next.reproducer);
        spentMs += START_MS + lengthMs;
      }
      expect([nights.row?.state, spentMs / 1000]).toEqual(['fixed', seconds]);
    },
  );
});

it('repeat takes another wrong answer for its bug only where a night would', () => {
  const nights = new Nights(fail(20, 40, []));
  const stale = fail(20, 40, [], 'stale read');
  expect(nights.subject?.identify(stale)).toBe('subject');
  expect(nights.change().subject?.identify(stale)).toBe('subject');
  expect(nights.subject?.identify(fail(20, 40, [], 'value never written'))).toBe('unknown');
});

it('a failure had the faults with an effect before it, and the power cuts of its ambushes', () => {
  const file = {
    verdict: 'violation',
    reasons: [],
    findings: [],
    symptom: { kind: 'lost write' },
    check: { operations: 90, counterexamples: [{ atNs: 8e9 }] },
    operations: { ok: 20, fail: 15, info: 65 },
    ending: { atNs: 12e9 },
    effects: {},
    phases: [],
    faults: [
      { kind: 'skew', startNs: 1e9, hadEffect: false },
      {
        kind: 'ambush',
        startNs: 2e9,
        hadEffect: null,
        strikes: [{ how: 'power-cut', startNs: 3e9 }],
      },
      { kind: 'pause', startNs: 9e9, hadEffect: true },
    ],
  } as unknown as VerdictFile;
  expect(
    summarizeRun(
      file,
      { config: { durationMs: 30_000, system: {}, nodes: [] } as unknown as RunConfig },
      null,
    ),
  ).toMatchObject({
    operations: 25,
    facts: { faults: CUT, time: { atMs: 8000, ofMs: 30_000 } },
  });
});
