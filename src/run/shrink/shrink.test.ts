import { expect, test } from 'vitest';
import type { Step } from '../../nemesis/scenario/scenario.ts';
import { flawedStore } from '../../systems/raft-kv/raft-kv.ts';
import { type PlannedRun, planRun } from '../plan/plan.ts';
import type { VerdictFile } from '../records/results.ts';
import { simulate } from '../simulate/simulate.ts';
import { shrink } from './shrink.ts';

const system = flawedStore({});
const RUN = { seed: 1, system, durationMs: 10_000, nodes: 3, concurrency: 2, rate: 5, keys: 1 };

const listInjected = ({ faults }: VerdictFile) => faults.filter(({ state }) => state === 'done');

test('the simplest run has no more faults than the original, although its rounds are shorter', async () => {
  const fault = { kind: 'pause', target: { node: 1 } } as const;
  const steps: Step[] = [
    { action: { type: 'fault', id: 'f', forMs: 400, fault } },
    { waitMs: 4000 },
  ];
  const plan = planRun({ ...RUN, scenario: { name: 'rounds', everyMs: 1000, steps, expect: [] } });
  // Every run with a fault counts as an outage.
  const run = async (planned: PlannedRun): Promise<VerdictFile> => {
    const verdict = await simulate(planned);
    const findings = [{ kind: 'no service', key: 'no service' }] as const;
    const symptoms = [{ kind: 'outage', what: 'no service' }] as const;
    return verdict.faults.length === 0
      ? verdict
      : { ...verdict, verdict: 'violation', findings, symptoms };
  };
  const verdict = await run(plan);
  const counts: number[] = [];
  const simplest = await shrink({
    plan,
    verdict,
    stop: {
      get stopped() {
        return counts.some((count) => count > 2);
      },
    },
    simulate: async (planned) => {
      const result = await run(planned);
      counts.push(listInjected(result).length);
      return result;
    },
  });
  expect(listInjected(verdict)).toHaveLength(2);
  expect(counts.at(-1)).toBeGreaterThan(2);
  expect(simplest && listInjected(simplest.verdict)).toHaveLength(2);
});

test('if the original run ends at its violation, so do all trials', async () => {
  const plan = planRun({ ...RUN, faults: ['crash'], stopOnViolation: true });
  const endings: unknown[] = [];
  const verdict = { verdict: 'valid', check: null, invariants: null } as VerdictFile;
  const run = async ({ config }: PlannedRun) => {
    endings.push(config.stopOnViolation);
    return verdict;
  };
  await shrink({
    plan,
    verdict: { ...verdict, reasons: [] },
    stop: { stopped: false },
    simulate: run,
  });
  expect(endings).toEqual([true]);
});
