/** Builds the package, and again after each change of its sources. */
import { spawnSync } from 'node:child_process';
import { readdirSync, watch } from 'node:fs';
import { join } from 'node:path';

const ROOTS = ['checker', 'src', 'workloads'];
/** A source file or a folder, but no test and no backup of an editor. */
const SOURCE = /^[\w-]+(\.ts|\.css)?$/;
/** Editors and Git change several files in a row. */
const QUIET_MS = 200;

const timer = setTimeout(build, QUIET_MS);
let watchers = [];

/**
 * On Linux, Node's recursive watch loses a file that an editor has replaced. So each folder gets
 * its own.
 */
function watchFolders() {
  for (const watcher of watchers) watcher.close();
  const inner = ROOTS.flatMap((root) => readdirSync(root, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isDirectory())
    .map(({ parentPath, name }) => join(parentPath, name));
  const onChange = (_, name) => SOURCE.test(name) && timer.refresh();
  watchers = [...ROOTS, ...inner].map((folder) => watch(folder, onChange));
}

function build() {
  watchFolders();
  const { status } = spawnSync('npm run --silent build', { shell: true, stdio: 'inherit' });
  const result = status === 0 ? 'Built' : 'The build failed';
  process.stdout.write(`${result} at ${new Date().toLocaleTimeString()}. Waiting for changes.\n`);
}
