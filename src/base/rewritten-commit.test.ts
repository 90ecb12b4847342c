import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { commitOf, findGitRefusal, makeAncestryFinder } from './commit.ts';

function makeFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-git-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

const SQUASH = ['commit -am comment', 'switch main', 'merge --squash feature', 'commit -m all'];

test.each([
  ['an amend', ['commit -a --amend --no-edit'], true],
  ['a rebase', ['stash', 'rebase main'], true],
  ['a squash merge', SQUASH, true],
  ['a switch to another branch', ['stash', 'switch main'], false],
])('a commit is followed only if %s has brought its changes here', async (_, steps, isHere) => {
  const cwd = makeFolder();
  const git = async (...lines: readonly string[]) => {
    for (const line of lines)
      await execa('git', `-c user.name=a -c user.email=a@a.test ${line}`.split(' '), { cwd });
    return commitOf(cwd) ?? '';
  };
  const write = (first: string, last: string) =>
    writeFileSync(join(cwd, 'my store'), `${first}\n1\n2\n3\n${last}\n`);
  write('first', 'last');
  await git('init -b main', 'add .', 'commit -m start', 'branch feature');
  write('other', 'last');
  const main = await git('commit -am other');
  await git('switch feature');
  write('first', 'bug');
  const bad = await git('commit -am bug');
  write('first', 'bug\ncomment');
  const head = await git(...steps);
  mkdirSync(join(cwd, 'test'));
  const ancestry = makeAncestryFinder(join(cwd, 'test'))(head, [head, bad, main], [bad]);
  expect([ancestry?.isAncestor(bad, head), ancestry?.isRewritten(bad)]).toEqual([isHere, isHere]);
  expect(ancestry?.isAncestor(bad, main)).toBe(false);
});

test('a repository that Git refuses is not mistaken for none', async () => {
  const cwd = makeFolder();
  expect(findGitRefusal(cwd)).toBeNull();
  await execa('git', ['init'], { cwd });
  expect(findGitRefusal(cwd)).toBeNull();
  writeFileSync(join(cwd, '.git/config'), '[');
  expect(findGitRefusal(cwd)).toContain('bad config');
});
