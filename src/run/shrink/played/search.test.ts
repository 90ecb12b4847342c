import { expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import { planPhases } from '../../plan/phases.ts';
import { type Happening, makeRecordedRun, strikeAt } from '../../testing/recorded-run.ts';
import { listGuesses } from './guesses.ts';
import { type AttemptResult, type ShrinkAttempt, ShrinkSearch } from './search.ts';

const OVERHEAD_MS = 12_000;
const NOISE = Array.from({ length: 30 }, (_, at): Happening => {
  const node = 1 + (at % 3);
  return [{ kind: 'pause', target: { node } }, [node], 5 + 5 * at, 6 + 5 * at + at / 20];
});
const SLOW_DISK: Happening = [
  { kind: 'slow-disk', target: { node: 2 }, latency: 9 },
  [2],
  150,
  165,
];
const SKEW: Happening = [{ kind: 'skew', target: { node: 2 }, offset: 9 }, [2], 140, 170];
const STRIKE: Happening = [
  { kind: 'ambush', target: 'all' },
  [1, 2, 3],
  150,
  170,
  { strikes: [strikeAt('sync:db', 160, 2)] },
];

type Play = (kinds: string[]) => boolean | AttemptResult['outcome'];

/** Makes one run on a made-up store, which answers each try by the kinds of its faults. */
function makeRun(
  { scenario, candidates, isAlone }: ShrinkAttempt<AttemptResult>,
  play: Play,
): AttemptResult {
  const durationMs = scenario.run?.durationMs ?? 0;
  const { faultsMs } = planPhases(durationMs);
  const chains: AttemptResult['chains'][number][] = [];
  let usedMs = 0;
  for (;;) {
    const next = candidates[isAlone ? 0 : chains.length];
    if (next === undefined || usedMs + next.tryMs > faultsMs)
      return { outcome: 'passed', chains, tries: chains.length, costMs: durationMs + OVERHEAD_MS };
    usedMs += next.tryMs;
    const found = play(next.guess.faults.map(({ fault }) => fault.kind));
    chains.push(found ? { outcome: 'failed', isSuspect: true } : { outcome: 'passed' });
    const outcome = found === true ? 'same' : found;
    if (outcome) return { outcome, chains, tries: chains.length, costMs: usedMs + OVERHEAD_MS };
  }
}

function search(more: readonly Happening[], play: Play, { sinceS = 159, minutes = 5 } = {}) {
  const site = { nodes: [2], sinceNs: sinceS * 1e9, atNs: 163e9 };
  const searching = new ShrinkSearch(listGuesses(makeRecordedRun(...NOISE, ...more), [site]));
  let leftMs = minutes * 60_000;
  const tried: string[][] = [];
  for (;;) {
    const attempt = searching.begin(leftMs - OVERHEAD_MS);
    if (attempt === null) break;
    const trial = makeRun(attempt, play);
    searching.end(attempt, trial);
    leftMs -= trial.costMs;
    tried.push(attempt.candidates.map(({ kinds }) => kinds.join(' + ')));
  }
  expect(leftMs).toBeGreaterThanOrEqual(0);
  const { best, isMinimal } = searching;
  return {
    tried,
    isMinimal,
    kinds: best?.guess.faults.map(({ fault }) => fault.kind),
    failed: best?.failed,
    runs: best?.runs.length,
  };
}

test('the last faults take turns on one cluster, alone and in pairs; a hit is confirmed, and its parts are tried', () => {
  const found = search(
    [SLOW_DISK, SKEW, STRIKE],
    (kinds) => kinds.includes('slow-disk') && kinds.includes('ambush'),
    { minutes: 10 },
  );
  expect(found.tried[0]?.slice(0, 4)).toEqual([
    'ambush',
    'slow-disk',
    'skew',
    'slow-disk + ambush',
  ]);
  expect(found.tried[1]).toEqual(['slow-disk + ambush']);
  expect(found).toMatchObject({ kinds: ['slow-disk', 'ambush'], isMinimal: true });
  expect(found.failed).toBeGreaterThanOrEqual(3);
});

test('a failure that needs its whole chain is kept, but is not minimal until its parts were tried', () => {
  const play: Play = (kinds) => kinds.length === 3;
  expect(search([SLOW_DISK, SKEW, STRIKE], play, { minutes: 6 })).toMatchObject({
    kinds: { length: 3 },
    isMinimal: false,
  });
  expect(search([SLOW_DISK, SKEW, STRIKE], play, { minutes: 40 }).isMinimal).toBe(true);
});

test('a guess that was blamed by chance is no result', () => {
  let tries = 0;
  const play: Play = (kinds) => ++tries === 1 || kinds.includes('slow-disk');
  expect(search([SLOW_DISK, STRIKE], play).kinds).toEqual(['slow-disk']);
});

test('a guess that always causes another failure does not hide this one', () => {
  const play: Play = (kinds) => (kinds.includes('ambush') ? 'other' : kinds.includes('slow-disk'));
  expect(search([SLOW_DISK, STRIKE], play).kinds).toEqual(['slow-disk']);
});

test('a crash point stays only if a plain power cut is not enough', () => {
  expect(
    search([STRIKE], (kinds) => kinds.includes('ambush') || kinds.includes('power-cut')).kinds,
  ).toEqual(['power-cut']);
});

test('a failure that needs no fault ends without any', () => {
  expect(search([SKEW, STRIKE], () => true).kinds).toEqual([]);
});

test('a cause on other nodes, long before the wrong read, is found from the lost write on', () => {
  const relay: Happening[] = [
    [{ kind: 'crash', target: { node: 3 } }, [3], 42, 43],
    [{ kind: 'partition', target: { node: 1 } }, [1], 43.5, 44],
  ];
  const play = (kinds: string[]) => kinds.includes('crash') && kinds.includes('partition');
  expect(search(relay, play, { sinceS: 42, minutes: 10 }).kinds).toEqual(['crash', 'partition']);
});

test('the chain of the failure comes first if an earlier one with a kill was read back', () => {
  const run = makeRecordedRun(
    [{ kind: 'crash', target: { node: 2 } }, [2], 10, 11],
    [{ kind: 'pause', target: { node: 2 } }, [2], 20, 21],
  );
  const findFirst = (isReadBack: boolean, atS: number) => {
    const chains = [10, 20].map((startS, at) => ({
      number: at + 1,
      startNs: startS * 1e9,
      endNs: (startS + 9) * 1e9,
      isReadBack,
      outcome: 'not tried' as const,
    }));
    const site = { nodes: [2], sinceNs: 9e9, atNs: atS * 1e9 };
    const [first] = listGuesses({ ...run, verdict: { ...run.verdict, chains } }, [site]);
    return first?.[0]?.faults[0]?.fault.kind;
  };
  expect(findFirst(true, 22)).toBe('pause');
  expect(findFirst(false, 22)).toBe('crash');
  // Only the final reads have found it.
  expect(findFirst(true, 40)).toBe('crash');
});

test('the faults up to the first kill since the lost write come before those that only delayed its read', () => {
  const later = [13, 14, 15, 16].map(
    (atS): Happening => [{ kind: 'skew', target: { node: 2 }, offset: atS }, [2], atS, atS + 0.5],
  );
  const run = makeRecordedRun([{ kind: 'power-cut', target: { node: 2 } }, [2], 12, 17], ...later);
  const [first] = listGuesses(run, [{ nodes: [2], sinceNs: 11.9e9, atNs: 18e9 }]);
  expect(first?.[0]?.faults.map(({ fault }) => fault.kind)).toEqual(['power-cut']);
});

test('a pass does not rule out a rare failure', () => {
  const results = Array.from({ length: 20 }, (_, seed) => {
    const random = new Random(seed);
    return search([STRIKE], (kinds) => kinds.join() === 'ambush' && random.chance(10), {
      minutes: 15,
    });
  });
  expect(results.filter(({ kinds }) => kinds?.join() === 'ambush').length).toBeGreaterThanOrEqual(
    18,
  );
});

test('wrong answers that pass never replace data that stay wrong', () => {
  expect(search([STRIKE], (kinds) => kinds.includes('ambush') || 'milder').kinds).toEqual([
    'ambush',
  ]);
  expect(search([STRIKE], () => 'milder').kinds).toBeUndefined();
});
