import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { readRunFile } from '../../run/records/folder.ts';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';
import { withLocalStore } from './target.ts';

const PROGRAM = join(packageFolder(), 'examples/raft-ts/raft.ts');
const STORE = `name: mine\nnode: ${PROGRAM}\nnodes: 1\nsettings: { reads: [log, local] }\n`;
const SHORT = ['--duration', '10s', '--rate', '20', '--seed', '1'];

const { path, remove } = temporaryFolder();
const before = process.cwd();
beforeAll(() => process.chdir(path));
afterAll(() => {
  process.chdir(before);
  remove();
});

async function runBeside(definition: string, ...flags: string[]) {
  writeFileSync('splitbrain.yaml', definition);
  const { stdout } = await commandHere('run', ...SHORT, '--json', ...flags);
  return readRunFile(JSON.parse(stdout).folder);
}

test('a run tests the store of the current folder, and its commands name that folder', async () => {
  const flags = ['--set', 'reads=local', '--default-faults', 'membership'];
  const { config, target, command } = await runBeside(STORE, ...flags);
  expect(config).toMatchObject({ system: { name: 'mine' }, settings: { reads: 'local' } });
  expect(target).toEqual(['--system', process.cwd(), '--set', 'reads=local']);
  expect(command).toContain(` --system ${process.cwd()} `);
});

test.each([
  [STORE, ['--cluster', 'sim'], '--cluster sim'],
  [STORE, ['--reads', 'log'], '--reads log'],
  ['claims: []', [], '--cluster sim'],
])('the bundled store is still tested, and its commands say so: %#', async (text, flags, words) => {
  const { config, target, command } = await runBeside(text, '--faults', 'none', ...flags);
  expect(config.system.name).toBe('raft-kv');
  expect(target).toEqual(['--cluster', 'sim']);
  expect(command).toContain(words);
});

test('--nodes does not switch to the bundled store', async () => {
  writeFileSync('splitbrain.yaml', STORE);
  const { exitCode, stderr } = await commandHere('run', '--nodes', '5');
  expect([exitCode, stderr]).toEqual([64, expect.stringContaining("Set 'nodes' in that file")]);
});

test('doctor and scenario check use that store too', async () => {
  writeFileSync('splitbrain.yaml', STORE);
  writeFileSync('crash.yaml', 'name: a\nsteps: [{ at: 1s, crash: n0 }]');
  const checked = await commandHere('scenario', 'check', 'crash.yaml');
  expect(checked.stdout + checked.stderr).toContain('is valid for mine');
  const { stdout, stderr } = await commandHere('doctor');
  expect(stderr).toMatch(/Using the store of .*\/splitbrain\.yaml\./);
  expect(stdout).not.toMatch(/docker/i);
});

test('commands in a subfolder use the splitbrain.yml above, and a quiet run names its store', async () => {
  mkdirSync('project/node_modules/.bin/splitbrain', { recursive: true });
  mkdirSync('project/below');
  writeFileSync('project/package.json', '{}');
  writeFileSync('project/splitbrain.yml', STORE);
  process.chdir('project/below');
  onTestFinished(() => process.chdir(path));
  const { stdout, stderr } = await commandHere('run', ...SHORT, '--faults', 'none', '--quiet');
  expect(stderr).toMatch(/^Using the store of .*splitbrain\.yml\.$/);
  expect(stdout).toMatch(/^ {2}store +mine in the simulator$/m);
  expect(JSON.parse((await commandHere('claims', '--json')).stdout).system).toBe('mine');
  const printedByNight = { system: 'splitbrain.yml' };
  expect(await withLocalStore(printedByNight)).toEqual({ system: '../splitbrain.yml' });
});
