/** Follows the code of a commit through an amend, a rebase, a cherry-pick or a squash merge. */

/** Runs Git in the repository. Returns the lines of its output, or none if it fails. */
type Git = (...args: string[]) => readonly string[];

/** Begins each commit with what all of these but a squash keep: author, date and subject. */
const HEADER = '--format=%x00%H %ae %at %s';
/** Only the changed lines, however the user has configured Git. */
const PATCH = [
  '--patch',
  '--unified=0',
  '--no-prefix',
  '--no-color',
  '--no-renames',
  '--no-ext-diff',
  '--no-relative',
];

/**
 * The ancestor of `head` that has taken over the code of a commit that is no ancestor. That is its
 * copy, or the last of the commits that repeat most of the changes of its branch. Null if there is none.
 */
export function findHeir(git: Git, commit: string, head: string): string | null {
  const log = (...args: string[]) =>
    readCommits(git('log', '--topo-order', '--reverse', HEADER, ...args));
  const range = `${commit}..${head}`;
  const [own] = log('--max-count=1', commit);
  const copy = log(range).findLast(({ stamp }) => stamp === own?.stamp);
  if (copy !== undefined) return copy.id;
  const branch = `${head}...${commit}`;
  const missing = new Set(listChanges(git('diff', ...PATCH, branch)));
  const total = missing.size;
  if (total === 0) return null;
  const names = git('diff', '--name-only', '-z', '--no-renames', '--no-relative', branch)
    .join('\n')
    .split('\0');
  const files = names.filter((name) => name !== '').map((name) => `:(top,literal)${name}`);
  let heir: string | null = null;
  for (const { id, changes } of log(...PATCH, range, '--', ...files)) {
    for (const change of changes) if (missing.delete(change)) heir = id;
  }
  return 2 * missing.size < total ? heir : null;
}

function readCommits(lines: readonly string[]) {
  const [, ...texts] = lines.join('\n').split('\0');
  return texts.map((text) => {
    const [header = '', ...patch] = text.split('\n');
    const [id = '', ...stamp] = header.trim().split(' ');
    return { id, stamp: stamp.join(' '), changes: listChanges(patch) };
  });
}

/** Each line that a patch adds or removes, with its file. */
function listChanges(patch: readonly string[]): readonly string[] {
  let file = '';
  return patch.flatMap((line) => {
    if (line.startsWith('diff ')) file = line;
    return /^(?!\+\+\+ |--- )[+-]/.test(line) ? `${file}\n${line.trim()}` : [];
  });
}
