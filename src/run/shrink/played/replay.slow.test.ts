import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { toScenarioFile } from '../../../nemesis/scenario/file-schema.ts';
import { formatScenario } from '../../../nemesis/scenario/write-scenario.ts';
import { bundledSystem } from '../../../systems/index.ts';
import { planRun } from '../../plan/plan.ts';
import { simulate } from '../../simulate/simulate.ts';
import { isOnce, listGuesses, listParts } from './guesses.ts';
import { listPlayed } from './played.ts';
import { replayOnce } from './replay.ts';
import { playInTurn, repeatGuess } from './try-scenarios.ts';

const system = bundledSystem('sim');

test.each(Array.from({ length: 12 }, (_, at) => at + 1))(
  'every candidate from the faults that seed %i has drawn can run',
  async (seed) => {
    const plan = planRun({ seed, system, durationMs: 30_000, rate: 10 });
    const run = { ...plan, verdict: await simulate(plan) };
    const site = { nodes: [1], witness: 2, sinceNs: 15e9, atNs: 22e9 };
    const guesses = listGuesses(run, [site])
      .flat()
      .flatMap((guess) => [guess, ...listParts(guess).slice(-3)]);
    const sharing = guesses.filter((guess) => guess.faults.length > 0 && !isOnce(guess));
    for (const scenario of [
      replayOnce(listPlayed(run), run),
      playInTurn(sharing.slice(0, 20), run, 60_000),
      ...guesses.map((guess) => repeatGuess(guess, 20_000)),
    ]) {
      expect(() => planRun({ seed, system, scenario })).not.toThrow();
    }
  },
);

test('a drawn scenario that is written as YAML plans the same run', () => {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-scenario-'));
  const file = join(folder, 'scenario.yaml');
  for (let seed = 1; seed <= 30; seed++) {
    const { scenario } = planRun({ seed, system, durationMs: 30_000 });
    writeFileSync(file, formatScenario(scenario));
    expect(toScenarioFile(planRun({ seed, system, scenario: file }).scenario)).toEqual(
      toScenarioFile(scenario),
    );
  }
  rmSync(folder, { recursive: true });
});
