import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { packageFolder } from '../base/package-folder.ts';
import { dataOf } from '../report/testing/html.ts';
import {
  command,
  eventually,
  recordedEvents,
  runFolder,
  start,
  temporaryFolder,
  workInTemporaryFolder,
} from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';
import { commandNormalized } from './testing/transcript.ts';

workInTemporaryFolder();

const { path, remove } = temporaryFolder();
afterAll(remove);

const program = join(packageFolder(), 'src/user-stores/programs/testing/small-node.mjs');

const SHORT = ['--duration', '10s', '--rate', '60'];

/** Starts a run whose nodes can be found among all processes by `mark`. */
function run(mark: string, words: string, ...options: readonly string[]) {
  const results = join(path, mark);
  mkdirSync(results);
  const node = `node ${program} ${words} ${mark}`;
  const args = ['run', '--node', node, '--duration', '30s', '--seed', '1', '--results', results];
  return { results, running: start([...args, '--quiet', ...options]) };
}

function nodesLeft(mark: string): readonly string[] {
  const all = execFileSync('ps', ['-eo', 'args='], { encoding: 'utf8' }).split('\n');
  return all.filter(
    (line) => line.includes(program) && line.includes(mark) && !line.includes('--results'),
  );
}

describe('run --node', () => {
  test('finds stale reads, and shows what the nodes sent each other', async () => {
    const { results, running } = run('stale-reads', 'stale', ...SHORT);
    const { exitCode, stdout } = await running.ended;
    expect([exitCode, stdout.split(':')[0]]).toEqual([1, 'violation']);
    const page = readFileSync(join(runFolder(results), 'report.html'), 'utf8');
    expect(
      dataOf(page)
        .records.messages.map(({ body }) => body)
        .join(),
    ).toContain('_ok');
    expect(nodesLeft('stale-reads')).toEqual([]);
  });

  test('runs transactions, and stops at their first anomaly', async () => {
    const short = [...SHORT, '--faults', 'none', '--stop-on-violation'];
    const good = run('good-txn', '', ...short, '--workload', 'txn-list-append');
    const bad = run('bad-txn', 'alone', ...short, '--consistency', 'serializable');
    expect((await good.running.ended).stdout).toMatch(
      /^valid: \d+ transactions on \d+ keys are strictly serializable/,
    );
    expect((await bad.running.ended).stdout).toMatch(/^violation: not serializable: /);
    const folder = runFolder(bad.results);
    expect(readFileSync(join(folder, 'verdict.json'), 'utf8')).toContain('and stopped the run');
    const again = await commandHere('check', join(folder, 'history.jsonl'), '--json');
    expect(JSON.parse(again.stdout)).toMatchObject({
      verdict: 'violation',
      consistency: 'serializable',
    });
  });

  test('leaves no process behind if it is killed, and keeps what was recorded', async () => {
    const { results, running } = run('killed-run', 'disk');
    await eventually('there are operations', () => recordedEvents(results) > 100);
    expect(nodesLeft('killed-run').length).toBeGreaterThanOrEqual(3);
    running.kill('SIGKILL');
    await running.ended;
    await eventually('all nodes have ended', () => nodesLeft('killed-run').length === 0);
    expect((await commandHere('report', runFolder(results))).exitCode).toBe(0);
    const verdict = readFileSync(join(runFolder(results), 'verdict.json'), 'utf8');
    expect(JSON.parse(verdict).sentence).toMatch(/^inconclusive: the run was killed/);
  });

  test('ends with a verdict after Ctrl-C', async () => {
    const { results, running } = run('interrupted', 'disk leads');
    await eventually('there are operations', () => recordedEvents(results) > 100);
    running.kill('SIGINT');
    expect((await running.ended).exitCode).toBe(2);
    expect(nodesLeft('interrupted')).toEqual([]);
  });

  test('refuses a workload that the program does not support', async () => {
    const ended = await commandNormalized(
      'run',
      '--node',
      `node ${program}`,
      '--workload',
      'list-append',
    );
    expect([ended.exitCode, ended.stdout]).toEqual([64, '']);
    // The next sentence lists what the program answered in time.
    expect(ended.stderr.split('. ')[0]).toMatchInlineSnapshot(
      `"splitbrain: --workload: small-node does not support 'list-append'"`,
    );
  });
});

test('init and doctor prepare a folder for nights', async () => {
  const folder = join(path, 'store');
  expect((await commandHere('init', folder, '--node', `node ${program} disk`)).exitCode).toBe(0);
  const checked = await command('doctor', '--system', folder);
  expect(checked.stdout.split('\n').map((line) => line.slice(0, 7).trim())).toEqual([
    ...['ok', 'ok', 'ok', 'ok', 'ok', 'ok', 'warning', ''],
  ]);
  expect(checked.exitCode).toBe(0);
});

test('shrink repeats runs with processes, and says how often the simplest one fails', {
  tags: 'nightly',
}, async () => {
  const { results, running } = run('shrunk-run', 'stale', '--faults', 'none', ...SHORT);
  expect((await running.ended).exitCode).toBe(1);
  const search = start(['shrink', '--results', results]);
  // The first attempt fails again. Ctrl-C ends the search during the second one.
  await eventually('a second run has begun', () => search.stderr().includes('  run 2 '));
  search.kill('SIGINT');
  const { stdout, stderr } = await search.ended;
  expect(stdout, stderr).toMatch(/it fails without any fault, in 1 of 1 repetitions/);
  expect(stderr).toMatch(/^Starting the command recorded in the run: node .*small-node.mjs stale/);
  expect(stderr).toMatch(/run 1 +no faults, for 39 s.*\n.*run 1 +failed in the same way/);
  expect(stderr).not.toContain('  run 3 ');
  expect(nodesLeft('shrunk-run')).toEqual([]);
});
