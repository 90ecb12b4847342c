import { describe, expect, it } from 'vitest';
import { Random } from '../../base/random.ts';
import type { Reproducer, Sample } from '../records.ts';
import { lineOf } from '../testing/nights.ts';
import { type BugEvidence, chooseTrial, judgeBug } from './measure.ts';
import { makeClaimReproducer } from './reproducers.ts';

const usual = makeClaimReproducer(lineOf(1));
const simplest: Reproducer = { ...usual, id: 'simplest', source: 'simplest', file: {} };
const original: Reproducer = { ...simplest, id: 'original', source: 'original' };

function sample(
  { id }: Reproducer,
  version: string,
  failed: number,
  runs: number,
  runMs = 1000,
): Sample {
  return { reproducer: id, version, failed, runs, passed: runs - failed, costMs: runs * runMs };
}

function evidenceOf(
  version: string,
  samples: readonly Sample[],
  badVersions = ['bad'],
): BugEvidence {
  const laterVersions = badVersions.includes(version) ? [] : [version];
  return { reproducers: [usual, original, simplest], samples, badVersions, laterVersions, version };
}

describe('a fix', () => {
  it('needs a changed store, however many runs pass', () => {
    expect(judgeBug(evidenceOf('bad', [sample(usual, 'bad', 1, 1e6)])).state).toBe('open');
  });

  it('is verified by the scenario that fails most often for its cost, not by the smallest', () => {
    const samples = [sample(original, 'bad', 10, 20, 1000), sample(simplest, 'bad', 1, 60, 200)];
    expect(chooseTrial(evidenceOf('new', samples))).toBe(original);
  });

  it('needs passes for each symptom that has shown with other faults', () => {
    const failed = {
      ...sample(usual, 'bad', 10, 20),
      symptoms: { 'lost write': 9, 'stale read': 1 },
    };
    const judge = (withFaults: Record<string, number>) => {
      const evidence = evidenceOf('new', [failed, { ...sample(usual, 'new', 0, 100), withFaults }]);
      return judgeBug({ ...evidence, symptomFaults: { 'stale read': ['slow'] } });
    };
    expect(judge({ '': 100, crash: 100 })).toMatchObject({
      state: 'not reproduced',
      proof: { wanted: { [usual.id]: ['slow'] } },
    });
    expect(judge({ '': 100, slow: 100 }).state).toBe('fixed');
  });

  it('is not verified by runs that fail in another way', () => {
    const masked = { ...sample(usual, 'new', 0, 500), passed: 0 };
    const evidence = evidenceOf('new', [sample(usual, 'bad', 10, 10), masked]);
    expect(judgeBug(evidence)).toMatchObject({ state: 'not reproduced', proof: { unclear: 500 } });
    expect(chooseTrial(evidence)).toBeNull();
  });

  it('is not verified by a scenario that a change of timing has spoiled', () => {
    const samples = [
      sample(simplest, 'bad', 10, 10),
      sample(simplest, 'slower', 0, 5),
      sample(usual, 'slower', 1, 20),
      sample(simplest, 'new', 0, 1000),
    ];
    expect(judgeBug(evidenceOf('new', samples, ['bad', 'slower'])).state).toBe('not reproduced');
  });

  it('by a scenario needs the usual runs to agree, because another timeout may spoil only the scenario', () => {
    const samples = [
      sample(simplest, 'bad', 10, 10, 10),
      sample(usual, 'bad', 2, 60),
      sample(simplest, 'new', 0, 1000),
    ];
    const evidence = evidenceOf('new', samples);
    expect(judgeBug(evidence)).toMatchObject({
      state: 'not reproduced',
      proof: { passed: 44, needed: 44 + 92 },
    });
    expect(chooseTrial(evidence)).toBe(usual);
    expect(judgeBug(evidenceOf('new', [...samples, sample(usual, 'new', 0, 92)])).state).toBe(
      'fixed',
    );
  });

  it('needs as many runs as its first rate demands, even if the bug seemed frequent later', () => {
    const samples = [sample(usual, 'bad', 4, 400), sample(usual, 'worse', 400, 400)];
    expect(judgeBug(evidenceOf('new', samples, ['bad', 'worse'])).proof?.needed).toBe(919);
  });

  // The night may end at any time, so the rate is measured with few runs, or with many.
  it.each([0.5, 0.1, 0.025])(
    'is claimed for at most 1 of 100 bugs that are still there, at the rate %d',
    (rate) => {
      const random = new Random(1);
      const fails = () => random.int(1000) < 1000 * rate;
      let wrong = 0;
      for (let bug = 0; bug < 1000; bug++) {
        let [failed, runs] = [0, 0];
        for (const wanted = 1 + (bug % 10); failed < wanted; runs++) failed += Number(fails());
        const needed =
          judgeBug(evidenceOf('new', [sample(usual, 'bad', failed, runs)])).proof?.needed ?? 0;
        let passed = 0;
        while (passed < needed && !fails()) passed++;
        wrong += Number(passed === needed);
      }
      expect(wrong).toBeLessThanOrEqual(10);
    },
  );
});

it('measuring tries each scenario, and ends after ten failures of one', () => {
  const tried = [sample(original, 'bad', 0, 5), sample(usual, 'bad', 1, 30)];
  expect(chooseTrial(evidenceOf('bad', tried))).toBe(simplest);
  expect(chooseTrial(evidenceOf('bad', [...tried, sample(simplest, 'bad', 9, 20)]))).toBe(simplest);
  expect(chooseTrial(evidenceOf('bad', [...tried, sample(simplest, 'bad', 10, 20)]))).toBeNull();
});

it('measuring in containers ends once ten runs have shown only another bug, but goes on while runs pass', () => {
  const real = makeClaimReproducer({ ...lineOf(1), cluster: 'docker' });
  const choose = (passed: number, others: number) => {
    const counted = { ...sample(real, 'bad', 1, 1 + passed + others), passed };
    return chooseTrial({ ...evidenceOf('bad', [counted]), reproducers: [real] });
  };
  expect(choose(50, 9)).toBe(real);
  expect(choose(2, 10)).toBeNull();
});
