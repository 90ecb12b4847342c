import { appendFileSync, existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { planRun } from '../../run/plan/plan.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import { skipsGo, temporaryFolder } from '../../runtimes/simulator/wasi/testing/go-programs.ts';
import { loadProgram } from '../../systems/maelstrom/index.ts';
import { writeLab } from '../testing/lab.ts';
import { buildLab, prepareLab } from './init-lab.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

describe.skipIf(skipsGo('init --lab'))('init --lab', () => {
  const lab = join(folder, 'lab');
  const node = join(folder, 'node');

  test('makes a node of a lab whose go.mod is older than generics', async () => {
    writeLab(lab, 2022);
    prepareLab(node, lab);
    const system = await loadProgram(await buildLab(node), 1, 'lin-kv');
    const load = { workload: 'lin-kv', durationMs: 10_000, rate: 30, faults: [] };
    const { sentence } = await simulate(planRun({ seed: 1, system, ...load }));
    expect(sentence).toMatch(/^valid: /);
  });

  test("names the student's file in an error, and leaves no program", async () => {
    writeLab(join(folder, '2025'), 2025);
    const file = join(folder, '2025/src/raft1/raft.go');
    appendFileSync(file, 'var term int = "one"\n');
    prepareLab(node, join(folder, '2025'));
    await expect(buildLab(node)).rejects.toThrow(`\n${relative('.', file)}:31:`);
    expect(existsSync(join(node, 'raft.wasm'))).toBe(false);
  });
});
