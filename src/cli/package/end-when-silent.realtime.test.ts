import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';

const MODULE = pathToFileURL(join(packageFolder(), 'scripts/tests/end-when-silent.js'));

/** Watches a shell from its first output on, and prints how it ended. */
async function watch(commands: string, limitMs: number): Promise<string> {
  const script = `
    import { spawn } from 'node:child_process';
    import { endWhenSilent } from '${MODULE}';
    const child = spawn('sh', ['-c', process.env.COMMANDS]);
    child.stdout.once('data', () => endWhenSilent(child, ${limitMs}, console.log));
    child.on('close', (code, signal) => console.log('ended:', code ?? signal));`;
  const args = ['--input-type=module', '--eval', script];
  return (await execa(process.execPath, args, { env: { COMMANDS: commands } })).stdout;
}

test('a silent process is named and killed, with those below it', async () => {
  const output = await watch('sleep 7001 & echo started; wait', 500);
  expect(output).toMatch(/ sh -c sleep 7001.*\n.* (sh -c )?sleep 7001.*\nended: SIGKILL$/);
  const running = async () => (await execa('ps', ['-Ao', 'args'])).stdout;
  await expect.poll(running, { timeout: 60_000 }).not.toMatch(/^(sh -c )?sleep 7001/m);
});

test('a process that ends by itself leaves no timer behind', async () => {
  expect(await watch('echo started; exit 3', 3_600_000)).toBe('ended: 3');
});
