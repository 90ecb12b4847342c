import { describe, expect, test } from 'vitest';
import { isList } from '../../checker/history/json.ts';
import { findBundledStore } from '../systems/index.ts';
import type { RunOptions } from './plan/plan.ts';
import { readRecords } from './records/run-records.ts';
import { exerciseStore, type Flaw } from './testing/exercise-store.ts';
import { runInFolder } from './testing/run-in-folder.ts';
import { conclude } from './verdict/conclude.ts';

const run = runInFolder();

function start(workload: string, options: Partial<RunOptions>, flaw?: Flaw) {
  const system = exerciseStore(workload.endsWith('counter'), flaw);
  return run({ seed: 1, workload, durationMs: 10_000, system, ...options });
}

describe('nodes that need not be linearizable (seed 1)', () => {
  test.each([
    ['g-set', 'every node returned all acknowledged elements'],
    ['pn-counter', 'every node returned the sum of all acknowledged additions'],
    ['unique-ids', 'all ids are unique'],
  ])('are valid if they keep the guarantee of %s', async (workload, guarantee) => {
    const { folder, verdict } = await start(workload, { faults: ['partition'] });
    expect(verdict.sentence).toMatch(
      new RegExp(
        `^valid: ${guarantee}, after \\d{3,} operations while \\d+ faults? hit the cluster$`,
      ),
    );
    expect(verdict.convergence.detail).toBe('every node answered at the end');
    const isMeasured = workload === 'g-set';
    expect((verdict.propagation?.messagesPerOperation ?? 0) > 0).toBe(isMeasured);
    expect(conclude(await readRecords(folder, findBundledStore))).toEqual(verdict);
  });

  test('break it if one of them lacks an element at the end', async () => {
    const { folder, verdict } = await start('g-set', { faults: [] }, (answer, { f }) => {
      const { value, node } = answer;
      if (f !== 'read' || node !== 2 || !isList(value)) return answer;
      return { ...answer, value: value.filter((element) => element !== 3) };
    });
    expect(verdict.sentence).toMatch(
      /^violation: lost element: at the end, n2 did not return 3, which had been added at 0\.\d+ s$/,
    );
    expect(verdict.reasons).toHaveLength(1);
    // The clients are silent for 10 s before they read for the last time.
    expect(verdict.withoutServiceMs).toBe(0);
    const [{ violatingOperation = 0 } = {}] = verdict.check?.counterexamples ?? [];
    const { history } = await readRecords(folder, findBundledStore);
    const settled = history.findIndex(({ f, value }) => f === 'phase' && value === 'final');
    expect(violatingOperation).toBeGreaterThan(settled);
    expect((history[settled + 1]?.time ?? 0) - (history[settled]?.time ?? 0)).toBe(10e9);
  });

  test('prove nothing if one of them does not answer at the end', async () => {
    const { verdict } = await start('g-set', { faults: [] }, (answer, { f }) =>
      f === 'read' && answer.node === 2
        ? { type: 'fail', value: null, error: 'busy', isRefused: true }
        : answer,
    );
    expect(verdict.sentence).toBe(
      "inconclusive: not every node answered: n2 did not answer 'read' (busy)",
    );
  });

  test('must know the operations of the workload', async () => {
    const { folder, verdict } = await start('echo', { faults: [] }, (answer) => ({
      ...answer,
      type: 'fail',
      error: 'not supported',
    }));
    expect(verdict.sentence).toBe(
      "error: --workload: the nodes do not know 'echo', which 'echo' needs.",
    );
    // The run ends at once.
    const { history } = await readRecords(folder, findBundledStore);
    expect(history.at(-1)?.time).toBeLessThan(1e9);
  });

  test('cannot be checked while the run goes on', async () => {
    const running = async () => await start('g-set', { stopOnViolation: true });
    await expect(running).rejects.toThrow(/^--stop-on-violation: the workload 'g-set' is only/);
  });
});
