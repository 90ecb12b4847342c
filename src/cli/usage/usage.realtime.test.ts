import { describe, expect, it } from 'vitest';
import { commandHere } from '../testing/command-here.ts';

describe('--help', () => {
  it.each(['completion', 'admin status', 'wal print'])('explains %s', async (command) => {
    const { exitCode, stdout } = await commandHere(...command.split(' '), '--help');
    expect(stdout).toMatch(new RegExp(`^Usage: splitbrain ${command}[^]*^Example: `, 'm'));
    expect(exitCode).toBe(0);
  });
});

it('the log of a program that does not run as a node is quoted line by line', async () => {
  const node = 'echo one >&2; echo two >&2; exit 3';
  const { exitCode, stderr } = await commandHere('run', '--node', node);
  expect(stderr).toMatch(
    /^splitbrain: n\d exited with code 3. Its log ends with:\n {2}\| one\n {2}\| two\n?$/,
  );
  expect(exitCode).toBe(64);
});
