#!/usr/bin/env node
import module from 'node:module';

// Node 22.8 and later keep compiled code between runs. This applies only to modules loaded
// afterwards.
module.enableCompileCache?.();
const { main } = await import('../dist/bundle/command.js');
await main(process.argv.slice(2));
