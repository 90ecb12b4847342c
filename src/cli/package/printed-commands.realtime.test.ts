import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { packageFolder, packageVersion } from '../../base/package-folder.ts';
import { BIN, outsideNpm, temporaryFolder } from '../testing/command.ts';

let folder: string;
let remove: () => void;
beforeEach(() => {
  ({ path: folder, remove } = temporaryFolder());
});
afterEach(() => remove());

const shell = (line: string, cwd: string, env: Readonly<Record<string, string>> = {}) =>
  execa('sh', ['-c', line], {
    cwd,
    reject: false,
    env: { ...outsideNpm, ...env },
    extendEnv: false,
  });

/** How a command that was started with `line` tells the user to start `run`. */
async function launcherAfter(
  line: string,
  cwd: string,
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  const { stdout } = await shell(`${line} list --results none`, cwd, env);
  return (
    /To make one, run: (.*) run --results \S*none$/.exec(stdout.trim())?.[1] ??
    `no command in: ${stdout}`
  );
}

describe('a printed command', () => {
  it('works when it is copied, whatever characters the results folder has', async () => {
    const results = `my $HOME's "runs"`;
    const quoted = `'my $HOME'"'"'s "runs"'`;
    const run = `run --seed 1 --cluster sim --duration 10s --rate 40 --results ${quoted}`;
    const { stdout } = await shell(`node '${BIN}' ${run}`, folder);
    const repeat = /^ {2}repeat +(.*)$/m.exec(stdout)?.[1] ?? 'no command';
    expect(repeat).toBe(`node ${BIN} ${run}`);
    expect((await shell(repeat, folder)).stdout).toMatch(/^valid: /m);
    const name = readdirSync(join(folder, results))[0] ?? 'missing';
    const { command } = JSON.parse(readFileSync(join(folder, results, name, 'run.json'), 'utf8'));
    // The command in the file also works in splitbrain's own folder.
    expect((await shell(`printf %s ${command}`, packageFolder())).stdout).toContain(
      join(folder, results),
    );
  });

  it('works after `report` too, in a project and outside of one', async () => {
    const below = join(folder, 'project/below');
    mkdirSync(join(folder, 'project/node_modules/.bin'), { recursive: true });
    mkdirSync(below);
    symlinkSync(BIN, join(folder, 'project/node_modules/.bin/splitbrain'));
    const run = 'run --seed 2 --duration 10s --reads stale --faults partition --no-shrink';
    for (const cwd of [folder, below]) {
      await shell(`node '${BIN}' ${run}`, cwd);
      const { stdout } = await shell(`node '${BIN}' report 2>&1`, cwd);
      const [, launcher] = /^ +repeat +(.*) run --seed/m.exec(stdout) ?? [];
      expect(launcher).toBe(cwd === below ? 'npx splitbrain' : `node ${BIN}`);
    }
  });

  it('starts splitbrain in the same way as the user did', async () => {
    expect(await launcherAfter('node bin/splitbrain.js', packageFolder())).toBe(
      'node bin/splitbrain.js',
    );
    expect(await launcherAfter(`node '${BIN}'`, folder)).toBe(`node ${BIN}`);
    mkdirSync(join(folder, 'bin'));
    symlinkSync(BIN, join(folder, 'bin/splitbrain'));
    const PATH = `${join(folder, 'bin')}:${process.env.PATH}`;
    expect(await launcherAfter('splitbrain', folder, { PATH })).toBe('splitbrain');
  });

  it('uses npx only if npx finds splitbrain without a registry', async () => {
    mkdirSync(join(folder, 'project/node_modules/.bin'), { recursive: true });
    mkdirSync(join(folder, 'project/below'));
    symlinkSync(BIN, join(folder, 'project/node_modules/.bin/splitbrain'));
    const below = join(folder, 'project/below');
    expect(await launcherAfter('npx splitbrain', below)).toBe('npx splitbrain');
    expect((await shell('npx splitbrain --version', below)).stdout).toBe(packageVersion());
    const npm = { npm_execpath: '/npm', INIT_CWD: folder };
    expect(await launcherAfter(`node '${BIN}'`, folder, npm)).toBe(`node ${BIN}`);
  });

  it('has an absolute path if npm has changed the folder', async () => {
    const npm = { npm_execpath: '/npm', INIT_CWD: folder };
    expect(await launcherAfter('node bin/splitbrain.js', packageFolder(), npm)).toBe(`node ${BIN}`);
  });
});
