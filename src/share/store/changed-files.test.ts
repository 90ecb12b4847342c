import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '../../cli/testing/command.ts';
import type { SharedRun } from '../origin.ts';
import { compareWithRun } from './changed-files.ts';

test('Git compares the contents of its files, and only others count by their time', () => {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', path, '-c', 'user.name=a', '-c', 'user.email=a@b', ...args], {
      encoding: 'utf8',
    }).trim();
  const write = (name: string, text: string) => writeFileSync(join(path, name), text);
  git('init', '--quiet');
  for (const name of ['same', 'fixed']) write(name, 'bug');
  git('add', '.');
  git('commit', '--quiet', '--message', 'first');
  const commit = git('rev-parse', '--short', 'HEAD');
  write('same', 'bug');
  write('fixed', 'fix');
  write('untracked', '');
  const origin = { run: { startedAt: '2000-01-01T00:00:00Z' }, release: { commit } } as SharedRun;
  const describe = compareWithRun(origin);
  expect(['same', 'fixed', 'untracked'].map((name) => describe(join(path, name)))).toEqual([
    null,
    'contents',
    'time',
  ]);
});
