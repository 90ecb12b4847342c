/**
 * A program whose follower catches up slowly is correct. One whose follower gets nowhere is not.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { packageFolder } from '../../../src/base/package-folder.ts';
import { temporaryFolder } from '../../../src/cli/testing/command.ts';
import { planRun } from '../../../src/run/plan/plan.ts';
import { simulate } from '../../../src/run/simulate/simulate.ts';
import { loadProgram } from '../../../src/user-stores/programs/index.ts';
import { build, plant } from './plant.ts';
import type { Change } from './program.ts';

/** The second majority needs a node that has missed all writes. */
const SCENARIO = {
  name: 'behind',
  run: { nodes: 3, duration: '10s', rate: 60, keys: 2, concurrency: 3 },
  steps: [{ crash: 'n0', for: '7s' }],
  majorities: { by: 'partition', without: [['n0'], ['n1']] },
};

/**
 * The leader sends the chunks of a snapshot one by one, within this time, and begins again after
 * `retryMs`.
 */
function sendSnapshotIn(totalMs: number, retryMs = Infinity): readonly Change[] {
  const waitMs = `(${totalMs} * offset) / data.length`;
  const isCurrent = 'follower.transfer === mine && disk.currentTerm === term';
  return [
    ['settings.ts', 'CHUNK_LENGTH = 128', 'CHUNK_LENGTH = 1'],
    ['settings.ts', 'RETRY_MS = 200', `RETRY_MS = ${retryMs}`],
    [
      'leader.ts',
      "      outbox.call(dest, {\n        type: 'InstallSnapshot',",
      `const [mine, term] = [follower.transfer, disk.currentTerm];
      setTimeout(() => ${isCurrent} && outbox.call(dest, { type: 'InstallSnapshot',`,
    ],
    [
      'leader.ts',
      'const { transfer } = follower;',
      `if (readClockMs() - follower.lastReplyMs > 500) return void (follower.transfer = null);
      const { transfer } = follower;`,
    ],
    ['leader.ts', '} satisfies InstallSnapshot);', `}), ${waitMs});`],
  ];
}

async function run(changes: readonly Change[]): Promise<string> {
  const { path, remove } = temporaryFolder();
  onTestFinished(remove);
  const program = { id: 'slow', example: 'full-raft', changes } as const;
  plant(packageFolder(), path, program);
  const scenario = join(path, 'behind.json');
  writeFileSync(scenario, JSON.stringify(SCENARIO));
  const system = await loadProgram(build(path, program));
  return (await simulate(planRun({ seed: 1, system, scenario }))).sentence;
}

test.each([
  ['takes 80 s', sendSnapshotIn(80_000), /^valid/],
  ['begins again every 10 s', sendSnapshotIn(20_000, 10_000), /^violation: no service/],
])('a snapshot that %s', async (_, changes, sentence) => {
  expect(await run(changes)).toMatch(sentence);
});

test('a snapshot that takes too long proves nothing', { tags: 'nightly' }, async () => {
  expect(await run(sendSnapshotIn(400_000))).toMatch(/^inconclusive: n0 was still catching up/);
});

test('a follower that is far behind and gets one entry at a time is not stuck', async () => {
  const sentence = await run([
    ['settings.ts', 'PER_SNAPSHOT = 24', 'PER_SNAPSHOT = Infinity'],
    [
      'leader.ts',
      'follower.room);',
      `dest !== 'n0' || follower.nextIndex + 20 > disk.lastIndex ? follower.room : Number(readClockMs() >= (follower.dueMs ?? 0)));
      if (entries.length > 0) follower.dueMs = readClockMs() + 170;`,
    ],
  ]);
  expect(sentence).toMatch(/^valid/);
});
