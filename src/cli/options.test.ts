import { expect, test } from 'vitest';
import yargs from 'yargs';
import { forFile, forReader } from '../base/command-line.ts';
import { bundledSystem } from '../systems/index.ts';
import { type CommonArguments, commandOf, readRunOptions, withCommonOptions } from './options.ts';

const TARGET = { system: bundledSystem('sim'), settings: {} };

function parsed(line: string): CommonArguments {
  return withCommonOptions(yargs(line.split(' ')), {}).parseSync() as unknown as CommonArguments;
}

test('the command that repeats a run contains only the options that were chosen', () => {
  const args = parsed('--stop-on-violation --reads stale --nodes 5');
  const options = ' --nodes 5 --reads stale --stop-on-violation';
  expect(commandOf(forFile, args, 7)).toBe(`npx splitbrain run --seed 7${options}`);
  expect(commandOf(forFile, parsed('--nodes 5'), 7)).toBe(
    'npx splitbrain run --seed 7 --cluster sim --nodes 5',
  );
  expect(commandOf(forFile, { ...parsed('--seed 7'), cluster: 'docker' }, 7)).toBe(
    'npx splitbrain run --seed 7 --cluster docker',
  );
});

test('the command that repeats a run of another store names the store and its settings', () => {
  const args = { ...parsed('--faults crash'), system: 'my-store', set: ['reads=stale', 'a=b c'] };
  expect(commandOf(forReader, args, 7)).toMatch(
    / run --seed 7 --system .*my-store --set reads=stale --set 'a=b c' --faults crash$/,
  );
});

test('a run stops at the first violation only with --stop-on-violation', () => {
  expect(readRunOptions(parsed('--stop-on-violation'), 1, TARGET).stopOnViolation).toBe(true);
  expect(readRunOptions(parsed('--seed 1'), 1, TARGET).stopOnViolation).toBe(false);
});
