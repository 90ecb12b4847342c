import { expect, test } from 'vitest';
import { Random } from '../../../base/random.ts';
import { type Happening, makeRecordedRun, strikeAt } from '../../testing/recorded-run.ts';
import { Search, type Trial } from './search.ts';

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

/** Searches on a made-up store, which answers each round by the kinds of its faults. */
function search(
  more: readonly Happening[],
  play: (kinds: string[]) => boolean | Trial['outcome'],
  { sinceS = 159, minutes = 5 } = {},
) {
  const searching = new Search(makeRecordedRun(...NOISE, ...more), [
    { nodes: [2], sinceNs: sinceS * 1e9, atNs: 163e9 },
  ]);
  let leftMs = minutes * 60_000;
  const tried: string[][] = [];
  for (
    let next = searching.begin(leftMs - OVERHEAD_MS);
    next;
    next = searching.begin(leftMs - OVERHEAD_MS)
  ) {
    const scenario = next.makeScenario(leftMs - OVERHEAD_MS);
    const durationMs = scenario.run?.durationMs ?? 0;
    const { everyMs = 4000 } = scenario;
    const kinds = next.faults.map(({ fault }) => fault.kind);
    const rounds = Array.from({ length: Math.ceil(durationMs / everyMs) }, () => play(kinds));
    const found = rounds.find(Boolean);
    const exposureMs = Math.min(
      durationMs,
      found ? (rounds.indexOf(found) + 1) * everyMs : Infinity,
    );
    next.trials.push({
      outcome: found === true ? 'same' : found || 'other',
      exposureMs,
      costMs: exposureMs + OVERHEAD_MS,
    });
    leftMs -= exposureMs + OVERHEAD_MS;
    tried.push(kinds);
  }
  expect(leftMs).toBeGreaterThanOrEqual(0);
  const { best, isMinimal } = searching;
  return {
    tried,
    isMinimal,
    kinds: best?.faults.map(({ fault }) => fault.kind),
    failed: best?.failed,
    runs: best?.trials.length,
  };
}

test('it begins with what happened to the guilty node, drops what is not needed, and measures the rest', () => {
  const found = search(
    [SLOW_DISK, SKEW, STRIKE],
    (kinds) => kinds.includes('slow-disk') && kinds.includes('ambush'),
  );
  expect(found.tried[0]).toEqual(['skew', 'slow-disk', 'ambush']);
  expect(found).toMatchObject({
    kinds: ['slow-disk', 'ambush'],
    failed: 5,
    runs: 5,
    isMinimal: true,
  });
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
