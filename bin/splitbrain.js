#!/usr/bin/env node
import module from 'node:module';

const args = process.argv.slice(2);
const isCheck = args[0] === 'check' && process.features.require_module;
// `require` is quicker than Node's loader of ES modules.
const cached = isCheck && module.createRequire(import.meta.url)('./load-cached.cjs');

if (!(cached && (await cached.checkQuickly(args)))) {
  // Node 22.8 and later keep compiled code between runs. This applies only to modules loaded
  // afterwards.
  module.enableCompileCache?.();
  const { main } = await import('../dist/bundle/command.js');
  await main(args);
}
