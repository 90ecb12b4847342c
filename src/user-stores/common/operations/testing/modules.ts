import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** A register under other names. Its `step` is in a file of its own. */
const PARTS = {
  step: `(now, { f, input, output, outcome }) =>
    f === 'write' ? input : outcome === 'info' || output === now ? now : Symbol.for('splitbrain.refused')`,
  generate: "export const generate = ({ unique }) => ({ f: 'write', value: unique });",
  model: `export default {
    name: 'lock', init: () => null, step, isPure: ({ f }) => f !== 'write',
    describeOperation: ({ f, input, output }) => f === 'write' ? 'hangs up ' + input : 'sees ' + output,
    describeState: (now) => 'the board shows ' + now,
  };`,
};

/** Writes a correct module of operations, except for these changes, into a new subfolder. */
export function writeModule(
  folder: string,
  changes: Partial<Record<'step' | 'generate' | 'model', string>> = {},
): string {
  const { step, generate, model } = { ...PARTS, ...changes };
  const own = mkdtempSync(join(folder, 'store-'));
  writeFileSync(join(own, 'step.mjs'), `export const step = ${step};`);
  const file = join(own, 'operations.mjs');
  writeFileSync(file, ["import { step } from './step.mjs';", generate, model].join('\n'));
  return file;
}
