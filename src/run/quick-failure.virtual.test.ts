/** A run that has certainly failed ends soon. A store that is only slow keeps its time. */
import { describe, expect, test } from 'vitest';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { describeExits } from './findings/life-wording.ts';
import type { VerdictFile } from './records/results.ts';

function measureFinalS({ phases }: VerdictFile): number {
  const { startNs = 0, endNs = 0 } = phases.find(({ name }) => name === 'final') ?? {};
  return (endNs - startNs) / 1e9;
}

describe('a node whose state stays behind', () => {
  /** It never applies anything again after its crash, or only after this time. */
  const lag = (forMs: number): Flaws => {
    let frozen = { applied: 0, data: new Map() };
    return {
      onStop: ({ replica }) => {
        frozen = { applied: replica.applied ?? 0, data: new Map(replica.data) };
      },
      answer: ({ f, key, replica }, proceed) => {
        if (replica.starts === 1 || replica.uptimeMs > forMs) return proceed();
        if (f === 'state') return { applied: frozen.applied, hash: 'old' };
        return f === 'read' ? (frozen.data.get(key) ?? null) : proceed();
      },
    };
  };
  const steps = [{ at: '2s', crash: 'n2', for: '1s' }];

  test('gets one wait if it has given a wrong answer, and its loss is still seen to last', async () => {
    const { verdict } = await new VirtualStore({ flaws: lag(Infinity), offers: ['state'] }).run({
      steps,
    });
    expect(verdict.symptoms?.[0]).toMatchObject({ kind: 'lost write', isLasting: true });
    expect(measureFinalS(verdict)).toBeGreaterThan(30);
    expect(measureFinalS(verdict)).toBeLessThan(35);
  });

  test('has only given stale reads if it catches up within that wait', async () => {
    const { verdict } = await new VirtualStore({ flaws: lag(35_000), offers: ['state'] }).run({
      steps,
    });
    expect(verdict.verdict).toBe('violation');
    expect(verdict.symptoms?.filter(({ isLasting }) => isLasting)).toEqual([]);
  });

  test('gets both waits if its store allows stale reads', async () => {
    const store = new VirtualStore({ flaws: lag(65_000), offers: ['state'] });
    const { verdict } = await store.run({ steps, workload: 'no-lost-writes' });
    expect(verdict.sentence).toMatch(/^valid/);
    expect(measureFinalS(verdict)).toBeGreaterThan(45);
  });
});

describe('nodes that exit in each start after all have crashed', () => {
  const PANIC = [
    'panic: log is damaged',
    '',
    'goroutine 1 [running]:',
    'main.load()',
    '\t/src/main.go:12 +0x1d',
  ];
  const failFor = (forMs: number): Flaws => {
    let untilMs = Infinity;
    return {
      onStop: ({ set }) => {
        untilMs = Math.min(untilMs, set.machine.nowMs() + Math.min(forMs, 1e9));
      },
      onStart: async ({ replica, set }) => {
        if (replica.starts === 1 || set.machine.nowMs() >= untilMs) return;
        await set.machine.sleep(1000);
        replica.exit(2, ...PANIC);
      },
    };
  };
  const options = {
    steps: [
      { at: '2s', crash: 'all', for: '1s' },
      ...[20, 40, 60, 80, 100].map((s) => ({ at: `${s}s`, partition: 'n1', for: '5s' })),
    ],
    durationMs: 180_000,
    rate: 10,
  };

  test('get no further fault, and end the run after a minute', async () => {
    const { verdict } = await new VirtualStore({ flaws: failFor(Infinity) }).run(options);
    const [crash, ...others] = verdict.faults.filter(({ startNs }) => startNs !== null);
    const lastedS = (verdict.ending.atNs - (crash?.startNs ?? 0)) / 1e9;
    expect(verdict.sentence).toMatch(/^violation: failed restart: .*log is damaged/s);
    expect(others).toEqual([]);
    expect(lastedS).toBeGreaterThan(60);
    expect(lastedS).toBeLessThan(70);
    expect(describeExits(verdict)).toEqual([]);
  });

  test('do the same between chains', async () => {
    const store = new VirtualStore({ flaws: failFor(Infinity) });
    const { verdict } = await store.run({
      faults: ['crash'],
      durationMs: 300_000,
      rate: 10,
      seed: 1,
    });
    const exitNs = verdict.lives?.find(({ event }) => event === 'exit')?.atNs ?? 0;
    expect(verdict.verdict).toBe('violation');
    expect((verdict.ending.atNs - exitNs) / 1e9).toBeLessThan(70);
  });

  test('get the other faults if they start within that minute', async () => {
    const { verdict } = await new VirtualStore({ flaws: failFor(50_000) }).run(options);
    expect(verdict.sentence).toMatch(/^valid/);
    expect(verdict.effects.partition?.effective).toBeGreaterThan(2);
    expect(describeExits(verdict)[0]).toContain('expected: it could not reach a peer');
  });
});
