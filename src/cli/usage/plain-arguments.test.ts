import { describe, expect, it } from 'vitest';
import yargs, { type CommandModule } from 'yargs';
import { checkCommand, checkOptions } from '../check.ts';
import { parsePlainArguments } from './plain-arguments.ts';

async function parseWithYargs(words: readonly string[]): Promise<Record<string, unknown>> {
  const command = { ...checkCommand, command: 'check <file..>', handler: () => {} };
  const parsed = await yargs(['check', ...words])
    .command(command as CommandModule)
    .strict()
    .fail(false)
    .parseAsync();
  const names = ['file', ...Object.keys(checkOptions)];
  return Object.fromEntries(names.map((name) => [name, parsed[name]]));
}

describe('a command line of check', () => {
  it.each([
    'a.jsonl',
    '007 1e3 a.b=c a.jsonl a.jsonl',
    'a --model kv b --stream c --json',
    '--model register a --merge --independent',
    'a --initial-value 0x10 --initial-values {"x":1} --fields f=op,key= --time-limit 5',
    'a --format edn --consistency all --report out.html --max-lateness 5s --allow-truncated',
  ])('means the same without yargs: %s', async (line) => {
    const words = line.split(' ');
    expect(parsePlainArguments(words, checkOptions)).toEqual(await parseWithYargs(words));
  });

  it.each([
    '--json',
    '-',
    'a help',
    'a --help',
    'a --json false',
    'a --no-merge',
    'a --model',
    'a --model --json',
    'a --model=kv',
    'a --model kv --model register',
    'a --format yaml',
    'a --initial-value "5"',
    'a --memory-limit 5',
    'a --constructor',
    'a -- b',
  ])('is left to yargs: %s', (line) => {
    expect(parsePlainArguments(line.split(' '), checkOptions)).toBeNull();
  });
});
