import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { temporaryFolder, workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();
const { path: results, remove } = temporaryFolder();
afterAll(remove);

async function record(flags: string): Promise<string> {
  const { stdout } = await commandHere('run', ...flags.split(' '), '--json', '--results', results);
  return JSON.parse(stdout).folder;
}

describe('a run that broke a rule, although its history is linearizable', () => {
  let folder = '';
  beforeAll(async () => {
    folder = await record(
      '--mistake forgotten-vote --nodes 3 --faults crash --duration 20s --seed 1',
    );
  });

  it('is valid only as a history, and the output says that this is not all', async () => {
    const { exitCode, stdout } = await commandHere('check', join(folder, 'history.jsonl'));
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/only the history was checked; .* check \S+seed1$/m);
  });

  it.each([
    '',
    '--stream',
    '--max-lateness 10s',
    '--model kv',
    '--initial-value any',
    '--stream --model kv --no-merge --format edn',
  ])("stays a violation with the flags '%s', also on its page", async (flags) => {
    const words = [...flags.split(' ').filter(Boolean), '--report', 'page.html'];
    const { exitCode, stdout } = await commandHere('check', folder, ...words);
    expect([exitCode, stdout]).toEqual([1, expect.stringMatching(/^violation: .*vote/)]);
    expect(readFileSync('page.html', 'utf8')).toMatch(/<title>violation/i);
  });

  it('keeps the JSON fields of a history if a flag chooses its check', async () => {
    const { stdout } = await commandHere('check', folder, '--model', 'kv', '--json');
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'violation',
      reasons: expect.arrayContaining([expect.stringContaining('vote')]),
      model: 'kv',
      operations: expect.any(Number),
      counterexample: null,
    });
  });

  it('stays a violation inside a folder that holds nothing else', async () => {
    cpSync(folder, 'unpacked/run', { recursive: true });
    expect((await commandHere('check', 'unpacked')).exitCode).toBe(1);
  });

  it('is not merged with other histories', async () => {
    const other = join(folder, 'history.jsonl');
    const { exitCode, stderr } = await commandHere('check', folder, other, '--merge');
    expect([exitCode, stderr]).toEqual([64, expect.stringContaining('leave out --merge')]);
  });

  it('gets a page from check without its stored verdict, and its folder is only read', async () => {
    cpSync(folder, 'copy', { recursive: true });
    for (const name of ['verdict.json', 'report.html']) rmSync(join('copy', name));
    expect((await commandHere('check', 'copy', '--report', 'copy.html')).exitCode).toBe(1);
    expect(['copy.html', 'copy/report.html'].map(existsSync)).toEqual([true, false]);
  });

  it('keeps a report.html that is no page', async () => {
    cpSync(folder, 'notes', { recursive: true });
    writeFileSync('notes/report.html', 'my notes');
    expect((await commandHere('report', 'notes')).exitCode).toBe(64);
    expect(readFileSync('notes/report.html', 'utf8')).toBe('my notes');
  });
});

it("flags choose what a run's history must be, in both directions", async () => {
  const load = '--workload register --faults partition --duration 20s --seed 2';
  const stale = await record(`--reads stale --consistency causal ${load}`);
  const check = async (...flags: string[]) => (await commandHere('check', stale, ...flags)).stdout;
  expect(await check('--consistency', 'read-committed')).toMatch(/^valid: /);
  expect(await check('--model', 'cas-register')).toMatch(/^violation: not linearizable/);
  expect((await commandHere('check', stale, '--model', 'lock')).exitCode).toBe(64);
});
