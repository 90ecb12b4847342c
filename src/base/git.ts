import { spawnSync } from 'node:child_process';

/** What a Git command printed. */
export interface GitResult {
  /** Null if the command failed, printed too much, or Git is not installed. */
  readonly output: string | null;
  /** In English, whatever the user's language. */
  readonly error: string;
}

/**
 * The commands that splitbrain may run. Git keeps their output stable for scripts, whereas `diff`
 * and `log` follow the user's settings, and may even start the user's diff tool.
 */
type PlumbingCommand =
  | 'cat-file'
  | 'check-ignore'
  | 'config'
  | 'diff-index'
  | 'diff-tree'
  | 'for-each-ref'
  | 'fsck'
  | 'ls-files'
  | 'merge-base'
  | 'rev-list'
  | 'rev-parse';

/** A Git command with its arguments. */
export type GitArguments = readonly [command: PlumbingCommand, ...rest: string[]];

const MAX_OUTPUT_BYTES = 500_000_000;
/** The few settings for output that even those commands obey, with Git's defaults. */
const DEFAULTS = [
  'core.abbrev=auto',
  'core.quotePath=true',
  'diff.indentHeuristic=true',
  'diff.suppressBlankEmpty=false',
  'i18n.logOutputEncoding=UTF-8',
].flatMap((setting) => ['-c', setting]);
/** Variables that change the output, or that name another repository, as they do in a hook. */
const IGNORED_VARIABLE = /^GIT_(DIFF_OPTS|\w+_PATHSPECS|DIR|WORK_TREE|INDEX_FILE)$/;

/** Runs Git in the repository around a folder, whatever the user's settings. It never throws. */
export function runGit(folder: string, args: GitArguments, input = ''): GitResult {
  const variables = Object.entries(process.env).filter(([name]) => !IGNORED_VARIABLE.test(name));
  const { status, stdout, stderr } = spawnSync('git', ['-C', folder, ...DEFAULTS, ...args], {
    input,
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT_BYTES,
    env: { ...Object.fromEntries(variables), LC_ALL: 'C' },
  });
  return { output: status === 0 ? stdout : null, error: status ? stderr.trim() : '' };
}
