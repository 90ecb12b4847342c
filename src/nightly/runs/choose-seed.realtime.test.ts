import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { listUnchecked } from '../../report/night/briefing.ts';
import { loadSystem } from '../../systems/index.ts';
import { fitClaims, readClaims } from '../claims/read-claims.ts';
import { runNight } from '../night.ts';
import { makePromises, VALID, VIOLATION } from '../testing/nights.ts';
import { listPlannedFaults } from './choose-seed.ts';
import { Runner } from './runner.ts';

const START_MS = 20_000;
const FILES = {
  'client.mjs': 'export const connect = () => ({}), leads = () => false;',
  'compose.yaml': 'services: { a: { image: x }, b: { image: x }, c: { image: x } }',
};
const STORE = `name: mine
compose: compose.yaml
nodes: [a, b, c]
port: 1
client: client.mjs
faults: [partition, slow, hold, crash, restart, power-cut, ambush, pause, slow-disk, stalled-disk, disk-error, skew]
`;

/** A night on one cluster, on a clock of its own. The store is healthy, but never ahead of the plan. */
async function playNight(keys: string, firstSeed: number, budgetMs = 600_000) {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  onTestFinished(() => void vi.restoreAllMocks());
  const definition = join(path, 'splitbrain.yaml');
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(path, name), text);
  writeFileSync(definition, STORE + keys);
  const system = await loadSystem(definition);
  const durationMs = 40_000;
  const claims = fitClaims(readClaims(definition, system), system, { durationMs, isChosen: false });
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(Runner.prototype, 'run').mockImplementation(async (job, claim) => {
    nowMs += START_MS + job.durationMs;
    if (claim.hasPlantedBug) return VIOLATION;
    const faults: Record<string, number> = {};
    for (const kind of listPlannedFaults({ ...job, system, claim }, job.seed))
      faults[kind] = (faults[kind] ?? 0) + 1;
    return { ...VALID, faults, timeMs: job.durationMs, operations: job.durationMs / 50 };
  });
  const { page } = await runNight({
    ...makePromises(...claims),
    systems: [system],
    source: { definition },
    results: join(path, 'results'),
    version: 'v1',
    commit: null,
    command: '',
    budgetMs,
    durationMs,
    firstSeed,
    mayStretch: true,
    stop: { stopped: false },
    commandOf: () => '',
    onBegin: () => {},
    onRun: () => {},
  });
  return page;
}

test.each(['electionTimeout: 3s', 'claims: [{ name: a }, { name: b }]'])(
  'a first default night of a healthy store with %s passes, and has ambushes',
  async (keys) => {
    for (const seed of [100, 200, 300, 400, 500]) {
      const { sentence, undrawn } = await playNight(keys, seed);
      expect(sentence, `seed ${seed}`).toMatch(/^valid/);
      expect(undrawn, `seed ${seed}`).not.toContain('ambush');
    }
  },
);

test('a night that is too short names the faults that it never drew', async () => {
  const page = await playNight('', 1, 80_000);
  expect(page.sentence).toMatch(/^inconclusive: 1 claim not decided yet; /);
  expect(listUnchecked(page)).toContainEqual(
    expect.stringMatching(/^faults that this night never drew: partition, /),
  );
});
