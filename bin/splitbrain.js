#!/usr/bin/env node
// This folder is CommonJS, because Node's loader of ES modules takes long to start.
const args = process.argv.slice(2);

async function start() {
  const isCheck = args[0] === 'check' && process.features.require_module;
  if (isCheck && (await require('./load-cached.js').checkQuickly(args))) return;
  // Node 22.8 and later keep compiled code between runs. This applies only to modules loaded afterwards.
  require('node:module').enableCompileCache?.();
  const { main } = await import('../dist/bundle/command.js');
  await main(args);
}

start();
