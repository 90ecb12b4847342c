import { describe, expect, it } from 'vitest';
import { RULES } from '../store/raft/index.ts';
import { NODE_RULES } from '../store/server/rules.ts';
import { flawedRun } from './testing/flawed-run.ts';

const OPTIONS = { seed: 1, faults: ['partition', 'crash'], durationMs: 20_000 } as const;

describe('a node that stops by itself', () => {
  it('because of a failed assertion makes the run a violation that lists all its faults (seed 1)', async () => {
    const raft = { ...RULES, matchesPrevious: () => true };
    const { sentence, faults, invariants } = await flawedRun(OPTIONS, {
      rules: { raft, node: NODE_RULES },
    });
    expect(sentence).toMatch(/^violation: failed assertion: n\d stopped: an entry leaves a gap/);
    expect(sentence).toMatch(/\(0\.\d+ s into the run\)$/);
    const times = invariants?.findings.map(({ atNs }) => atNs) ?? [];
    expect(times.length).toBeGreaterThan(1);
    expect(times).toEqual(times.toSorted((a, b) => (a ?? 0) - (b ?? 0)));
    expect(faults.length).toBeGreaterThan(3);
  });

  it('because its disk is full makes the run an error, not a violation (seed 1)', async () => {
    const diskFailures = { fullPer10k: 5, syncFailsPer10k: 0 };
    const { sentence } = await flawedRun(OPTIONS, { diskFailures });
    expect(sentence).toMatch(/^error: n\d stopped because its disk was full or failed: ENOSPC/);
  });
});
