import { describe, expect, test } from 'vitest';
import type { Json } from '../../checker/core/history/event.ts';
import { isList } from '../../checker/core/history/json.ts';
import { findBundledStore } from '../systems/index.ts';
import { type AtReplica, type Request, refuse, serve } from '../testing/virtual/server.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import type { RunOptions } from './plan/plan.ts';
import { readRecords } from './records/run-records.ts';
import { conclude } from './verdict/conclude.ts';

type Flaw = (answer: Json, request: Request & AtReplica) => Json;

/** Runs an exercise of Maelstrom. Followers show an element only 5 s after it was added. */
async function start(workload: string, options: Partial<RunOptions>, flaw: Flaw = (same) => same) {
  const isCounter = workload.endsWith('counter');
  let ids = 0;
  const solve = async (request: Request & AtReplica) => {
    const { f, value } = request;
    if (f === 'read') return (await serve(request)) ?? (isCounter ? 0 : []);
    await serve({ ...request, f: isCounter ? 'add' : 'enqueue' });
    return f === 'generate' ? ++ids : value;
  };
  const store = new VirtualStore({
    keys: { electionTimeout: '300ms' },
    offers: ['perform'],
    lagMs: 5000,
    flaws: {
      answer: async (request, proceed) =>
        request.f === 'write' ? await proceed() : flaw(await solve(request), request),
    },
  });
  const system = { ...(await store.load()), workloads: [workload] };
  return await store.run({
    workload,
    durationMs: 10_000,
    settings: { reads: 'local' },
    system,
    ...options,
  });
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
    const { folder, verdict } = await start('g-set', { faults: [] }, (value, { replica }) =>
      replica.node === 2 && isList(value) ? value.filter((element) => element !== 3) : value,
    );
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
    const { verdict } = await start('g-set', { faults: [] }, (value, { f, replica }) =>
      f === 'read' && replica.node === 2 ? refuse('busy') : value,
    );
    expect(verdict.sentence).toBe(
      "inconclusive: not every node answered: n2 did not answer 'read' (busy)",
    );
  });

  test('must know the operations of the workload', async () => {
    const { folder, verdict } = await start('echo', { faults: [] }, () => refuse('not supported'));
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
