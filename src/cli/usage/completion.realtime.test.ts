import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { BIN, temporaryFolder } from '../testing/command.ts';

let folder: string;
let remove: () => void;
let env: Readonly<Record<string, string>>;
beforeAll(async () => {
  ({ path: folder, remove } = temporaryFolder());
  symlinkSync(BIN, join(folder, 'splitbrain'));
  env = { PATH: `${folder}:${process.env.PATH}`, SHELL: '/bin/bash' };
  const { stdout, stderr } = await execa('bash', ['-c', 'splitbrain completion'], { env });
  expect(stderr).toBe('');
  env = { ...env, COMPLETION: stdout };
});
afterAll(() => remove());

/**
 * What bash offers for a command line, as when the user presses Tab at its end: the script defines
 * a function for `complete`, which reads COMP_WORDS and fills COMPREPLY.
 */
async function completionsOf(line: string): Promise<readonly string[]> {
  const words = line.split(' ');
  const script = `
    eval "$COMPLETION"
    [[ $(complete -p splitbrain) =~ -F\\ ([^ ]+) ]]
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    "\${BASH_REMATCH[1]}"
    printf '%s\\n' "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = await execa('bash', ['-c', script, 'bash', ...words], { env });
  // The terminal would show it in the middle of the line.
  expect(stderr).toBe('');
  return stdout.split('\n').filter((word) => word !== '');
}

describe('completion in bash', () => {
  it.each([
    ['splitbrain ni', ['nightly']],
    ['splitbrain run --st', ['--stop-on-violation']],
    ['splitbrain run --reads l', ['log', 'lease']],
    ['splitbrain run --reads = l', ['log', 'lease']],
    ['splitbrain check --model li', ['list-append']],
    ['splitbrain run --seed x --reads nonsense --js', ['--json']],
    ['splitbrain run --faults p', ['partition', 'power-cut', 'pause']],
    ['splitbrain run --faults partition,cr', ['partition,crash']],
    ['splitbrain run --scenario leader', ['leader-crash', 'leader-in-minority', 'leaders-in-turn']],
    ['splitbrain wal v', ['verify']],
    ['splitbrain admin tr', ['transfer']],
  ])('offers for "%s": %j', async (line, completions) => {
    expect(await completionsOf(line)).toEqual(completions);
  });

  it.each([
    'splitbrain check ',
    'splitbrain check hist',
    'splitbrain run --scenario ./',
    'splitbrain run --system ',
    'splitbrain list --results ',
    'splitbrain run --wrong ',
  ])('leaves files to bash in "%s"', async (line) => {
    expect(await completionsOf(line)).toEqual([]);
  });
});
