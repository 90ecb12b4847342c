import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { System } from '../../contract/system.ts';
import { encodeConditions } from '../../nightly/claims/claim.ts';
import { readClaims } from '../../nightly/claims/read-claims.ts';
import { withPlantedBug } from '../../nightly/runs/planted-bug.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import { executeRun } from '../../run/run.ts';
import { shrinkRun } from '../../run/shrink/shrink-run.ts';
import { bundledSystem } from '../../systems/index.ts';
import { loadOperations } from '../../user-stores/common/operations/load-operations.ts';
import { writeModule } from '../../user-stores/common/operations/testing/modules.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const { path: results, remove } = temporaryFolder();
afterAll(remove);

const STALE = { settings: { reads: 'stale' }, stopOnViolation: true, rate: 200 };
const REQUEST = { results, command: '', startedAt: new Date(0), stop: { stopped: false } };

/** The bundled store in the simulator, with the operations of this module. */
async function storeWith(module: string): Promise<System> {
  const ownOperations = await loadOperations(module);
  return { ...bundledSystem('sim'), workloads: ['own'], ownOperations };
}

async function run(system: System, options: Partial<RunOptions> = {}) {
  const load = { durationMs: 10_000, nodes: 3, concurrency: 6, rate: 60, keys: 2 };
  const plan = planRun({ seed: 1, system, faults: [], ...load, ...options });
  return { plan, ...(await executeRun({ ...plan, ...REQUEST, onProgress: () => {} })) };
}

describe("a run of the user's own operations", () => {
  it('is valid on a correct store', async () => {
    const { verdict } = await run(await storeWith(writeModule(results)), { stopOnViolation: true });
    expect([verdict.verdict, verdict.stream?.verdict]).toEqual(['valid', 'valid']);
  });

  it("shows a violation in the model's words when the module is gone, and runs no code of the folder", async () => {
    const module = writeModule(results);
    const { folder, verdict } = await run(await storeWith(module), STALE);
    rmSync(dirname(module), { recursive: true });
    writeFileSync(join(folder, 'operations.mjs'), "throw new Error('it ran')");
    expect(verdict.story?.at(-1)?.text).toMatch(/: sees \S+ on k\d+/);

    const reported = await commandHere('report', folder);
    expect(reported.stderr).toMatch(/^violation: not linearizable: .*✗[^\n]* sees /s);
    expect(readFileSync(reported.stdout, 'utf8')).toMatch(/hangs up \d+.*the board shows \d+/s);
    const checked = await commandHere('check', folder);
    expect(checked.exitCode).toBe(1);
    expect(checked.stdout).toContain("what the run's own model found");

    // The model has the name of a built-in one, which must not judge the history.
    const history = join(folder, 'history.jsonl');
    appendFileSync(history, '\n');
    for (const path of [history, folder]) {
      const refused = await commandHere('check', path);
      expect(refused.exitCode).toBe(64);
      expect(refused.stderr).toMatch(/only your own model can judge .* --model \S*operations\.mjs/);
    }
  });

  it('gets its verdict after a kill only from the module that it had', async () => {
    const module = writeModule(results);
    const { folder, run: file } = await run(await storeWith(module), STALE);
    rmSync(join(folder, 'verdict.json'));
    writeFileSync(join(folder, 'run.json'), JSON.stringify({ ...file, harness: undefined }));
    const observations = join(folder, 'observations.jsonl');
    writeFileSync(observations, readFileSync(observations, 'utf8').replace(/.*\n$/, ''));

    const lenient = writeModule(results, { step: '(now) => now' });
    for (const args of [['check'], ['report'], ['report', '--model', lenient]]) {
      const refused = await commandHere(...args, folder);
      expect([refused.exitCode, existsSync(join(folder, 'verdict.json'))]).toEqual([64, false]);
      expect(refused.stderr).toMatch(/report \S+ --model \S*operations\.mjs/);
    }
    expect((await commandHere('report', folder, '--model', module)).exitCode).toBe(0);
    rmSync(dirname(module), { recursive: true });
    const copy = join(folder, 'operations.mjs');
    expect((await commandHere('report', folder, '--model', copy)).stderr).toMatch(/^violation: /);
    expect((await commandHere('check', folder, '--model', copy, '--json')).exitCode).toBe(1);
  });

  it("finds a night's planted bug", async () => {
    const system = withPlantedBug(await storeWith(writeModule(results)));
    expect((await run(system, { stopOnViolation: true })).verdict.verdict).toBe('violation');
  });

  it('can be shrunk', async () => {
    const failed = await run(await storeWith(writeModule(results)), STALE);
    const simplest = await shrinkRun({ ...failed, ...REQUEST, store: {} });
    expect(simplest?.verdict.verdict).toBe('violation');
    expect(simplest?.run.operations).toEqual(failed.run.operations);
  });

  it.each([
    [
      { step: '(now) => now.size' },
      /^error: \S*operations\.mjs: model 'lock': step .* Fix the model/,
    ],
    [
      {
        generate:
          "export const generate = ({ answered: [a] }) => ({ f: 'write', value: a ? a.b.c : 1 });",
      },
      /^error: \S*operations\.mjs: generate failed: /,
    ],
  ])('is an error with %j', async (changes, sentence) => {
    const { verdict } = await run(await storeWith(writeModule(results, changes)));
    expect(verdict.sentence).toMatch(sentence);
    expect(verdict.isMistake).toBe(true);
  });

  it('counts for a claim only as long as the module is the same', async () => {
    const file = join(results, 'splitbrain.yaml');
    writeFileSync(file, 'claims: [{ name: own }, { name: other, workload: register }]');
    const read = async (changes = {}) => {
      const system = await storeWith(writeModule(results, changes));
      return readClaims(file, { ...system, workloadsOnRequest: ['register'] }).map(
        encodeConditions,
      );
    };
    const before = await read();
    const after = await read({ step: '(now) => now' });
    expect(before.map((conditions, i) => conditions === after[i])).toEqual([false, true, false]);
  });
});
