import { existsSync } from 'node:fs';

/** Ends `npm test` at once, with the reason, where the tests cannot work. */
function findProblem() {
  if (process.platform === 'win32') return 'need a POSIX shell and process groups. Run them in WSL';
  // These are the versions for which npm installs the native parts of Vitest.
  if (!process.features.require_module)
    return `do not run on Node ${process.versions.node}. Install Node 20.19, or 22.12 or later, and run npm ci again`;
  const isInstalled = existsSync(new URL('../../node_modules/vitest', import.meta.url));
  return isInstalled ? null : 'need their dependencies. Run npm ci first';
}

const problem = findProblem();
if (problem !== null) {
  process.stderr.write(`splitbrain's tests ${problem}.\n`);
  process.exit(3);
}
