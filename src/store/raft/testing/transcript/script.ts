/**
 * A block of a script: one command and its output.
 *
 *     # Why the command is here.
 *     command argument argument
 *       a line of input
 *     ----
 *     the output
 *
 * An empty line ends the block. A block may also consist of comments only.
 */
export interface Block {
  /** Everything above `----` as in the file: comments, the command and its input. */
  readonly head: readonly string[];
  /** The command and its arguments; null if the block has only comments. */
  readonly words: readonly string[] | null;
  /** The lines of input, split into words. */
  readonly input: readonly (readonly string[])[];
  /** The line number of the command, from 1. */
  readonly line: number;
}

/** A script that cannot run. The message names the file, the line and the fix. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError';
}

const SEPARATOR = '----';

/**
 * Splits a transcript into its commands and their expected output.
 *
 * @throws ScriptError if a command has no `----`, or output has no command
 */
export function parseScript(text: string, file: string): Block[] {
  const blocks: Block[] = [];
  let lines: string[] = [];
  const end = (nextLine: number): void => {
    if (lines.length > 0) blocks.push(blockOf(lines, nextLine - lines.length, file));
    lines = [];
  };
  for (const [i, line] of text.split('\n').entries()) {
    if (line.trim() === '') end(i + 1);
    else lines.push(line);
  }
  end(text.split('\n').length + 1);
  return blocks;
}

/** The script with new output. */
export function formatScript(
  blocks: readonly Block[],
  outputs: readonly (string[] | null)[],
): string {
  const parts = blocks.map(({ head }, i) => {
    const output = outputs[i] ?? null;
    return output === null ? head : [...head, SEPARATOR, ...output];
  });
  return `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

function blockOf(lines: readonly string[], firstLine: number, file: string): Block {
  const separatorAt = lines.indexOf(SEPARATOR);
  const head = separatorAt < 0 ? lines : lines.slice(0, separatorAt);
  const commandAt = head.findIndex((line) => !line.startsWith('#'));
  const line = firstLine + Math.max(0, commandAt);
  if (commandAt < 0) {
    if (separatorAt < 0) return { head, words: null, input: [], line };
    throw new ScriptError(
      `${file}:${firstLine + separatorAt}: there is no command above "${SEPARATOR}"`,
    );
  }
  if (separatorAt < 0) {
    const fix = `write "${SEPARATOR}" on the line below it`;
    throw new ScriptError(`${file}:${line}: "${head[commandAt]}" has no output; ${fix}`);
  }
  const [words = [], ...input] = head.slice(commandAt).map(wordsOf);
  return { head, words, input, line };
}

function wordsOf(line: string): string[] {
  return line.trim().split(/\s+/);
}
