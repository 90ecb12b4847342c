#!/usr/bin/env node
import module from 'node:module';
import { fileURLToPath } from 'node:url';

// Node 22.8 and later keep compiled code between runs. This applies only to modules loaded
// afterwards.
module.enableCompileCache?.();
const { main } = await import('../dist/bundle/command.js').catch((error) => {
  // This is the clone, or the project in which splitbrain is installed.
  const [folder] = fileURLToPath(new URL('..', import.meta.url)).split(/node_modules[/\\]/);
  const problem =
    error.code === 'ERR_MODULE_NOT_FOUND'
      ? 'is not built, or its dependencies are missing'
      : `cannot start on Node ${process.versions.node}: ${error.message}`;
  process.stderr.write(`splitbrain ${problem}. Run npm ci in ${folder}\n`);
  // Node would exit with 1, which means a violation.
  process.exit(3);
});
await main(process.argv.slice(2));
