import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { repetitions } from '../../../checker/testing/random-cases.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { workInTemporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

workInTemporaryFolder();

// Each leader but the first takes its own copy for a majority.
beforeAll(() => {
  cpSync(join(packageFolder(), 'examples', 'raft-ts'), 'raft', { recursive: true });
  const text = readFileSync('raft/server.ts', 'utf8');
  const position = 'this.disk.log[1].term < this.disk.currentTerm ? 0 : 1';
  writeFileSync('raft/server.ts', text.replace('Math.floor(indices.length / 2)', position));
});

test.each(
  repetitions([
    ['--quiet', /^violation: broken rule: committed on a majority/],
    ['--seeds=2', /^2 runs: 2 violation/m],
  ]),
)('%s says once that the program was taken for a Raft', async (option, verdict) => {
  const short = ['--seed', '1', '--faults', 'crash', '--duration', '10s', '--rate', '5'];
  const { stdout } = await commandHere(
    'run',
    '--node',
    'raft/raft.ts',
    ...short,
    '--no-shrink',
    option,
  );
  expect(stdout).toMatch(verdict);
  expect(stdout.match(/^ {2}Raft +detected from its \S+ and \S+ messages/gm)).toHaveLength(1);
});
