import { expect, test } from 'vitest';
import type { Step } from '../../nemesis/scenario/scenario.ts';
import type { VerdictFile } from '../records/results.ts';
import { findFailureMs, lastMoments, untilFailure, type WholeScenario } from './reductions.ts';

function crash(atMs: number, forMs: number): Step {
  const fault = { kind: 'crash', target: 'leader' } as const;
  return { atMs, action: { type: 'fault', id: `f${atMs}`, forMs, fault } };
}

const RATE: Step = { atMs: 0, action: { type: 'clients', rate: 200 } };
const LOAD = { nodes: 3, workload: 'register', concurrency: 2, rate: 5, keys: 1, settings: {} };
/** Its warm-up takes 5 s. */
const SCENARIO: WholeScenario = {
  name: 'drawn',
  expect: [],
  run: { ...LOAD, seed: 1, durationMs: 60_000 },
  steps: [RATE, crash(1000, 500), crash(7000, 2000), crash(9500, 400), crash(20_000, 500)],
};

const listTimes = ({ steps }: WholeScenario) => steps.map(({ atMs }) => atMs);

test('a run is cut after its failure, and each step keeps its moment', () => {
  const [short, long] = untilFailure(SCENARIO, 15_000, 100);
  // The warm-up of 19 s takes 1.9 s.
  expect(short?.run.durationMs).toBe(19_000);
  expect(short && listTimes(short)).toEqual([3100, 4100, 10_100, 12_600]);
  expect(long && listTimes(long)).toEqual([0, 1000, 7000, 9500]);
  expect(short && untilFailure(short, 15_000, 100)).toEqual([]);
});

test.each([
  ['only the shorter run', 3200, [1500, 2500, 8500, 11_000]],
  ['both runs', 7200, [0, 1000, 7000, 9500]],
])(
  'each step also keeps its moment if the warm-up waits for operations in %s',
  (_, enoughMs, times) => {
    const [short] = untilFailure(SCENARIO, 15_000, enoughMs);
    expect(short?.run.durationMs).toBeLessThan(19_000);
    expect(short && listTimes(short)).toEqual(times);
  },
);

test('the last moments keep the rate, and the rest of a fault that was in force', () => {
  const last = lastMoments(SCENARIO, 15_000, 2000);
  expect(last?.run.durationMs).toBe(10_000);
  expect(last?.steps).toMatchObject([
    RATE,
    { atMs: 0, action: { id: 'f7000', forMs: 1000 } },
    { atMs: 1500, action: { id: 'f9500', forMs: 400 } },
  ]);
  expect(lastMoments(SCENARIO, 8000, 2000)).toBeNull();
  expect(lastMoments({ ...SCENARIO, everyMs: 30_000 }, 15_000, 2000)).toBeNull();
});

test.each([
  ['after a fault is the failure', 7e9, 7000],
  ['before any fault needs the wrong answer', 1e9, 9000],
])('a rule of an observed Raft that broke %s', (_, atNs, failedMs) => {
  const verdict = {
    invariants: { rules: {}, findings: [{ atNs }] },
    check: { counterexamples: [{ atNs: 9e9 }] },
    faults: [{ startNs: 6e9 }],
    phases: [{ endNs: 5e9 }],
    ending: { ofNs: 60e9 },
  };
  expect(findFailureMs(verdict as unknown as VerdictFile)).toBe(failedMs);
});

test('a wrong event is the failure, so later faults can go', () => {
  const verdict = {
    check: { counterexamples: [] },
    watches: { wrong: { event: { time: 8e9 } } },
    phases: [{ endNs: 5e9 }],
    ending: { ofNs: 60e9 },
  };
  expect(findFailureMs(verdict as unknown as VerdictFile)).toBe(8000);
});
