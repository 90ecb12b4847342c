import { createHash } from 'node:crypto';
import { runGit } from './git.ts';
import { findCopy, findSquash, type Git } from './rewritten-commits.ts';

/**
 * The commit that is checked out in a folder, such as `db6aeec`. Changes that are not committed add
 * a hash, as in `db6aeec+1f2e3d`. Null outside of a repository, or without git.
 */
export function commitOf(folder: string): string | null {
  const commit = runGit(folder, ['rev-parse', '--short', 'HEAD']).output?.trim();
  if (commit === undefined) return null;
  const changes = runGit(folder, ['diff-index', '--patch', '-M', 'HEAD', '--']).output;
  if (changes === null) return null;
  if (changes === '') return commit;
  return `${commit}+${createHash('sha256').update(changes).digest('hex').slice(0, 6)}`;
}

/**
 * What Git says if it refuses the repository around a folder, such as one of another user.
 * Otherwise null.
 */
export function findGitRefusal(folder: string): string | null {
  const { error } = runGit(folder, ['rev-parse', '--git-dir']);
  return error === '' || error.includes('not a git repository (or any') ? null : error;
}

/** The path from the root of a repository to a folder in it, such as `test/`. Otherwise empty. */
export function findPathInRepository(folder: string): string {
  return runGit(folder, ['rev-parse', '--show-prefix']).output?.trim() ?? '';
}

/** How some commits are related. */
export interface Ancestry {
  /** Whether the repository has this commit. */
  has(commit: string): boolean;
  /** Whether an ancestor of the head has taken over its code. That one then stands for it. */
  isRewritten(commit: string): boolean;
  /** A commit is its own ancestor. False unless `later` is the head or one of its ancestors. */
  isAncestor(earlier: string, later: string): boolean;
}

/**
 * Null if the history of the head is not there, as in a shallow clone.
 *
 * @param followed those of the commits whose code is followed if they were rewritten
 */
export type FindAncestry = (
  head: string,
  commits: readonly string[],
  followed?: readonly string[],
) => Ancestry | null;

/** Asks the repository around a folder. It remembers its last answer. */
export function makeAncestryFinder(folder: string): FindAncestry {
  const git: Git = (input, ...args) => {
    const output = runGit(folder, args, input).output?.trim();
    return output ? output.split('\n') : [];
  };
  const read: FindAncestry = (head, commits, followed = []) => {
    if (git('', 'rev-parse', '--is-shallow-repository')[0] !== 'false') return null;
    // They come from stored nights, so they are not trusted to be hashes.
    const hashes = commits.filter((commit) => /^[\da-f]{4,64}$/.test(commit));
    const found = git(hashes.join('\n'), 'cat-file', '--batch-check').map((line) =>
      line.split(' '),
    );
    const ids = new Map(
      hashes.flatMap((hash, at) =>
        found[at]?.[1] === 'commit' ? [[hash, `${found[at][0]}`]] : [],
      ),
    );
    const id = ids.get(head);
    const lines =
      id === undefined ? [] : git('', 'rev-list', '--parents', '--topo-order', '--reverse', id);
    if (id === undefined || lines.length === 0) return null;
    const history = lines.map((line) => line.split(' '));
    const ancestors = new Set(history.map(([commit]) => commit));
    const heirs = new Map<string, string>();
    for (const [name, own] of ids) {
      if (!followed.includes(name) || ancestors.has(own)) continue;
      const heir = findCopy(git, own, id) ?? findSquash(git, own, id);
      if (heir !== null) heirs.set(name, heir);
    }
    return makeAncestry(history, ids, heirs);
  };
  let last: { readonly key: string; readonly ancestry: Ancestry | null } | undefined;
  return (head, commits, followed) => {
    const key = JSON.stringify([head, commits, followed]);
    if (last?.key !== key) last = { key, ancestry: read(head, commits, followed) };
    return last.ancestry;
  };
}

/**
 * @param history each commit followed by its parents, which come before it
 * @param known the ids of the commits that will be asked about, by the names that are used for them
 * @param heirs for those that were rewritten, the ids that stand for them
 */
export function makeAncestry(
  history: readonly (readonly string[])[],
  known: ReadonlyMap<string, string>,
  heirs: ReadonlyMap<string, string> = new Map(),
): Ancestry {
  const ids = new Map([...known, ...heirs]);
  const bits = new Map([...ids.values()].map((id, at) => [id, 1n << BigInt(at)]));
  const ancestors = new Map<string, bigint>();
  for (const [id = '', ...parents] of history) {
    ancestors.set(
      id,
      parents.reduce((all, parent) => all | (ancestors.get(parent) ?? 0n), bits.get(id) ?? 0n),
    );
  }
  const find = (map: typeof bits, commit: string) => map.get(ids.get(commit) ?? '') ?? 0n;
  return {
    has: (commit) => ids.has(commit),
    isRewritten: (commit) => heirs.has(commit),
    isAncestor: (earlier, later) => (find(bits, earlier) & find(ancestors, later)) !== 0n,
  };
}
