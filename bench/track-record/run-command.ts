import { execFile } from 'node:child_process';
import { join } from 'node:path';
import type { VerdictFile } from '../../src/run/records/results.ts';

/** What `splitbrain run --json` prints. */
export type PrintedVerdict = Omit<VerdictFile, 'leaders' | 'clocks'> & { readonly report: string };

/** Long enough for a run that breaks all invariants again and again. */
const MAX_OUTPUT_BYTES = 100_000_000;

/**
 * Runs `splitbrain run` as a user would: with the command line.
 *
 * @param root the folder of the package
 * @param command such as `run --seed 1`
 * @throws Error if the command did not print a verdict
 */
export async function runCommand(
  root: string,
  command: readonly string[],
): Promise<PrintedVerdict> {
  const words = [join(root, 'bin', 'splitbrain.js'), ...command, '--json'];
  const options = { cwd: root, maxBuffer: MAX_OUTPUT_BYTES };
  const output = await new Promise<string>((resolve, reject) => {
    execFile(process.execPath, words, options, (_, stdout, stderr) => {
      if (stdout === '') reject(new Error(stderr));
      else resolve(stdout);
    });
  });
  return JSON.parse(output) as PrintedVerdict;
}
