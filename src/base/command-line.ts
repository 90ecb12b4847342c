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

const NPX = 'npx splitbrain';
/** Unless they get an argument, these work on a whole results folder. */
const RESULTS_COMMANDS = ['bugs', 'claims', 'list', 'nightly', 'report', 'run', 'serve'];

let chosenResults: string | undefined;

/** Sets the results folder of the current command. Undefined stands for the default. */
export function setResultsFolder(folder: string | undefined): void {
  chosenResults = folder;
}

/**
 * For the terminal: the command works in the user's folder and on their results folder, and starts
 * splitbrain as this process was started.
 */
export const forReader: CommandStyle = {
  command: (...words) =>
    [launcher(), ...[...words, ...listResultsFlag(words)].map(quote)].join(' '),
  path: (path) => (isUserElsewhere() ? resolve(path) : path),
};

/**
 * For a file, which may be read later and on another machine: the command works in splitbrain's own
 * folder, or in a project where it is installed. Only paths outside of that folder are absolute.
 */
export const forFile: CommandStyle = {
  command: (...words) => [NPX, ...words.map(quote)].join(' '),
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

/** Rewrites a command of `forFile` for the terminal. Its paths then start in the user's folder. */
export function restateCommand(command: string): string {
  const words = splitWords(command).map((word, at, all) => {
    const flag = all[at - 1];
    const isFile = flag === '--scenario' && existsSync(findStoredPath(word));
    const isPath = isFile || ['--system', '--results', 'shrink'].includes(flag ?? '');
    return isPath ? forReader.path(findStoredPath(word)) : word;
  });
  return restateLauncher(words.map(quote).join(' '));
}

/** Replaces `npx splitbrain` in a text for the terminal, if npx would not find this program. */
export function restateLauncher(text: string): string {
  const isFound = !isUserElsewhere() && projectAbove(process.cwd()) !== null;
  return isFound ? text : text.replaceAll(`${NPX} `, () => `${launcher()} `);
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

function listResultsFlag([name = '', ...rest]: readonly string[]): readonly string[] {
  const isOnFolder = RESULTS_COMMANDS.includes(name) && (rest[0] ?? '--').startsWith('--');
  const isComplete = rest.includes('--results') || rest.includes('--help');
  return chosenResults === undefined || !isOnFolder || isComplete
    ? []
    : ['--results', forReader.path(chosenResults)];
}

function launcher(): string {
  const script = join(packageFolder(), 'bin/splitbrain.js');
  if (isUserElsewhere()) return `node ${quote(script)}`;
  const { npm_execpath: npm, PATH = '' } = process.env;
  if (npm !== undefined && projectAbove(process.cwd()) !== null) return NPX;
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
