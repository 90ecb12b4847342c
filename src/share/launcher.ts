/** Writes what repeats a run on a machine that does not have splitbrain. */

import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join, posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { quote } from 'shlex';
import { packageFolder } from '../base/package-folder.ts';
import type { Mask } from '../base/secrets/mask.ts';
import { writeJson } from '../run/records/folder.ts';
import { packContext } from '../runtimes/containers/engine/build-context.ts';
import { isFile } from '../systems/find-definition.ts';
import type { ListedStore } from './store/list-store.ts';

export const PACKAGE_FILE = 'splitbrain.tgz';
/** No run needs these parts of the package. In a clone, they may match files of the user. */
const UNNEEDED = /[*!]|^(examples|docs)/;

/**
 * Writes `repeat.sh`, and the packages that it installs.
 *
 * @param scenario the name of its file
 * @param flags further options of the run
 * @param hide replaces what the sender has hidden
 */
export async function writeLauncher(
  out: string,
  { inventory, target, workingFolder }: ListedStore,
  scenario: string,
  flags: readonly string[],
  hide: Mask,
): Promise<void> {
  const locate = (name: string) => posix.relative(workingFolder, name);
  const results = workingFolder === '.' ? [] : ['--results', locate('results')];
  const words = [
    'node',
    locate('node_modules/splitbrain/bin/splitbrain.js'),
    'run',
    ...target,
    '--scenario',
    locate(scenario),
    ...flags,
    ...results,
  ];
  const variables = [...inventory.variables]
    .map(hide)
    .filter((name) => /^[A-Za-z_]\w*$/.test(name))
    .sort();
  const lines = [
    '#!/bin/sh',
    '# Repeats the failed run. Exit code 1 means a violation, and 0 that the run has passed.',
    'cd "$(dirname "$0")" || exit 3',
    ...variables.map(
      (name) =>
        `[ -n "\${${name}+set}" ] || { echo 'Set the variable ${name}: see README.md.' >&2; exit 64; }`,
    ),
    '[ -f node_modules/.package-lock.json ] || npm install --no-audit --no-fund >&2 || exit 3',
    ...(workingFolder === '.' ? [] : [`cd ${quote(hide(workingFolder))} || exit 3`]),
    `exec ${words.map(quote).join(' ')} "$@"`,
  ];
  mkdirSync(join(out, hide(workingFolder)), { recursive: true });
  writeFileSync(join(out, 'repeat.sh'), `${lines.join('\n')}\n`, { mode: 0o755 });
  const dependencies = {
    ...Object.fromEntries([...inventory.packages].sort().map((entry) => entry.map(hide))),
    splitbrain: `file:${PACKAGE_FILE}`,
  };
  writeJson(join(out, 'package.json'), { private: true, dependencies });
  await packSplitbrain(out);
}

/** No registry has this splitbrain, and a seed names a run only for one version. */
async function packSplitbrain(out: string): Promise<void> {
  const { scripts, devDependencies, ...manifest } = JSON.parse(
    readFileSync(join(packageFolder(), 'package.json'), 'utf8'),
  );
  const stage = join(out, 'package');
  for (const name of ['LICENSE', ...manifest.files]) {
    const path = join(packageFolder(), name);
    if (!UNNEEDED.test(name) && existsSync(path))
      cpSync(path, join(stage, name), { recursive: true, dereference: true });
  }
  writeJson(join(stage, 'package.json'), manifest);
  const names = readdirSync(stage, { recursive: true }).map((name) =>
    join('package', String(name)),
  );
  const files = names.filter((name) => isFile(join(out, name))).sort();
  writeFileSync(join(out, PACKAGE_FILE), gzipSync(await packContext(out, files)));
  rmSync(stage, { recursive: true });
}
