import { expect, test } from 'vitest';
import { scenarioFile, toScenario } from '../../../nemesis/scenario/file-schema.ts';
import { makeRecordedRun } from '../../testing/recorded-run.ts';
import { listGuesses, listSuspects, type ScenarioGuess } from './guesses.ts';
import { listPlayed } from './played.ts';
import { repeatGuess } from './try-scenarios.ts';

test('what a sequence tells the clients holds for its own faults, and ends with it', () => {
  const body = { kind: 'crash', target: { node: 1 } } as const;
  const run = makeRecordedRun([body, [1], 10, 11], [body, [1], 12, 13], [body, [1], 20, 21]);
  const crash = (id: string) => ({ id, crash: { target: 'n1' }, for: '1s' });
  const rate = (rate: number) => ({ clients: { rate } });
  const steps = [
    { at: '0s', ...rate(1) },
    { at: '5s', steps: [rate(2), { steps: [crash('f0')] }, rate(3), crash('f1')] },
    { at: '9s', ...crash('f2') },
  ];
  const scenario = toScenario(scenarioFile.parse({ name: 'test', steps }));
  const rates = listPlayed({ ...run, scenario }).map(({ clients }) =>
    clients?.map((action) => action.rate),
  );
  expect(rates).toEqual([
    [2, 3],
    [3, 1],
    [1, 1],
  ]);
});

test("the first suspect is the whole chain of the guilty node's last stop", () => {
  const crash = (node: number) => [{ kind: 'crash', target: { node } }, [node]] as const;
  const run = makeRecordedRun([...crash(3), 1, 2], [...crash(1), 10, 15], [...crash(2), 11, 12]);
  const [first = {}, ...steps] = run.scenario.steps;
  const scenario = {
    ...run.scenario,
    followsCluster: true,
    steps: [first, { action: { type: 'sequence', steps } } as const],
  };
  const [likeliest] = listSuspects(listPlayed({ ...run, scenario }), {
    nodes: [1],
    sinceNs: 11e9,
    atNs: 16e9,
  });
  expect(likeliest?.map(({ nodes }) => nodes)).toEqual([[1], [2]]);
});

test('the first suspect of a written scenario is all of its round', () => {
  const crashes = [1, 2, 3, 1].map(
    (node, at) => [{ kind: 'crash', target: { node } }, [node], 5 * at, 5 * at + 1] as const,
  );
  const run = makeRecordedRun(...crashes);
  const played = listPlayed({ ...run, scenario: { ...run.scenario, followsCluster: false } });
  expect(listSuspects(played, { nodes: [1], sinceNs: 15e9, atNs: 17e9 })[0]).toHaveLength(4);
});

test('adjacent isolations of one node are one fault', () => {
  const cut = [{ kind: 'partition', target: { node: 1 } }, [1]] as const;
  const played = listPlayed(makeRecordedRun([...cut, 10, 12], [...cut, 12, 15], [...cut, 20, 21]));
  expect(played.map(({ startMs, endMs }) => [startMs, endMs])).toEqual([
    [10_000, 15_000],
    [20_000, 21_000],
  ]);
});

test('the moves of a rollout are replayed once, in their order, and on the same nodes', () => {
  const move = (node: number) => ({ kind: 'upgrade-node', target: { node } }) as const;
  const recorded = makeRecordedRun([move(1), [1], 10, 12], [move(2), [2], 50, 52]);
  const run = {
    ...recorded,
    scenario: { ...recorded.scenario, steps: [], run: { upgrade: 'v=1..2' } },
  };
  const whole = listGuesses(run, [{ nodes: [], sinceNs: 0, atNs: 60e9 }])[2]?.at(
    -2,
  ) as ScenarioGuess;
  const replay = repeatGuess(whole, 60_000);
  expect(replay).toMatchObject({
    run: { upgrade: 'v=1..2' },
    steps: [1, 2].map((node) => ({ action: { fault: move(node) } })),
  });
  expect(replay.everyMs).toBeUndefined();
});
