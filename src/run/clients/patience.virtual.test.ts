import { expect, test } from 'vitest';
import { pairEvents } from '../../../workloads/pair-events.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { refuse } from '../../testing/virtual/server.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { readRecords } from '../records/run-records.ts';

/**
 * A write that a node gets while it has no leader is done after the election, and answered 8 s
 * after its arrival.
 */
function answerLate(isWrong: boolean): Flaws {
  return {
    answer: async ({ f, replica, set }, proceed) => {
      if (f !== 'write' || set.findLeader(replica) !== null) return await proceed();
      const due = set.machine.sleep(8000);
      await set.machine.until(() => set.findLeader(replica) !== null);
      const answer = await proceed();
      await due;
      return isWrong ? refuse('duplicate') : answer;
    },
  };
}

const RANDOM = { faults: ['partition'], durationMs: 60_000, keys: 10 };

test.each([1, 5])('a wrong answer after 8 s is heard at speed %i', async (speed) => {
  const run = (isWrong: boolean) =>
    new VirtualStore({ flaws: answerLate(isWrong), offers: ['leads'] }).run({ ...RANDOM, speed });
  expect((await run(true)).verdict.symptom?.kind).toBe('failed write took effect');
  expect((await run(false)).verdict.sentence).toMatch(/^valid/);
});

/** How long each operation has waited that got no answer, in whole seconds. */
async function listWaits(step: object, options: object = {}) {
  const store = new VirtualStore({ keys: { timeouts: { operation: '2s' } } });
  const { folder } = await store.run({
    steps: [step, { pause: 'all', for: '20s' }],
    durationMs: 60_000,
    ...options,
  });
  const { history } = await readRecords(folder, () => null);
  return pairEvents(history).flatMap(({ call, answer }) => {
    const seconds = Math.round(((answer?.time ?? 0) - (call.time ?? 0)) / 1e9);
    return seconds > 0 ? { f: call.f, seconds } : [];
  });
}

test("a third of the clients outwait a long fault, and the others keep to the user's timeout", async () => {
  const waits = await listWaits({ wait: '1s' });
  const long = waits.filter(({ seconds }) => seconds > 2);
  expect(long.map(({ f }) => f)).toEqual(['write', 'write']);
  expect(Math.max(...long.map(({ seconds }) => seconds))).toBe(20);
  expect(waits.filter(({ seconds }) => seconds === 2).length).toBeGreaterThan(20);
});

test.each([
  ['the scenario forbids it', { clients: { patient: 0 } }],
  ['it is the only writer', { clients: { writers: 17, readers: 83 } }],
])('no client waits if %s', async (_, step) => {
  const waits = await listWaits(step);
  expect(Math.max(...waits.map(({ seconds }) => seconds))).toBe(2);
});
