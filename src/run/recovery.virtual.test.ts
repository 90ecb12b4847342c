/** What a run waits for, both ways: with a store that fails, and with its correct twin. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { refuse } from '../testing/virtual/server.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { ofType } from './records/records.ts';
import { readRecords } from './records/run-records.ts';

const CHAINS = { seed: 1, faults: ['crash'], durationMs: 120_000, rate: 10 };

/** After the first stop in a cluster, the store refuses these operations for some time. */
function refuseAfterStop(forMs: number, isRefused = (f: string) => f !== 'status'): Flaws {
  const untilMs = new WeakMap<object, number>();
  return {
    onStop: ({ set }) => void untilMs.set(set, untilMs.get(set) ?? set.machine.nowMs() + forMs),
    answer: ({ f, set }, proceed) =>
      isRefused(f) && set.machine.nowMs() < (untilMs.get(set) ?? 0)
        ? refuse('no leader')
        : proceed(),
  };
}

async function readRecoveries(folder: string) {
  return ofType((await readRecords(folder, () => null)).observations, 'recovery');
}

describe('an outage after a chain', () => {
  test.each([[[]], [['state']]] as const)(
    'is measured from the real healing, also in a replay (client with %j)',
    async (offers) => {
      const store = new VirtualStore({ flaws: refuseAfterStop(55_000), offers });
      const first = await store.run(CHAINS);
      const again = await store.run({
        ...CHAINS,
        faults: undefined as never,
        scenario: join(first.folder, 'scenario.json'),
      });
      for (const { verdict, folder } of [first, again]) {
        const [given, last] = (await readRecoveries(folder)).slice(-2);
        expect(given).toMatchObject({ sinceNs: last?.sinceNs, tookNs: null });
        expect(verdict.sentence).toMatch(/^violation: no service: .* for 3\d s after/);
        const { span } = verdict.failure?.kind === 'outage' ? verdict.failure : {};
        expect(Math.abs((span?.fromNs ?? 0) - (given?.sinceNs ?? Infinity))).toBeLessThan(1e9);
      }
    },
  );

  test.each([
    ['ends within a whole wait', refuseAfterStop(25_000), 1, /^valid/],
    [
      'spares reads',
      refuseAfterStop(55_000, (f) => f === 'write' || f === 'cas'),
      1,
      /^inconclusive: unless the store is only slow/,
    ],
    [
      'may have ended with a fast clock',
      refuseAfterStop(55_000),
      5,
      /^inconclusive: at speed 5, which may/,
    ],
  ])('that %s is no violation', async (_, flaws, speed, sentence) => {
    const { verdict } = await new VirtualStore({ flaws }).run({ ...CHAINS, speed });
    expect(verdict.sentence).toMatch(sentence);
  });
});

test.each([
  ['refuses a future date', /^inconclusive: .* its date had run ahead/],
  ['is broken by a crash', /^violation: no service/],
])('a store waits if its clock goes back, and %s', async (flaw, sentence) => {
  const latestMs = new WeakMap<object, number>();
  const answer: Flaws['answer'] = ({ f, set }, proceed) => {
    const dateMs = set.machine.nowMs() + set.clock.aheadMs;
    latestMs.set(set, Math.max(latestMs.get(set) ?? 0, dateMs));
    const isStalled = flaw.includes('date') ? set.clock.aheadMs > 100_000 : set.hasRestarted;
    return f !== 'status' && (isStalled || dateMs < (latestMs.get(set) ?? 0))
      ? refuse('no')
      : proceed();
  };
  const steps = [{ crash: 'n2', for: '1s' }];
  const { verdict } = await new VirtualStore({ flaws: { answer } }).run({
    steps,
    speed: 5,
    durationMs: 40_000,
    rate: 10,
  });
  expect(verdict.sentence).toMatch(sentence);
});

test.each([
  [{ until: '5000 writes' }, /^inconclusive: the scenario did not happen.* of its 5000 writes/],
  [{ until: '5000 writes', at: '1s' }, /^inconclusive: the scenario did not happen/],
  [{ until: '5 writes' }, /^valid/],
])('a partition of 4 s with %j', async (step, sentence) => {
  const { verdict } = await new VirtualStore({}).run({
    steps: [{ partition: 'n2', for: '4s', ...step }],
    rate: 20,
  });
  expect(verdict.sentence).toMatch(sentence);
});

test('a night lists a panic that was excused, and keeps such a run', async () => {
  const panic = [
    'panic: index 9 is out of range',
    '',
    'goroutine 1 [running]:',
    'main.load()',
    '\t/src/main.go:12 +0x1d',
  ];
  let clusters = 0;
  const store = new VirtualStore({
    operationMs: 400,
    keys: {
      allowedExits: ['out of range'],
      claims: [
        {
          name: 'It works',
          faults: ['crash'],
          evidence: { operations: 1, time: '1s', faults: {} },
        },
      ],
    },
    onCluster: () => void clusters++,
    // The first valid run is kept anyway.
    flaws: {
      onStart: ({ replica }) => clusters > 2 && replica.starts === 2 && replica.exit(2, ...panic),
    },
  });
  const { page, folder } = await store.night('4m', '--duration', '30s', '--seed', '1');
  expect(page).toMatchObject({
    verdict: 'valid',
    incidents: [{ sentence: expect.stringContaining('index 9 is out of range') }],
  });
  expect(existsSync(join(folder, `${page.incidents?.[0]?.href}`))).toBe(true);
});

describe('a store that serves nobody after a crash, while a node receives a snapshot', () => {
  const receive = (forMs: number, restartsAfterMs = Infinity): Flaws => {
    const refusing = refuseAfterStop(forMs, (f) => f !== 'status' && f !== 'state');
    return {
      ...refusing,
      answer: async (request, proceed) => {
        const { f, replica } = request;
        const answer = await refusing.answer?.(request, proceed);
        const isReceiving = f === 'status' && replica.starts > 1 && replica.uptimeMs < forMs;
        const catchUp = Math.round(replica.uptimeMs % restartsAfterMs);
        return isReceiving ? { ...Object(answer), catchUp } : answer;
      },
    };
  };

  test.each([
    ['for 100 s', receive(100_000), /^valid/],
    ['for ever', receive(Infinity), /^inconclusive: n\d was still catching up after 30\d s/],
    ['that begins again and again', receive(Infinity, 8000), /^violation: no service/],
  ])('%s', async (_, flaws, sentence) => {
    const store = new VirtualStore({ flaws, offers: ['status', 'state'] });
    const { verdict } = await store.run({
      steps: [{ at: '3s', crash: 'n2', for: '1s' }],
      rate: 10,
    });
    expect(verdict.sentence).toMatch(sentence);
  });

  test('gets further chains when it serves again', async () => {
    const store = new VirtualStore({ flaws: receive(60_000), offers: ['status'] });
    const { verdict, folder } = await store.run(CHAINS);
    expect(verdict.sentence).toMatch(/^valid/);
    const recoveries = await readRecoveries(folder);
    expect(recoveries.slice(0, -2).some(({ tookNs }) => (tookNs ?? 0) > 40e9)).toBe(true);
  });
});
