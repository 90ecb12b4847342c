import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { skipsGo } from '../../user-stores/programs/simulated/wasi/testing/go-programs.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

const EXAMPLE = join(packageFolder(), 'examples/hashicorp-raft');
const isSkipped = skipsGo('the example on hashicorp/raft');
const { path: folder, remove } = temporaryFolder();
afterAll(remove);
const program = join(folder, 'hashicorp-raft.wasm');

async function run(node: string, seed: number) {
  const scenario = join(EXAMPLE, 'issue-695.yaml');
  const options = ['--node', node, '--scenario', scenario, '--results', folder, '--json'];
  const { exitCode, stdout } = await commandHere('run', ...options, '--seed', `${seed}`);
  const { report, sentence } = JSON.parse(stdout);
  const history = readFileSync(join(report, '../history.jsonl'), 'utf8');
  const log = readFileSync(join(report, '../nodes/1.log'), 'utf8');
  return { exitCode, sentence, history, log };
}

describe.skipIf(isSkipped)('the example on hashicorp/raft', { tags: 'nightly' }, () => {
  let seed = 2;
  let first: Awaited<ReturnType<typeof run>>;

  beforeAll(async () => {
    const env = { GOOS: 'wasip1', GOARCH: 'wasm' };
    await execa('go', ['build', '-o', program, '.'], { cwd: EXAMPLE, env });
    // Both tests need a seed with which the scenario wins its race. Most seeds do.
    first = await run(program, seed);
    while (first.exitCode !== 1 && seed < 6) first = await run(program, ++seed);
  });

  it('has the bug of issue 695, with the same history each time', async () => {
    expect(first.sentence).toMatch(/^violation: not linearizable/);
    expect(first.exitCode).toBe(1);
    // The write that only the old leader has.
    expect(first.history).toContain('leadership lost while committing log');
    expect((await run(program, seed)).history).toBe(first.history);
  });

  it('is valid in the same scenario if it handles heartbeats in order', async () => {
    const { exitCode, sentence, log } = await run(`${program} -heartbeats-in-order`, seed);
    expect(sentence).toMatch(/^valid: /);
    expect(exitCode).toBe(0);
    expect(log).toContain('snapshot complete');
  });
});
