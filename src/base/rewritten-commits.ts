/**
 * Finds the ancestor of a head that has taken over the changes of a commit, after history was
 * rewritten. If that is unclear, it names one: a bug that counts by mistake only costs some runs.
 */

import type { GitArguments } from './git.ts';

/** Runs Git with some input. Returns the lines of its output, or none if it fails. */
export type Git = (input: string, ...args: GitArguments) => readonly string[];

/** So many later commits of a branch are compared too, because a squash has only their sum. */
const MAX_DESCENDANTS = 10;
/** A squash has at least this share of a branch's lines. Conflicts and edits change the rest. */
const MIN_SHARE = 0.5;
const PATCH = ['-p', '-U0', '--full-index'];

/**
 * The ancestor of `head` with the author, date and subject of a commit, as after a rebase, a
 * cherry-pick or most amends. Null if there is none.
 */
export function findCopy(git: Git, commit: string, head: string): string | null {
  const log = (...args: string[]) =>
    git('', 'rev-list', '--topo-order', '--format=%H%x00%ae %at %s', ...args, '--')
      .filter((line) => line.includes('\0'))
      .map((line) => line.split('\0'));
  const [[, own] = []] = log('--max-count=1', commit);
  return log(`${commit}..${head}`).find(([, stamp]) => own && stamp === own)?.[0] ?? null;
}

/**
 * The first ancestor of `head` that has the changes of a commit, as after a squash. Nothing marks a
 * squash, so this compares lines. If the commit's branch was deleted, its later edits may be
 * unknown, and so a change to one of its files is enough. Null if `head` lacks its changes.
 */
export function findSquash(git: Git, commit: string, head: string): string | null {
  const tips = listOtherBranches(git, commit);
  const isUnseen = tips.length === 0 && !seesAllBranches(git);
  const range = ['--all', '--reflog', '--ancestry-path', `^${commit}`, '--stdin'];
  const loose = isUnseen ? listDangling(git).join('\n') : '';
  const descendants = git(loose, 'rev-list', `--max-count=${MAX_DESCENDANTS}`, ...range);
  const sums = [...new Set([commit, ...tips, ...descendants])].map((tip) => {
    const [base] = git('', 'merge-base', head, tip);
    return readChanges(base === undefined ? [] : git('', 'diff-tree', ...PATCH, base, tip));
  });
  const candidates = listCandidates(git, commit, head);
  const lines = new Set<string>();
  for (const candidate of candidates) {
    for (const line of candidate.lines) lines.add(line);
    const hasArrived = ({ lines: own }: Changes) =>
      own.length > 0 && own.filter((line) => lines.has(line)).length >= MIN_SHARE * own.length;
    if (sums.some(hasArrived)) return candidate.id;
  }
  if (tips.length > 0 || isUnseen) return null;
  const { files = [] } = sums[0] ?? {};
  // A commit without changes has nothing that the head could lack.
  if (files.length === 0) return git('', 'merge-base', commit, head)[0] ?? head;
  return candidates.find((other) => other.files.some((file) => files.includes(file)))?.id ?? null;
}

/** The tips of the branches that have a commit. A remote's copy of this branch may be outdated. */
function listOtherBranches(git: Git, commit: string): readonly string[] {
  const [upstream] = git('', 'rev-parse', '--symbolic-full-name', '@{upstream}');
  const format = '--format=%(objectname) %(refname) %(symref)';
  return git('', 'for-each-ref', format, '--contains', commit, 'refs/heads', 'refs/remotes')
    .map((line) => line.split(' '))
    .flatMap(([id = '', name, target]) => (name === upstream || target ? [] : id));
}

/** A clone of a single branch cannot tell whether another branch still exists. */
function seesAllBranches(git: Git): boolean {
  const refspecs = git('', 'config', '--get-regexp', '^remote\\..*\\.fetch$');
  return refspecs.length === 0 || refspecs.some((refspec) => refspec.includes('refs/heads/*'));
}

/** The last commits of the branches that were fetched without a name. */
function listDangling(git: Git): readonly string[] {
  return git('', 'fsck', '--connectivity-only', '--no-progress').flatMap(
    (line) => /\b[\da-f]{40,}$/.exec(line)?.[0] ?? [],
  );
}

/** The commits of `head` since it has parted from a commit, oldest first. */
function listCandidates(git: Git, commit: string, head: string) {
  const range = ['--topo-order', '--reverse', `${commit}..${head}`];
  const [base = commit] = git('', 'merge-base', head, commit);
  const files = git('', 'diff-tree', '-r', '--name-only', '-z', base, commit)
    .flatMap((names) => names.split('\0').filter(Boolean))
    .map((file) => `:(top,literal)${file}`);
  if (files.length === 0) return [];
  const ids = git(['--', ...files].join('\n'), 'rev-list', ...range, '--stdin');
  const log = git(ids.map((id) => `${id}\n`).join(''), 'diff-tree', ...PATCH, '--stdin');
  const starts = log.flatMap((line, at) => (/^[\da-f]{40,}$/.test(line) ? at : []));
  return starts.map((start, at) => ({
    id: `${log[start]}`,
    ...readChanges(log.slice(start + 1, starts[at + 1])),
  }));
}

/** What a patch does. */
interface Changes {
  readonly files: readonly string[];
  /**
   * The lines that it adds to each file, without those that every file has, such as `}`. A file
   * without such lines has its removed lines or its new hash instead.
   */
  readonly lines: readonly string[];
}

function readChanges(patch: readonly string[]): Changes {
  const starts = patch.flatMap((line, at) => (line.startsWith('diff --git ') ? at : []));
  const lines = starts.flatMap((start, at) => {
    const [file, ...rest] = patch.slice(start, starts[at + 1]);
    const hunks = rest.slice(rest.findIndex((line) => line.startsWith('@@')) + 1 || rest.length);
    const choices = [
      hunks.filter((line) => /^\+.*\w/.test(line)),
      hunks.filter((line) => /^-.*\w/.test(line)),
      rest.flatMap((line) => /^index \w+\.\.(\w+)/.exec(line)?.[1] ?? []),
    ];
    return (choices.find((some) => some.length > 0) ?? []).map((line) => `${file} ${line.trim()}`);
  });
  return { files: starts.map((at) => `${patch[at]}`), lines };
}
