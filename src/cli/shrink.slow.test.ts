import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { temporaryFolder, workInTemporaryFolder } from './testing/command.ts';
import { commandHere } from './testing/command-here.ts';
import { normalize } from './testing/transcript.ts';

workInTemporaryFolder();

let results: string;
let remove: () => void;
beforeAll(() => {
  ({ path: results, remove } = temporaryFolder());
});
afterAll(() => remove());

const SHORT = ['--seed', '2', '--duration', '12s', '--rate', '60'];
const run = (...args: readonly string[]) =>
  commandHere('run', ...SHORT, '--results', results, ...args);

test('a run with stale reads shrinks to one without faults, whose scenario repeats it', async () => {
  const { stdout } = await run('--reads', 'stale', '--faults', 'partition,crash');
  // Such a violation is expected, so nobody looks for its cause without being asked.
  expect(stdout).toMatch(/^violation: /m);
  expect(stdout).not.toContain('minimal');
  const shrunk = await commandHere('shrink', '2', '--results', results);
  expect(shrunk.exitCode).toBe(0);
  const [, report = ''] =
    /it fails without any fault\n +(\S+report\.html)/.exec(shrunk.stdout) ?? [];
  expect(readFileSync(report, 'utf8')).toContain('violation');
  // As its page shows it.
  const [, path = ''] = /splitbrain check ([^<]+)</.exec(readFileSync(report, 'utf8')) ?? [];
  expect((await commandHere('check', path)).exitCode).toBe(1);
  const { folder } = /^(?<folder>.*)\/shrunk\//.exec(report)?.groups ?? {};
  expect(readFileSync(join(folder ?? '', 'report.html'), 'utf8')).toContain(
    `href="${report.slice(report.lastIndexOf('shrunk/'))}">Show the run with the fewest faults</a>`,
  );
  const scenario = join(folder ?? '', 'shrunk/scenario.yaml');
  const again = await commandHere('run', '--scenario', scenario, '--results', results, '--json');
  const { reasons } = JSON.parse(again.stdout);
  const first = JSON.parse(readFileSync(report.replace('report.html', 'verdict.json'), 'utf8'));
  expect(reasons).toEqual(first.reasons);
});

test('a valid run is refused, and nothing is written', async () => {
  const { stdout } = await run('--faults', 'none', '--json');
  const { folder, verdict } = JSON.parse(stdout);
  expect(verdict).toBe('valid');
  const { exitCode, stderr } = await commandHere('shrink', folder);
  expect(exitCode).toBe(64);
  expect(normalize(stderr, folder)).toMatchInlineSnapshot(
    `"splitbrain: <folder> has no violation. Only runs that failed can be shrunk."`,
  );
  expect(existsSync(join(folder, 'shrunk'))).toBe(false);
});
