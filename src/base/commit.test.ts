import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { makeAncestryFinder } from './commit.ts';

test('Git says which commits lead to the head, unless the clone is shallow', () => {
  const path = mkdtempSync(join(tmpdir(), 'splitbrain-commit-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const git = (...args: string[]) =>
    execaSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
      cwd: path,
    }).stdout;
  const commit = (message: string) => {
    git('commit', '--allow-empty', '--message', message);
    return git('rev-parse', '--short', 'HEAD');
  };
  git('init');
  const [root, side] = [commit('root'), commit('side')];
  git('checkout', root);
  const head = commit('head');
  const all = [root, side, head, 'abcdef0', '--all'];
  const ancestry = makeAncestryFinder(path)(head, all);
  expect(all.map((commit) => ancestry?.has(commit))).toEqual([true, true, true, false, false]);
  expect(all.filter((commit) => ancestry?.isAncestor(commit, head))).toEqual([root, head]);
  git('clone', '--depth', '1', `file://${path}`, 'shallow');
  expect(makeAncestryFinder(join(path, 'shallow'))(head, all)).toBeNull();
});
