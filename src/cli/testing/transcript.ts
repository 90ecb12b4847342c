import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, vi } from 'vitest';
import { forReader } from '../../base/command-line.ts';
import { type Ended, temporaryFolder } from './command.ts';
import { commandHere } from './command-here.ts';

const FILE = /^-- (.+?)( \(no final newline\))? --\n(.*)$/s;
const COMMAND = /^\$ splitbrain(.*?) +# exit (\d+)(?=(?:\n[>!].*)*\n?$)/;
const COMMENT = /^(?:#.*)?\n?$/;
/** Before a file, a command, a comment or an empty line. */
const BLOCK_START = /^(?=-- |\$ |#|\n)/m;

/** Without npm's variable, commands print paths as they were given. */
const ENVIRONMENT = { npm_execpath: undefined, FORCE_COLOR: '0', COLUMNS: '80' };

/**
 * Returns the script with the output that its commands have now. `../transcripts.test.ts` has the
 * syntax.
 */
export async function runScript(script: string): Promise<string> {
  const before = process.cwd();
  let transcript = '';
  for (const section of script.split(/^(?=## )/m)) {
    const { path, remove } = temporaryFolder();
    process.chdir(path);
    try {
      const [title = ''] = section.split('\n');
      for (const block of section.split(BLOCK_START)) transcript += await runBlock(block, title);
    } finally {
      process.chdir(before);
      remove();
    }
  }
  return transcript;
}

async function runBlock(block: string, title: string): Promise<string> {
  if (COMMENT.test(block)) return block;
  const [, name, withoutNewline, text = ''] = FILE.exec(block) ?? [];
  if (name !== undefined) {
    const isFolder = name.endsWith('/');
    mkdirSync(isFolder ? name : dirname(name), { recursive: true });
    if (!isFolder) writeFileSync(name, withoutNewline ? text.slice(0, -1) : text);
    return block;
  }
  const [line, words = '', expected] = COMMAND.exec(block) ?? [];
  if (line === undefined) {
    throw new Error(
      `${title}\nexpected '-- FILE --' or '$ splitbrain …  # exit N', not:\n${block}`,
    );
  }
  const args = (words.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^'(.*)'$/, '$1'));
  const ended = await commandNormalized(...args);
  const result = `${line}\n${markLines('>', ended.stdout)}${markLines('!', ended.stderr)}`;
  // This fails before the snapshot is taken, so `vitest -u` cannot accept another verdict.
  expect(ended.exitCode, `${title}\n${result}exit code`).toBe(Number(expected));
  return result;
}

function markLines(mark: string, text: string): string {
  const lines = text === '' ? [] : text.split('\n');
  return lines.map((line) => (line === '' ? `${mark}\n` : `${mark} ${line}\n`)).join('');
}

/**
 * Like `commandHere`, with output that is the same on every machine. It resets all stubbed
 * variables.
 */
export async function commandNormalized(...args: readonly string[]): Promise<Ended> {
  for (const [name, value] of Object.entries(ENVIRONMENT)) vi.stubEnv(name, value);
  try {
    const { exitCode, stdout, stderr } = await commandHere(...args);
    return { exitCode, stdout: normalize(stdout), stderr: normalize(stderr) };
  } finally {
    vi.unstubAllEnvs();
  }
}

/**
 * Replaces what differs between machines: the launcher, the folder, durations and Node's own words.
 */
export function normalize(text: string, folder: string = process.cwd()): string {
  return hideDurationColumns(text)
    .replaceAll(forReader.command(), 'splitbrain')
    .replaceAll(folder, '<folder>')
    .replaceAll(/, \d+ ms$/gm, ', … ms')
    .replaceAll(/\b(ENOENT|ELOOP): .*'/g, '$1: …');
}

/** The titles are wider than any duration, so these columns of `check` never move. */
function hideDurationColumns(text: string): string {
  const titles = 'read ms  check ms';
  const start = text.split('\n')[0]?.indexOf(titles) ?? -1;
  if (start < 0) return text;
  const cells = new RegExp(`(?<=^.{${start}})[ \\d]{${titles.length}}`, 'gm');
  return text.replaceAll(cells, (both) => both.replaceAll(/\d+/g, (ms) => '…'.padStart(ms.length)));
}
