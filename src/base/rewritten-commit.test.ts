import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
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

test('the user’s settings change neither a commit’s name nor where its changes went', async () => {
  const cwd = makeFolder();
  const inner = join(cwd, 'test');
  const git = async (...lines: readonly string[]) => {
    for (const line of lines)
      await execa('git', `-c user.name=a -c user.email=a@a.test ${line}`.split(' '), { cwd });
    return commitOf(inner) ?? '';
  };
  const write = (text: string) => writeFileSync(join(cwd, 'störe'), `1\n\n2\n3\n${text}\n`);
  mkdirSync(inner);
  write('first');
  await git('init -b main', 'add .', 'commit -m start', 'switch -c feature');
  write('bug');
  const bad = await git('commit -am bug');
  write('bug\ncomment');
  const head = await git(...SQUASH);
  utimesSync(join(cwd, 'störe'), 1, 1);
  expect(commitOf(inner)).toBe(head);
  write('edited');
  const read = () => ({
    commit: commitOf(inner),
    isFollowed: makeAncestryFinder(inner)(head, [head, bad], [bad])?.isAncestor(bad, head),
  });
  const plain = read();
  expect(plain).toEqual({ commit: expect.stringContaining(`${head}+`), isFollowed: true });
  const settings = [
    'diff.relative true',
    'diff.external true',
    'diff.noprefix true',
    'diff.context 1',
    'diff.suppressBlankEmpty true',
    'color.ui always',
    'core.abbrev 12',
    'core.quotePath false',
    'i18n.logOutputEncoding UTF-16',
  ];
  await git(...settings.map((setting) => `config ${setting}`));
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('GIT_DIFF_OPTS', '-u9');
  vi.stubEnv('GIT_LITERAL_PATHSPECS', '1');
  vi.stubEnv('GIT_DIR', '.git');
  expect(read()).toEqual(plain);
});
