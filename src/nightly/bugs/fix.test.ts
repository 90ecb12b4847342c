import { describe, expect, it } from 'vitest';
import { Random } from '../../base/random.ts';
import type { Reproducer, Sample } from '../records.ts';
import { lineOf } from '../testing/nights.ts';
import type { BugEvidence } from './evidence.ts';
import { findMissingRun, findUnmeasured, judgeBug, orderToMeasure } from './fix.ts';
import { makeClaimReproducer } from './reproducers.ts';

const usual = makeClaimReproducer(lineOf(1));
const simplest: Reproducer = { ...usual, id: 'simplest', source: 'simplest', file: {} };
const original: Reproducer = { ...simplest, id: 'original', source: 'original' };

function sample({ id }: Reproducer, version: string, failed: number, runs: number): Sample {
  return { reproducer: id, version, failed, runs, passed: runs - failed };
}

function chooseRun(evidence: BugEvidence): Reproducer | null {
  const { state, proof } = judgeBug(evidence);
  if (state === 'open') return findUnmeasured(evidence, orderToMeasure(evidence));
  return proof && findMissingRun(evidence, proof);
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

  it('is not verified by the smallest scenario if that hardly ever fails', () => {
    const samples = [sample(original, 'bad', 10, 20), sample(simplest, 'bad', 1, 60)];
    expect(chooseRun(evidenceOf('new', samples))).toBe(original);
  });

  it('needs passes of each scenario', () => {
    const samples = [
      sample(original, 'bad', 10, 10),
      sample(simplest, 'bad', 10, 10),
      sample(simplest, 'new', 0, 999),
      sample(usual, 'new', 0, 999),
    ];
    expect(chooseRun(evidenceOf('new', samples))).toBe(original);
    const all = [...samples, sample(original, 'new', 0, 44)];
    expect(judgeBug(evidenceOf('new', all)).state).toBe('fixed');
  });

  it('of a bug with several symptoms needs many random runs, because the rare one may be a second mistake', () => {
    const samples = [sample(simplest, 'bad', 10, 10), sample(usual, 'bad', 10, 20)];
    const countRandomRuns = (isMixed: boolean) =>
      judgeBug({ ...evidenceOf('new', samples), isMixed }).proof?.parts.at(-1)?.needed;
    expect([countRandomRuns(false), countRandomRuns(true)]).toEqual([5, 200]);
  });

  it('is not verified by runs that fail in another way', () => {
    const masked = { ...sample(usual, 'new', 0, 500), passed: 0 };
    const evidence = evidenceOf('new', [sample(usual, 'bad', 10, 10), masked]);
    expect(judgeBug(evidence)).toMatchObject({ state: 'not reproduced', proof: { unclear: 500 } });
    expect(chooseRun(evidence)).toBeNull();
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
      sample(simplest, 'bad', 10, 10),
      sample(usual, 'bad', 2, 60),
      sample(simplest, 'new', 0, 1000),
    ];
    const evidence = evidenceOf('new', samples);
    expect(judgeBug(evidence)).toMatchObject({
      state: 'not reproduced',
      proof: { passed: 44, needed: 44 + 92 },
    });
    expect(chooseRun(evidence)).toBe(usual);
    expect(judgeBug(evidenceOf('new', [...samples, sample(usual, 'new', 0, 92)])).state).toBe(
      'fixed',
    );
  });

  it('needs as many runs as its first rate demands, even if the bug seemed frequent later', () => {
    const samples = [sample(usual, 'bad', 4, 400), sample(usual, 'worse', 400, 400)];
    expect(
      judgeBug(evidenceOf('new', samples, ['bad', 'worse'])).proof?.needed,
    ).toBeGreaterThanOrEqual(919);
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

it('measuring begins with the newest scenario, and ends after ten failures of that', () => {
  const tried = [sample(usual, 'bad', 1, 30)];
  expect(chooseRun(evidenceOf('bad', tried))).toBe(simplest);
  expect(chooseRun(evidenceOf('bad', [...tried, sample(simplest, 'bad', 9, 20)]))).toBe(simplest);
  expect(chooseRun(evidenceOf('bad', [...tried, sample(simplest, 'bad', 10, 20)]))).toBeNull();
  expect(chooseRun(evidenceOf('bad', [...tried, sample(simplest, 'bad', 0, 500)]))).toBe(original);
});

describe('in containers', () => {
  const random = makeClaimReproducer({ ...lineOf(1), cluster: 'docker' });
  const short: Reproducer = { ...random, id: 'short', source: 'simplest', file: {} };
  const inDocker = (version: string, ...samples: readonly Sample[]): BugEvidence => ({
    ...evidenceOf(version, [sample(random, 'bad', 1, 3), ...samples]),
    reproducers: [random, short],
  });

  it.each([
    [5, 5, 5],
    [3, 3, 8],
    [2, 2, 14],
    [5, 10, 13],
    [1, 1, undefined],
    [3, 10, undefined],
  ])('a scenario that has failed in %d of %d runs must pass %s times', (failed, runs, needed) => {
    const { proof } = judgeBug(inDocker('new', sample(short, 'bad', failed, runs)));
    expect(proof?.parts.map((part) => part.needed)).toEqual(needed && [needed, 2]);
  });

  it('random runs alone verify no fix, but they tell a bisection that a commit is good', () => {
    const evidence = inDocker('new', sample(random, 'new', 0, 9999));
    expect(judgeBug(evidence).state).toBe('not reproduced');
    expect(judgeBug({ ...evidence, isBisecting: true }).state).toBe('fixed');
  });

  it('measuring ends after ten runs, also if they have shown only another bug', () => {
    const choose = (runs: number) =>
      findUnmeasured(inDocker('bad', { ...sample(short, 'bad', 1, runs), passed: 0 }), [short]);
    expect([choose(9), choose(10)]).toEqual([short, null]);
  });
});
