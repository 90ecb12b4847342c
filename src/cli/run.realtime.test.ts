import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectLecture } from '../run/testing/lecture-scenarios.ts';
import {
  command,
  type Ended,
  eventually,
  recordedEvents,
  start,
  temporaryFolder,
  workInTemporaryFolder,
} from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';

workInTemporaryFolder();

let results: string;
let remove: () => void;
beforeAll(() => {
  ({ path: results, remove } = temporaryFolder());
});
afterAll(() => remove());

/** New threads would take longer than these short runs. */
const run = (...args: readonly string[]) =>
  commandHere('run', '--jobs', '1', '--results', results, ...args);

/**
 * What a seed would draw. Without snapshots, nodes discard single entries, as the lectures
 * describe.
 */
const USUAL = [
  ...[
    '--nodes',
    '5',
    '--workload',
    'register',
    '--concurrency',
    '10',
    '--rate',
    '200',
    '--keys',
    '10',
  ],
  ...['--reads', 'index', '--snapshot-every', '0'],
];

describe('splitbrain run in the simulator', () => {
  it('is valid for seed 1, and writes all files to its folder', async () => {
    const { exitCode, stdout } = await run('--seed', '1', ...USUAL, '--rate', '60', '--json');
    expect(exitCode).toBe(0);
    const outcome = JSON.parse(stdout);
    expect(outcome).toMatchObject({ verdict: 'valid', seed: 1 });
    expect(outcome.operations.ok).toBeGreaterThan(2000);
    expect(outcome.leaderChanges.duringFaults).toBeGreaterThanOrEqual(2);
    const files = ['run.json', 'scenario.json', 'history.jsonl', 'verdict.json', 'report.html'];
    for (const file of [...files, 'junit.xml', 'nodes/1.jsonl', 'nodes/5.jsonl']) {
      expect(existsSync(join(outcome.folder, file)), file).toBe(true);
    }
  });

  it('writes the same history for the same seed, byte for byte, in any process', async () => {
    const args = ['--seed', '77', '--duration', '20s', '--rate', '100', '--json'];
    args.push('--faults', 'partition,crash,power-cut,pause,skew');
    const readHistory = ({ stdout }: Ended) => readFileSync(JSON.parse(stdout).history);
    const first = readHistory(await command('run', '--results', results, ...args));
    expect(first.equals(readHistory(await run(...args)))).toBe(true);
    expect(first.length).toBeGreaterThan(100_000);
  });

  it('detects stale reads within 10 seeds, and again when the history is checked', async () => {
    const options = ['--reads', 'stale', '--duration', '15s', '--no-shrink'];
    let caught: { history: string } | null = null;
    for (let seed = 1; seed <= 10 && caught === null; seed++) {
      const { exitCode, stdout } = await run('--seed', String(seed), ...options, '--json');
      if (exitCode === 1) caught = JSON.parse(stdout);
    }
    expect(caught).not.toBeNull();
    const again = await commandHere('check', caught?.history ?? '');
    expect(again.exitCode).toBe(1);
    expect(again.stdout).toMatch(/^violation: /);
    expect(again.stdout).toMatch(/✗ \d .* get .*, expected .*by process \d+/);
  });

  it("follows the lecture on 'leader-crash', and stays linearizable (seed 3)", async () => {
    const options = ['--seed', '3', '--duration', '10s', ...USUAL, '--scenario', 'leader-crash'];
    const { exitCode, stdout } = await run(...options, '--json');
    const outcome = JSON.parse(stdout);
    expect(outcome.verdict).toBe('valid');
    expect(exitCode).toBe(0);
    expectLecture('leader-crash', outcome.folder);
  });

  it('says which rate the clients reached if it is far below --rate', async () => {
    const load = ['--rate', '2000', '--concurrency', '2'];
    const { stdout } = await run('--seed', '1', '--duration', '10s', ...load);
    expect(stdout).toMatch(
      /^ {2}rate +\d+ operations per second instead of 2000: .* Raise --concurrency\.$/m,
    );
  });

  it('counts the verdicts of several seeds', async () => {
    const options = ['--seed', '1', '--seeds', '2', '--duration', '10s', '--reads', 'index'];
    expect((await run(...options)).stdout).toMatch(
      /\n2 runs: 2 valid\n {2}reached +\w.*\n {2}never +\w/,
    );
  });

  it('ends a series of seeds at the first violation, and names the reason', async () => {
    const options = ['--seed', '1', '--seeds', '5', '--duration', '10s', '--reads', 'stale'];
    const { stdout } = await run(...options, '--stop-on-violation');
    expect(stdout).toMatch(/^seed 1 {2}violation +not linearizable /m);
    expect(stdout).toContain('1 run: 1 violation');
  });

  it('says for each of several seeds why the scenario did not happen (seeds 1 and 2)', async () => {
    const file = join(results, 'never.yaml');
    writeFileSync(file, 'name: never\nsteps:\n  - wait: 1s\n  - wait-until: no node leads\n');
    const options = ['--seed', '1', '--seeds', '2', '--duration', '10s', '--rate', '20'];
    const { exitCode, stdout } = await run('--scenario', file, ...options);
    expect(exitCode).toBe(2);
    expect(stdout.split('\n')).toEqual([
      'Testing the bundled store in the simulator, with seeds 1 to 2',
      expect.stringMatching(/^seed 1 {2}inconclusive /),
      '  most common problem: step 2: never observed: no node leads',
      expect.stringMatching(/^seed 2 {2}inconclusive /),
      '  most common problem: step 2: never observed: no node leads',
      'The scenario played out as planned in 0 of 2 runs, and 0 found a violation.',
      expect.stringMatching(/^ {2}2 runs +inconclusive: .* \(seeds 1, 2\)$/),
      expect.stringMatching(/^ {2}reached /),
      expect.stringMatching(/^ {2}never /),
    ]);
  });

  it('repeats an earlier run from its scenario.json', async () => {
    const options = ['--duration', '10s', '--rate', '90', '--reads', 'log'];
    const first = JSON.parse((await run('--seed', '5', ...options, '--json')).stdout);
    const file = join(first.folder, 'scenario.json');
    const second = JSON.parse((await run('--scenario', file, '--json')).stdout);
    expect(readFileSync(second.history).equals(readFileSync(first.history))).toBe(true);
  });

  it('is inconclusive if too few operations succeeded', async () => {
    const { exitCode, stdout } = await run(
      '--seed',
      '1',
      '--scenario',
      'none',
      '--rate',
      '1',
      '--concurrency',
      '1',
      '--duration',
      '10s',
      '--json',
    );
    expect(exitCode).toBe(2);
    expect(JSON.parse(stdout).sentence).toMatch(
      /only \d+ reads? and \d+ writes? succeeded in phase 'faults'/,
    );
  });
});

describe('an interrupted run', () => {
  it('checks and reports what was recorded', async () => {
    const child = start(['run', '--results', results, '--seed', '9', '--duration', '1h', '--json']);
    await eventually('the run records', () => recordedEvents(results, 'seed9') > 500);
    // `timeout` and npm report a single request to stop twice. Both arrive with SIGCONT.
    for (const signal of ['SIGSTOP', 'SIGINT', 'SIGTERM', 'SIGCONT'] as const) child.kill(signal);
    const { exitCode, stdout, stderr } = await child.ended;
    expect(exitCode).toBe(2);
    const outcome = JSON.parse(stdout);
    expect(outcome).toMatchObject({ verdict: 'inconclusive' });
    expect(outcome.sentence).toMatch(/interrupted/);
    expect(existsSync(outcome.report)).toBe(true);
    expect(stderr).toMatch(/^Stopping: /m);
  });

  it('has a history whose incomplete last line is refused, unless --allow-truncated is given', async () => {
    const { stdout } = await run(
      '--seed',
      '12',
      ...USUAL,
      '--duration',
      '10s',
      '--rate',
      '20',
      '--json',
    );
    const { history } = JSON.parse(stdout);
    const text = readFileSync(history, 'utf8');
    const cut = join(results, 'cut.jsonl');
    writeFileSync(cut, text.slice(0, -20));
    const refused = await commandHere('check', cut);
    expect(refused.exitCode).toBe(64);
    expect(refused.stderr).toMatch(/cut\.jsonl:\d+: .*--allow-truncated/);
    const accepted = await commandHere('check', cut, '--allow-truncated');
    expect(accepted.exitCode).toBe(0);
    expect(accepted.stdout).toMatch(/its last line was incomplete/);
  });
});
