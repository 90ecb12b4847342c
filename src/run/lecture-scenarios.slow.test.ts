import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repetitions } from '../../checker/testing/random-cases.ts';
import { planRun } from './plan/plan.ts';
import { executeRun } from './run.ts';
import { expectLecture, LECTURES, type Lecture } from './testing/lecture-scenarios.ts';
import { usualRun } from './testing/usual-run.ts';

let results: string;
beforeAll(() => {
  results = mkdtempSync(join(tmpdir(), 'splitbrain-lectures-'));
});
afterAll(() => rmSync(results, { recursive: true, force: true }));

/** The folders of the runs so far, which the tests share. */
const folders = new Map<string, string>();

async function runLecture(scenario: Lecture, seed: number): Promise<string> {
  const known = folders.get(`${scenario} ${seed}`);
  if (known !== undefined) return known;
  const { folder, verdict } = await executeRun({
    // A node that receives a snapshot does not remove single entries, but the lectures show exactly
    // that.
    ...planRun(usualRun({ seed, scenario, durationMs: 10_000, settings: { snapshotEvery: 0 } })),
    results,
    command: 'npx splitbrain run',
    startedAt: new Date('2026-01-02T03:04:05Z'),
    stop: { stopped: false },
    onProgress: () => {},
  });
  expect(verdict.sentence).toMatch(/^valid: /);
  folders.set(`${scenario} ${seed}`, folder);
  return folder;
}

describe.each(repetitions([1, 2, 3]))('the lectures in the simulator (seed %i)', (seed) => {
  it.each([
    ['follower-crash', 'the leader stays, and the follower catches up'],
    ['leader-crash', 'another node leads, and the old leader returns as a follower'],
    [
      'leader-in-minority',
      'the larger side elects a leader, and the smaller side loses its entries',
    ],
    ['old-leader-heals', 'the old leader steps down and its entries are replaced'],
  ] as const)('%s: %s', async (lecture, _about) => {
    expectLecture(lecture, await runLecture(lecture, seed));
  });
});

describe('what is expected of a lecture', () => {
  it('does not happen in other lectures (seed 1)', async () => {
    const folder = new Map<Lecture, string>();
    for (const lecture of LECTURES) folder.set(lecture, await runLecture(lecture, 1));
    const crash = folder.get('leader-crash') ?? '';
    const heals = folder.get('old-leader-heals') ?? '';
    const follower = folder.get('follower-crash') ?? '';
    expect(() => expectLecture('follower-crash', crash)).toThrow('the leader was hit');
    expect(() => expectLecture('leader-crash', follower)).toThrow('the leader was not hit');
    expect(() => expectLecture('leader-crash', heals)).toThrow('restarted');
    expect(() => expectLecture('old-leader-heals', crash)).toThrow('stepped down');
  });
});
