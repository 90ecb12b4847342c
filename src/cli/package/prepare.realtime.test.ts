import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { packageFolder } from '../../base/package-folder.ts';
import { outsideNpm, temporaryFolder } from '../testing/command.ts';

let clone: string;
let cache: string;
let remove: () => void;

/** A clone with the real `prepare` script, whose build only leaves a mark. */
beforeEach(() => {
  const folder = temporaryFolder();
  clone = join(folder.path, 'clone');
  cache = join(folder.path, 'cache');
  remove = folder.remove;
  for (const name of ['node_modules/esbuild', 'dist/bundle'])
    mkdirSync(join(clone, name), { recursive: true });
  cpSync(join(packageFolder(), 'scripts/prepare.js'), join(clone, 'scripts/prepare.js'));
  const manifest = {
    name: 'splitbrain',
    version: '0.0.0',
    type: 'module',
    bin: { splitbrain: 'bin.js' },
    scripts: { prepare: 'node scripts/prepare.js', build: 'touch built' },
  };
  writeFileSync(join(clone, 'package.json'), JSON.stringify(manifest));
  writeFileSync(join(clone, 'bin.js'), '#!/usr/bin/env node\n', { mode: 0o755 });
  writeFileSync(join(clone, 'dist/bundle/command.js'), '');
});
afterEach(() => remove());

/** The cache is empty, as on a new machine: npx does less once it knows the folder. */
async function builds(line: string): Promise<boolean> {
  const env = { ...outsideNpm, npm_config_cache: cache, npm_config_offline: 'true' };
  await execa('sh', ['-c', line], { cwd: clone, env, extendEnv: false });
  return existsSync(join(clone, 'built'));
}

describe('a clone', () => {
  it.each(['npx splitbrain', 'npm pack --ignore-scripts'])(
    'is not built again by %s',
    async (line) => expect(await builds(line)).toBe(false),
  );

  it('is built again by npm pack', async () => {
    expect(await builds('npm pack')).toBe(true);
  });

  it('without its dependencies is built by npm pack, also if the user allows only some scripts', async () => {
    rmSync(join(clone, 'node_modules'), { recursive: true });
    writeFileSync(join(clone, 'package-lock.json'), '{"lockfileVersion":3,"packages":{}}');
    writeFileSync(join(clone, '../npmrc'), 'allow-scripts=esbuild\n');
    expect(await builds('cd .. && npm pack --userconfig "$PWD/npmrc" ./clone')).toBe(true);
  });

  it('is built by npx if it has no build yet', async () => {
    rmSync(join(clone, 'dist'), { recursive: true });
    expect(await builds('npx splitbrain')).toBe(true);
  });
});
