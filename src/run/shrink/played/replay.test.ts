import { expect, test } from 'vitest';
import { formatScenario } from '../../../nemesis/scenario/write-scenario.ts';
import { listLastStops } from '../../findings/failure-sites.ts';
import { makeRecordedRun, strikeAt } from '../../testing/recorded-run.ts';
import { listGuesses, listNextSimpler, type ScenarioGuess } from './guesses.ts';
import { listPlayed } from './played.ts';
import { replayOnce } from './replay.ts';
import { repeatGuess } from './try-scenarios.ts';

const run = makeRecordedRun(
  [{ kind: 'partition', split: 'halves', order: [1, 2, 3] }, [1], 6, 9, { withoutMajority: [1] }],
  [{ kind: 'pause', target: { node: 3 } }, [], 0, 0, { state: 'skipped', startNs: null }],
  [{ kind: 'slow-disk', target: { node: 3 }, latency: 5 }, [3], 10, 12, { hadEffect: false }],
  [{ kind: 'crash', target: { node: 1 } }, [1], 14, 15.5, { id: 'f3.2' }],
  [
    { kind: 'ambush', target: 'all' },
    [1, 2, 3],
    20,
    40,
    { strikes: [strikeAt('sync:db.tmp', 30.3, 2), strikeAt('sync:wal', 35, 3)] },
  ],
  [
    { kind: 'own', name: 'defragment', target: 'follower' },
    [2],
    30,
    30.4,
    { inForceNs: 30.4e9, hadEffect: null },
  ],
  [{ kind: 'crash', target: { node: 2 } }, [2], 50, 52],
);
const site = { nodes: [2], sinceNs: 36e9, atNs: 37e9 };

test('the scenario that was played has real times, roles and points, and nothing that did not happen', () => {
  expect(formatScenario(replayOnce(listPlayed(run, site.atNs), run))).toMatchInlineSnapshot(`
    "name: drawn
    run: { duration: 45s }
    steps:
      - { at: 1s, partition: leader, for: 3s }
      - { at: 9s, crash: old-leader, for: 1.5s }
      - { at: 24.8s, ambush: { target: n2, point: sync:db.tmp, how: power-cut }, for: 2.5s, until: reaction }
      - { at: 25s, defragment: n2 }
      - { at: 29.5s, ambush: { target: n3, point: sync:wal, how: power-cut }, for: 2.5s, until: reaction }
    "
  `);
});

test("the first guesses are the guilty node's last stop and what met it, although another node was struck later", () => {
  const [first = []] = listGuesses(run, [site]);
  const names = first.map(({ faults }) => faults.map(({ fault }) => fault.kind).join());
  expect([...new Set(names)]).toEqual(['own', 'ambush', 'ambush,own']);
  expect(formatScenario(repeatGuess(first[2] as ScenarioGuess, 20_000))).toMatchInlineSnapshot(`
    "name: drawn
    run: { duration: 28s }
    every: 5s
    vary-timing: true
    steps:
      - { wait-until: a write succeeds, limit: 10s, wait: 1s, ambush: { target: n2, point: sync:db.tmp, how: power-cut }, for: 2.5s, until: reaction }
      - { wait: 0.2s, background: true, defragment: n2 }
    "
  `);
  expect(listLastStops(run.verdict.faults, site)).toEqual([
    { atNs: 30.3e9, what: 'struck n2 at sync:db.tmp' },
  ]);
});

test('a torn strike is played torn, and gets simpler without its point or its tear', () => {
  const strikes = [{ ...strikeAt('sync:wal', 7, 2), tornFiles: [] }];
  const torn = makeRecordedRun([{ kind: 'ambush', target: 'all' }, [2], 6, 9, { strikes }]);
  const guess = listGuesses(torn, [site])[0]?.[0] as ScenarioGuess;
  const plain = { kind: 'ambush', target: { node: 2 }, point: 'sync:wal', how: 'power-cut' };
  const forms = [guess, ...listNextSimpler(guess)].flatMap(({ faults }) => faults);
  expect(forms.map(({ fault }) => fault)).toEqual([
    { ...plain, torn: true },
    { kind: 'power-cut', target: { node: 2 }, torn: true },
    plain,
  ]);
});

test('a damage is played once', () => {
  const damaged = makeRecordedRun([{ kind: 'damage', target: { node: 2 } }, [2], 6, 9]);
  const guess = listGuesses(damaged, [site])[0]?.[0] as ScenarioGuess;
  expect(repeatGuess(guess, 60_000).everyMs).toBeUndefined();
});
