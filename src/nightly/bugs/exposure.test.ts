import { describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import { describeProgress } from '../../report/night/fix-wording.ts';
import type { Coverage, Needs } from '../../run/findings/coverage.ts';
import { needEach } from '../../run/findings/coverage.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { Journal } from '../journal.ts';
import { EMPTY_LEDGER } from '../ledger/bookkeeper.ts';
import { Lineage } from '../ledger/lineage.ts';
import { makePage } from '../page.ts';
import type { FailureFacts, NightRecord, Reproducer, RunResult } from '../records.ts';
import { describeBug } from '../repeat/subject.ts';
import { summarizeRun } from '../runs/run-in-folder.ts';
import {
  bugLine,
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  VALID,
  VIOLATION,
} from '../testing/nights.ts';
import { makeClaimReproducer } from './reproducers.ts';
import { assessBug } from './standing.ts';
import { nextBugWork } from './work.ts';

const claim = { ...PROMISE, durationMs: 40_000 };
const cluster = 'docker';
const START_MS = 12_000;
const CUT = ['ambush', 'power-cut'];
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
    facts: { ...(bugLine(1, kind).facts as FailureFacts), faults, time },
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
        why: 'trial',
      } as const;
      const costMs = START_MS + (result.facts?.time?.atMs ?? durationMs);
      this.#journal.end({ job, claim, result, command: '', costMs }, { spentMs: 0, busyMs: 0 });
    }
    return this;
  }

  shrink(failures: number): this {
    this.#journal.addStudy({
      claim: claim.name,
      cluster,
      seed: 1,
      reproducers: [original, simplest],
    });
    return this.run(fail(8, 30, CUT), failures, simplest);
  }

  change(changes: Partial<NightRecord> = {}): this {
    const ledger = JSON.parse(JSON.stringify(this.#journal.ledger));
    const night = nightOf(ledger.number + 1, { version: 'v2', ...changes });
    this.#journal = new Journal({ ...night, folder: this.#folder.path }, ledger);
    return this;
  }

  get row() {
    const { ledger, stored: last } = this.#journal;
    return makePage({ last, ledger, before: ledger, gaps: [] }, makePromises(claim)).bugs[0];
  }

  get subject() {
    const { ledger, stored } = this.#journal;
    return ledger.bugs[0] && describeBug(ledger.bugs[0], ledger, new Lineage(ledger, stored.night));
  }

  get trial() {
    const { ledger, stored: current } = this.#journal;
    const bugs = ledger.bugs.map((bug) =>
      assessBug(bug, ledger, new Lineage(ledger, current.night)),
    );
    // The first failure counts as studied.
    const studied = bugs.map((one) => ({
      ...one,
      bug: { ...one.bug, studiedOn: current.night.version },
    }));
    return nextBugWork({ claims: [claim], bugs: studied, current, cluster });
  }
}

describe('usual runs', () => {
  it('add up across lengths, and their trials have the usual one', () => {
    const nights = new Nights(pass(171, CUT), fail(20, 163, CUT));
    expect(nights.row?.rate).toEqual({ failed: 1, runs: 2 });
    expect(nights.trial?.durationMs).toBe(40_000);
    expect(nights.change().run(pass(177, CUT)).run(pass(55, CUT)).row?.proof?.passed).toBe(2);
    expect(nights.trial).toMatchObject({ durationMs: 40_000, wanted: { 'power-cut': 1 } });
  });

  it('prove nothing if they end before the bug has ever shown', () => {
    const nights = new Nights()
      .run(fail(100, 180, []), 5)
      .change()
      .run(pass(40, []), 40);
    expect(nights.row && describeProgress(nights.row)).toMatch(
      /0 runs have passed.*40 other runs were too short/,
    );
    expect(nights.trial?.durationMs).toBe(150_000);
    expect(nights.run(pass(150, []), 8).row?.state).toBe('fixed');
  });
});

describe('a pass', () => {
  it('counts only with watches and with values as large as those that all failures had', () => {
    const failWith = (uses: Needs) => {
      const result = fail(9, 40, []);
      return { ...result, facts: { ...(result.facts as FailureFacts), uses } };
    };
    const passWith = (coverage: Coverage) => ({ ...pass(40, []), coverage });
    const nights = new Nights(failWith({ watch: 1, delete: 1, 'large values': 9000 }));
    nights.run(failWith({ watch: 1, 'large values': 1000 }), 4).change();
    nights
      .run(passWith({ watch: 0, 'large values': 1000 }), 9)
      .run(passWith({ watch: 7, 'large values': 16 }), 9);
    expect(nights.row && describeProgress(nights.row)).toMatch(
      /0 runs have passed.*lacked what all its failures had \(watch, large values: 1000\)/,
    );
    expect(nights.run(passWith({ watch: 7, 'large values': 2000 }), 5).row?.state).toBe('fixed');
  });

  it('counts only with the faults that all failures had, and the output says why', () => {
    const nights = new Nights(fail(9, 40, [...CUT, 'skew'])).run(fail(9, 40, [...CUT, 'pause']), 4);
    nights
      .change({ coverage: { 'power-cut': { missing: 'no loop devices' } } })
      .run(pass(40, ['ambush']), 20);
    expect(nights.row && describeProgress(nights.row)).toBe(
      'not verified as fixed: 0 runs have passed, and 5 must; 20 other runs lacked a fault that all its failures had (ambush, power-cut); this machine cannot inject power-cut (no loop devices)',
    );
    expect(nights.trial).toBeNull();
    expect(nights.change().run(pass(40, ['power-cut']), 9).row?.state).toBe('not reproduced');
    expect(nights.run(pass(40, CUT), 5).row?.state).toBe('fixed');
  });

  it('need not have a dozen kinds at once, but each kind needs its passes', () => {
    const [some, others] = [faultKinds.slice(0, 6), faultKinds.slice(6, 12)];
    const nights = new Nights()
      .run(fail(9, 40, [...some, ...others]), 5)
      .change()
      .run(pass(40, some), 9);
    expect(Object.keys(nights.trial?.wanted ?? {})).toEqual(others);
    expect(nights.run(pass(40, others), 5).row?.state).toBe('fixed');
  });
});

describe('a bug with a simplest scenario', () => {
  it('is measured with that, never with the long one', () => {
    const nights = new Nights(fail(20, 180, faultKinds)).shrink(3);
    expect(nights.trial?.reproducer?.id).toBe('simplest');
    expect(nights.run(fail(8, 30, CUT), 2, simplest).trial).toBeNull();
  });

  it.each([
    [3, 0, 0, 814],
    [5, 0, 0, 730],
    [5, 5, 2, 1150],
  ])(
    'that has failed %d times and passed %d, beside %d usual passes, is verified in %d s',
    (failures, passes, usualPasses, seconds) => {
      const nights = new Nights(fail(20, 180, faultKinds)).shrink(failures);
      nights.run(pass(30, CUT), passes, simplest).run(pass(180, CUT), usualPasses).change();
      let spentMs = 0;
      for (let { trial } = nights; trial !== null && spentMs < 3_600_000; { trial } = nights) {
        const lengthMs = trial.reproducer?.id === 'simplest' ? 30_000 : (trial.durationMs ?? 0);
        nights.run(pass(lengthMs / 1000, CUT), 1, trial.reproducer);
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
  expect(nights.change().subject?.identify(stale)).toBe('unknown');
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
