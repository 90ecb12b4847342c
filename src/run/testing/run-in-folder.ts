import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import { planRun, type RunOptions } from '../plan/plan.ts';
import { executeRun, type RunOutcome, type RunRequest } from '../run.ts';
import { usualRun } from './usual-run.ts';

/**
 * Returns a function that does a run of 20 s at 100 operations a second, in a temporary folder.
 * Options override those of `usualRun`.
 */
export function runInFolder(): (
  options: RunOptions,
  changes?: Partial<RunRequest>,
) => Promise<RunOutcome> {
  let results: string;
  beforeEach(() => {
    results = mkdtempSync(join(tmpdir(), 'splitbrain-run-'));
  });
  afterEach(() => rmSync(results, { recursive: true, force: true }));
  return (options, changes = {}) =>
    executeRun({
      ...planRun(usualRun({ durationMs: 20_000, rate: 100, ...options })),
      results,
      command: 'npx splitbrain run',
      startedAt: new Date('2026-01-02T03:04:05Z'),
      stop: { stopped: false },
      onProgress: () => {},
      ...changes,
    });
}
