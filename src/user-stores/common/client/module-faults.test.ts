import { expect, test } from 'vitest';
import { readModuleFaults } from './module-faults.ts';

const step = () => true;

test.each([
  [[step], "'faults' must be an object"],
  [{ compact: step }, "the fault 'compact' has no function 'inject'"],
  [{ compact: { inject: step } }, "has no function 'effect'"],
  [
    { compact: { inject: step, effect: step, undo: step } },
    "has 'undo'. A fault has the functions",
  ],
  [{ compact: { inject: step, effect: step, heal: 1 } }, "has a 'heal' that is not a function"],
  [{ fillCache: { inject: step, effect: step } }, 'needs a name of lower-case letters'],
  [{ constructor: { inject: step, effect: step } }, 'needs a name'],
])('a mistake in the export is named: %#', (exported, message) => {
  expect(() => readModuleFaults('client.js', exported)).toThrow(message);
});

test('exec runs a line of the shell or a list of words, and throws the last error of either', async () => {
  const inject = ({ exec }: { exec(command: unknown): Promise<string> }) =>
    Promise.all([
      exec('echo "$WHERE"'),
      exec(['echo', '$WHERE']),
      exec('echo first >&2; echo last >&2; exit 4').catch(({ message }) => message),
    ]);
  const { faults, doFault } = readModuleFaults('client.js', { mine: { inject, effect: step } });
  const node = { name: 'n1', host: '', port: 1, settings: {} };
  expect(faults).toEqual({ mine: { isLasting: false } });
  expect(
    await doFault?.(node, { step: 'inject', fault: 'mine', exec: ['env', 'WHERE=inside'] }),
  ).toEqual(['inside', '$WHERE', 'the command ended with code 4: last']);
});
