import { existsSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BIN, eventually, temporaryFolder } from '../testing/command.ts';

let folder: string;
let remove: () => void;
beforeEach(() => {
  ({ path: folder, remove } = temporaryFolder());
});
afterEach(() => remove());

const LONG_RUN = 'run --seed 1 --duration 10h --results .';

/** A shell command that writes the exit code of splitbrain to the file `code`. */
const withExitCode = (command: string) =>
  `'${process.execPath}' '${BIN}' ${command}; echo $? > code`;

/** Runs a shell command in the folder of the test. */
const shell = (line: string, env: Readonly<Record<string, string>> = {}) =>
  execa('sh', ['-c', line], { cwd: folder, reject: false, env });

/** Runs a command in a new terminal. Killing the returned process closes the terminal. */
function onTerminal(command: string) {
  // Like an interactive shell: passes the hangup on, and waits for the command.
  const started = `'${process.execPath}' '${BIN}' ${command} & trap "kill -HUP $!" HUP`;
  const line = `${started}; wait $!; wait $!; echo $? > code`;
  return execa('script', ['-qc', line, '/dev/null'], { cwd: folder, reject: false });
}

function read(file: string): string {
  return existsSync(join(folder, file)) ? readFileSync(join(folder, file), 'utf8') : '';
}

const runFolder = () => readdirSync(folder).find((name) => name.startsWith('sim-')) ?? 'missing';
const fileOfRun = (name: string) => read(join(runFolder(), name));

const isRecording = () => fileOfRun('history.jsonl').length > 10_000;
const sentence = () => JSON.parse(fileOfRun('verdict.json')).sentence;

describe('a command whose reader has gone', () => {
  it('finishes its run, and exits with the verdict', async () => {
    const run = 'run --seed 1 --reads stale --duration 15s --rate 60 --no-shrink --results .';
    await shell(`{ ${withExitCode(run)}; } 2>&1 | head -1`);
    expect(read('code')).toBe('1\n');
    expect(fileOfRun('report.html')).not.toBe('');
  });

  it('finishes a night, even if there never was a reader', async () => {
    const night = 'nightly --seed 1 --duration 10s --budget 1s --docker never --results .';
    await shell(`{ sleep 1; ${withExitCode(night)}; } 2>/dev/null | true`);
    // No run fits into the budget, so no expected violation was found.
    expect(read('code')).toBe('3\n');
    expect(readdirSync(folder).some((name) => name.startsWith('night-'))).toBe(true);
  });

  it.runIf(existsSync('/dev/full'))('ends with an error if the disk is full', async () => {
    const { exitCode, stderr } = await shell(`'${process.execPath}' '${BIN}' list > /dev/full`);
    expect(stderr).toMatch(/^splitbrain: cannot write to standard output: ENOSPC/);
    expect(exitCode).toBe(3);
  });
});

describe('a run whose parent process ends', () => {
  it.runIf(process.platform === 'linux')(
    'ends early with a verdict if the terminal is closed',
    async () => {
      const terminal = onTerminal(LONG_RUN);
      await eventually('the run records', isRecording);
      terminal.kill('SIGKILL');
      await eventually('the run has ended', () => read('code') !== '');
      expect(read('code')).toBe('2\n');
      expect(sentence()).toMatch(/interrupted/);
      expect(fileOfRun('report.html')).not.toBe('');
    },
  );

  it.runIf(process.platform === 'linux')(
    'ends if its results folder disappears, even with a progress bar',
    async () => {
      onTerminal(LONG_RUN);
      await eventually('the run records', isRecording);
      renameSync(join(folder, runFolder()), join(folder, 'gone'));
      await eventually('the run has ended', () => read('code') !== '');
      expect(read('code')).toBe('3\n');
    },
  );

  it('ends early with a verdict if npm is killed', async () => {
    const npm = shell(`${withExitCode(LONG_RUN)}`, { npm_lifecycle_script: "'splitbrain'" });
    await eventually('the run records', isRecording);
    npm.kill('SIGKILL');
    await eventually('the run has a report', () => fileOfRun('report.html') !== '');
    expect(sentence()).toMatch(/interrupted/);
  });

  it('continues if it was started with nohup and the terminal is closed', async () => {
    const run = execa(
      process.execPath,
      [BIN, 'run', '--seed', '1', '--rate', '60', '--results', folder],
      {
        reject: false,
        env: { _: '/usr/bin/nohup' },
      },
    );
    await eventually('the run records', isRecording);
    run.kill('SIGHUP');
    expect((await run).exitCode).toBe(0);
  });
});
