/** Finds the files of a store that are no longer those that a run had. */

import { realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type GitArguments, runGit } from '../../base/git.ts';
import { getCleanCommit } from '../../nightly/ledger/lineage.ts';
import { findRepository } from '../../systems/version/source-files.ts';
import type { SharedRun } from '../origin.ts';

/** What tells a file from the one that a run had. A newer time proves nothing. */
export type FileChange = 'contents' | 'time';

/** Whether each file that Git tracks differs from a commit, by its path. */
type Differences = ReadonlyMap<string, boolean>;

/**
 * Returns a function that compares a file with the one that the run had. Git compares the contents
 * if it has the file and the run's commit. Otherwise only the file's time can tell.
 */
export function compareWithRun({ run, release }: SharedRun): (path: string) => FileChange | null {
  const commit = getCleanCommit({ commit: release.commit ?? null });
  const roots = new Map<string, string | null>();
  const repositories = new Map<string, Differences>();
  return (path) => {
    const real = realpathSync(path);
    const folder = dirname(real);
    if (commit && !roots.has(folder)) roots.set(folder, findRepository(folder));
    const root = roots.get(folder);
    if (commit && root && !repositories.has(root)) repositories.set(root, compare(root, commit));
    const differs = repositories.get(root ?? '')?.get(real);
    if (differs !== undefined) return differs ? 'contents' : null;
    return statSync(path).mtimeMs > Date.parse(run.startedAt) ? 'time' : null;
  };
}

export function warnOfChanges({ release: { commit } }: SharedRun): string {
  return `The store has changed since commit ${commit}, so this folder may not reproduce the bug. Check out that commit, and share the bug again.`;
}

/** Empty if the repository lacks the commit. */
function compare(root: string, commit: string): Differences {
  const list = (...args: GitArguments) => runGit(root, args).output?.split('\0').filter(Boolean);
  // The commit comes from records that somebody else may have written.
  const changed = /^[\da-f]+$/.test(commit) && list('diff-index', '--numstat', '-z', commit, '--');
  if (!changed) return new Map();
  // Git may also list a file that was only touched, with no added and no removed line.
  const differing = new Set(changed.map((line) => /^(?!0\t0)\S+\t\S+\t(.*)/s.exec(line)?.[1]));
  return new Map(
    (list('ls-files', '-z') ?? []).map((path) => [join(root, path), differing.has(path)]),
  );
}
