import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runsInSimulator } from './runtimes.ts';
import { withSources } from './simulated/javascript/testing/script-machine.ts';

const SHEBANG = '#!/usr/bin/env node\n';
const FILES = { 'tool.js': SHEBANG, 'plain.js': '', 'locked.js': SHEBANG };

test.skipIf(process.platform === 'win32').each([
  ['raft.wasm', true],
  ['raft.ts --fast', true],
  ['./plain.js', true],
  ['./locked.js', true],
  ['tool.js', true],
  ['./tool.js', false],
  ['node plain.js', false],
  ['$HOME/tool.js', false],
  ['./raft', false],
])('only what a shell cannot run is simulated: %s', async (command, isSimulated) => {
  await withSources(FILES, async (_, folder) => {
    for (const name of ['tool.js', 'plain.js']) chmodSync(join(folder, name), 0o755);
    expect(runsInSimulator({ command, folder })).toBe(isSimulated);
  });
});
