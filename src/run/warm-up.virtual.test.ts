import { expect, test } from 'vitest';
import { flawedStore } from '../systems/raft-kv/raft-kv.ts';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { refuse } from '../testing/virtual/server.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { planPhases } from './plan/phases.ts';
import { planRun, type RunOptions } from './plan/plan.ts';
import type { VerdictFile } from './records/results.ts';
import { findFailureMs, planReduced, untilFailure } from './shrink/reductions.ts';
import { simulate } from './simulate/simulate.ts';

/** Its warm-up is planned to take 1 s. */
const SHORT: RunOptions = { seed: 1, durationMs: 10_000, rate: 50, faults: ['pause'] };

/** A store that refuses the workload at some times, which count from its first operation. */
function refusing(reason: string, isRefused: (atMs: number) => boolean): VirtualStore {
  let firstMs: number | undefined;
  const answer: Flaws['answer'] = ({ key, set: { machine } }, proceed) => {
    if (!key.startsWith('k')) return proceed();
    firstMs ??= machine.nowMs();
    return isRefused(machine.nowMs() - firstMs) ? refuse(reason) : proceed();
  };
  return new VirtualStore({
    keys: { electionTimeout: '300ms' },
    offers: ['cas'],
    flaws: { answer },
  });
}

const readyAfter = (delayMs: number) => refusing('loading', (atMs) => atMs < delayMs);

const listSeconds = ({ phases }: VerdictFile) =>
  phases.slice(0, 3).map(({ startNs, endNs }) => Math.round((endNs - startNs) / 1e8) / 10);

test('a warm-up with enough operations takes its planned time', async () => {
  const { verdict } = await readyAfter(0).run({ ...SHORT, faults: [] });
  expect(listSeconds(verdict)).toEqual([1, 7.3, 1.7]);
});

test('the warm-up waits for enough operations, and the other phases keep their length', async () => {
  const { verdict } = await readyAfter(12_000).run({ ...SHORT, faults: [], rate: 100 });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(listSeconds(verdict)).toEqual([12.5, 7.3, 1.7]);
});

test('a warm-up that reaches its limit says what it has seen', async () => {
  const { verdict } = await readyAfter(31_000).run(SHORT);
  expect(verdict.sentence).toBe(
    "inconclusive: only 0 reads and 0 writes succeeded in phase 'warm-up'; a verdict needs 5 of each, " +
      "and the run waited 31 s for them; the most frequent error was 'loading'",
  );
});

test('clients whose pauses are longer than the planned run work in a longer warm-up', async () => {
  const { verdict } = await readyAfter(0).run({ ...SHORT, rate: 1, concurrency: 10 });
  expect(verdict.phases[0]?.enoughNs).toBeLessThan(31e9);
});

test('the healed phase also waits for enough operations', async () => {
  const { verdict } = await readyAfter(0).run({ ...SHORT, faults: [], rate: 4 });
  expect(verdict.sentence).toMatch(/^valid: /);
  const [, , healed] = verdict.phases;
  expect((healed?.enoughNs ?? 0) - (healed?.startNs ?? 0)).toBeGreaterThan(2e9);
  expect((healed?.endNs ?? 0) - (healed?.enoughNs ?? 0)).toBeLessThan(1e9);
});

test.each([
  [
    'sim',
    /^violation: no service: no operation succeeded for 33 s after .* 'broken'; at the end/,
    29,
  ],
  [
    'docker',
    /^violation: no service: no operation succeeded for 33 s after .* 'broken'; at the end/,
    30,
  ],
] as const)(
  'the healed phase gives up on a store that takes no write (%s)',
  async (cluster, sentence, seconds) => {
    const store = refusing('broken', (atMs) => atMs > 7000);
    const { verdict } = await store.run({ ...SHORT, system: { ...(await store.load()), cluster } });
    expect(verdict.sentence).toMatch(sentence);
    expect(Math.round(listSeconds(verdict)[2] ?? 0)).toBe(seconds);
  },
);

test('clients connect before the clock of the run starts', async () => {
  const store = new VirtualStore({
    onCluster: (cluster) => {
      const open = cluster.session.bind(cluster);
      cluster.session = (i, options) => {
        const session = open(i, options);
        let connecting: Promise<void> | undefined;
        const connect = () => (connecting ??= cluster.clock.sleep(6000));
        return { connect, invoke: (operation) => connect().then(() => session.invoke(operation)) };
      };
    },
  });
  const { verdict } = await store.run({ ...SHORT, faults: [] });
  expect(verdict.sentence).toMatch(/^valid: /);
  expect(listSeconds(verdict)[0]).toBe(1);
});

test.each([
  ['only in the shorter run', 6, 60_000],
  ['in both runs', 3, 25_000],
])(
  'a run that is cut keeps the moment of its fault if the warm-up waits %s',
  async (_, rate, durationMs) => {
    const fault = { kind: 'pause', target: { node: 1 } } as const;
    const steps = [{ atMs: 2000, action: { type: 'fault', id: 'f', forMs: 500, fault } }] as const;
    const load = { nodes: 3, workload: 'register', concurrency: 4, rate, keys: 1, settings: {} };
    const whole = { name: 'pause', expect: [], steps, run: { ...load, seed: 1, durationMs } };
    const plan = planRun({ seed: 1, system: flawedStore({}), scenario: whole });
    const verdict = await simulate(plan);
    const atNs = verdict.faults[0]?.startNs;
    const check = { counterexamples: [{ atNs }] };
    const failedMs = findFailureMs({ ...verdict, check } as unknown as VerdictFile) ?? 0;
    expect(failedMs - planPhases(durationMs).warmUpMs).toBeCloseTo(2000, -1);

    const [short = whole] = untilFailure(whole, failedMs, (verdict.phases[0]?.enoughNs ?? 0) / 1e6);
    expect(short.run.durationMs).toBe(10_000);
    const again = await simulate(planReduced(short, plan), undefined, failedMs + 100);
    expect(listSeconds(again)[0]).toBeGreaterThan(3);
    expect([again.ending.how, again.faults[0]?.startNs]).toEqual(['interrupted', atNs]);
  },
);
