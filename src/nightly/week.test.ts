import { expect, it } from 'vitest';
import type { StoredNight } from './night-folder.ts';
import {
  bugLine,
  makeCount,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VALID,
  VIOLATION,
} from './testing/nights.ts';

const RUNS = 1000;
const FAILURES = 100;

// The nightly tests play the same week with real runs, in src/cli/nightly/week.realtime.test.ts.
it('every morning of a week with two bugs is right', () => {
  const nights: StoredNight[] = [];
  const knownBugs = new Map<string, string>();
  const play = (commit: string, ...kinds: readonly string[]) => {
    const number = nights.length + 1;
    const lines = kinds
      .flatMap((kind) => Array<string>(FAILURES).fill(kind))
      .map((kind, i) => bugLine(number * RUNS + i, kind));
    const counts = [makeCount(RUNS, RUNS - lines.length)];
    const tallies = [tallyOf(PROMISE, VALID, ...lines.map(() => VIOLATION))];
    const night = nightOf(number, { version: commit, commit, counts, tallies }, lines);
    const page = pageOf([...nights, night], { ...makePromises(PROMISE), knownBugs });
    nights.push(night);
    const states = page.bugs.map(({ name, isNew, state }) => `${name} ${isNew ? 'new' : state}`);
    return { page, morning: [page.verdict, page.claims[0]?.state, ...states] };
  };

  expect(play('a').morning).toEqual(['valid', 'upheld']);
  const found = play('b', 'stale');
  expect(found.morning).toEqual(['violation', 'refuted', 'stale new']);
  expect(found.page.bugs[0]).toMatchObject({ firstBad: 'b', lastGood: { commit: 'a' } });
  expect(play('c', 'stale').morning).toEqual(['violation', 'refuted', 'stale open']);
  knownBugs.set('stale', 'https://example.com/1');
  expect(play('c', 'stale').morning).toEqual(['valid', 'refuted', 'stale open']);
  expect(play('d', 'stale', 'lost').morning).toEqual([
    'violation',
    'refuted',
    'lost new',
    'stale open',
  ]);
  expect(play('e', 'stale').morning).toEqual(['valid', 'refuted', 'stale open', 'lost fixed']);
  const { morning, page } = play('f');
  expect(morning).toEqual(['valid', 'upheld', 'stale fixed']);
  expect([page.bugs[0]?.fixedIn?.commit, page.knownBugs.fixed]).toEqual(['f', ['stale']]);
});
