import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repetitions } from '../../checker/testing/random-cases.ts';
import { SIMULATED_KINDS } from '../nemesis/testing/offer.ts';
import { planRun, type RunOptions } from './plan/plan.ts';
import { executeRun } from './run.ts';
import { readTraced } from './testing/traced.ts';
import { usualRun } from './testing/usual-run.ts';

const FAULTS = ['partition', 'crash', 'transfer', 'membership'] as const;

let results: string;
beforeAll(() => {
  results = mkdtempSync(join(tmpdir(), 'splitbrain-membership-'));
});
afterAll(() => rmSync(results, { recursive: true, force: true }));

function run(options: RunOptions) {
  return executeRun({
    ...planRun(usualRun({ faults: FAULTS, rate: 60, ...options })),
    results,
    command: 'npx splitbrain run',
    startedAt: new Date('2026-01-02T03:04:05Z'),
    stop: { stopped: false },
    onProgress: () => {},
  });
}

/** How many nodes left and joined, from each configuration to the next. */
function moves(voters: readonly (readonly number[])[], all: readonly number[]) {
  const steps = voters.map((now, i) => ({ was: voters[i - 1] ?? all, now }));
  const count = (of: readonly number[], not: readonly number[]) =>
    of.filter((node) => !not.includes(node)).length;
  return {
    left: steps.reduce((sum, { was, now }) => sum + count(was, now), 0),
    joined: steps.reduce((sum, { was, now }) => sum + count(now, was), 0),
  };
}

describe('60 s of partitions, crashes, transfers and membership changes', () => {
  it.each(
    repetitions([
      ['seed 5, 5 nodes', { seed: 5 }],
      ['seed 7, 3 nodes', { seed: 7, nodes: 3 }],
      [
        'seed 8, 7 nodes, reads by lease',
        { seed: 8, nodes: 7, settings: { reads: 'lease', maxClockDriftPpm: 1000 } },
      ],
      ['seed 9, 5 nodes, every kind of fault', { seed: 9, faults: SIMULATED_KINDS }],
    ] as const),
  )(
    'leave the store correct, and the traces show that they happened (%s)',
    async (_what, options) => {
      const { folder, run: file, verdict } = await run(options);
      expect(verdict.sentence).toMatch(/^valid: /);
      const { voters, transfers } = readTraced(folder);
      const { nodes } = file.config;
      const { left, joined } = moves(voters, nodes);
      expect(left).toBeGreaterThan(0);
      expect(joined).toBe(left);
      expect(transfers).toBeGreaterThan(0);
      expect(voters.at(-1)).toEqual(nodes);
      expect(Math.min(...voters.map(({ length }) => length))).toBeGreaterThan(nodes.length / 2);
    },
  );
});
