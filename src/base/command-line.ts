import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { quote, split } from 'shlex';
import { packageFolder } from './package-folder.ts';

/** Writes splitbrain commands so that the reader can copy them. */
export interface CommandStyle {
  /** The command with these arguments, quoted for the shell where needed. */
  command(...words: readonly string[]): string;
  /** A path as an argument of such a command. */
  path(path: string): string;
}

/**
 * For the terminal: the command works in the user's folder, and starts splitbrain as this process
 * was started.
 */
export const forReader: CommandStyle = {
  command: (...words) => [launcher(), ...words.map(quote)].join(' '),
  path: (path) => (isUserElsewhere() ? resolve(path) : path),
};

/**
 * For a file, which may be read later and on another machine: the command works in splitbrain's own
 * folder, or in a project where it is installed. Only paths outside of that folder are absolute.
 */
export const forFile: CommandStyle = {
  command: (...words) => ['npx splitbrain', ...words.map(quote)].join(' '),
  path: (path) => {
    const project = projectAbove(process.cwd());
    const inProject = project === null ? '..' : relative(project, resolve(path));
    return inProject.startsWith('..') || isAbsolute(inProject) ? resolve(path) : inProject || '.';
  },
};

/**
 * Where a path that `forFile` wrote is from the current folder, which may be below the project's.
 */
export function findStoredPath(path: string): string {
  if (isAbsolute(path)) return path;
  return relative('', resolve(projectAbove(process.cwd()) ?? '', path)) || '.';
}

/** Splits a command into words, as a shell does with quotes and backslashes. It expands nothing. */
export function splitWords(command: string): readonly string[] {
  try {
    // On Windows, a backslash separates the parts of a path.
    return split(command.replaceAll(sep, '/'));
  } catch {
    // A shell may accept a quote that is never closed, for example in a comment.
    return command.trim().split(/\s+/);
  }
}

function launcher(): string {
  const script = join(packageFolder(), 'bin/splitbrain.js');
  if (isUserElsewhere()) return `node ${quote(script)}`;
  const { npm_execpath: npm, PATH = '' } = process.env;
  if (npm !== undefined && projectAbove(process.cwd()) !== null) return 'npx splitbrain';
  const started = resolve(process.argv[1] ?? script);
  const isOnPath = PATH.split(':').some((folder) => join(folder, 'splitbrain') === started);
  if (npm === undefined && isOnPath) return 'splitbrain';
  const fromHere = relative('', script);
  return `node ${quote(fromHere.startsWith('..') ? script : fromHere)}`;
}

/**
 * Whether the user is in another folder than this process: `npm start` changes to the package's
 * folder.
 */
function isUserElsewhere(): boolean {
  const { npm_execpath: npm, INIT_CWD: calledIn } = process.env;
  return npm !== undefined && calledIn !== undefined && calledIn !== process.cwd();
}

/**
 * The closest folder, from `folder` upwards, in which `npx splitbrain` runs this program.
 * Elsewhere, npx would ask the registry for a package of that name. Null if there is no such
 * folder.
 */
function projectAbove(folder: string): string | null {
  const isProject =
    folder === packageFolder() || existsSync(join(folder, 'node_modules/.bin/splitbrain'));
  if (isProject) return folder;
  const above = dirname(folder);
  return above === folder ? null : projectAbove(above);
}
