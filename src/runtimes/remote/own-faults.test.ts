import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RemoteOwnFaults } from './own-faults.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const PLACE = { control: { name: 'n1', host: '127.0.0.1', port: 1 }, exec: [] };
const fail = () => Promise.reject(new Error('refused'));
const hang = () => new Promise(() => {});

/** Injects and heals one fault, and then heals all. */
async function play(steps: Record<string, (result: unknown) => unknown>, isUp = true) {
  const calls: string[] = [];
  const faults = new RemoteOwnFaults(
    {
      timeoutMs: 1000,
      isLasting: () => 'heal' in steps,
      call: async (step, _name, _place, result) => {
        calls.push(step);
        return await steps[step]?.(result);
      },
    },
    () => (isUp ? PLACE : null),
  );
  const playing = (async () => {
    const result = await faults.inject('mine', 1);
    await faults.heal('mine', 1);
    await faults.healAll();
    return result;
  })();
  await vi.runAllTimersAsync();
  return {
    ...(await playing),
    calls,
    unfinished: faults.listUnfinished().map(({ reason }) => reason),
  };
}

test.each([
  [true, true, 'the client saw its effect'],
  ['7 files\n are gone', true, '7 files are gone'],
  [undefined, false, 'the client saw no effect'],
  [{ ok: false }, null, expect.stringContaining('effect must return true, false')],
])('the effect %j is read as %s', async (answer, hadEffect, evidence) => {
  const played = await play({ inject: () => answer, effect: (result) => result });
  expect(played).toMatchObject({
    hadEffect,
    evidence,
    calls: ['inject', 'effect'],
    unfinished: [],
  });
});

test('one that throws has no proven effect, and is healed nevertheless', async () => {
  expect(await play({ inject: fail, heal: () => {} })).toMatchObject({
    hadEffect: null,
    evidence: 'not proven: inject failed: refused',
    calls: ['inject', 'heal'],
    unfinished: [],
  });
});

test('one that is late is healed only after it has returned', async () => {
  const inject = () => new Promise((resolve) => setTimeout(resolve, 2500));
  expect(await play({ inject, heal: () => {} })).toMatchObject({
    calls: ['inject', 'heal'],
    unfinished: [],
  });
});

test.each([
  [{ inject: hang }, 'inject failed: timeout'],
  [{ heal: fail }, 'heal failed: refused'],
  [{ heal: hang }, 'heal failed: timeout'],
])('one that never ends is remembered: %#', async (steps, reason) => {
  expect((await play(steps)).unfinished).toEqual([reason]);
});

test('a heal that fails is tried again at the end', async () => {
  const heal = vi.fn().mockImplementationOnce(fail);
  expect((await play({ heal })).unfinished).toEqual([]);
  expect(heal).toHaveBeenCalledTimes(2);
});

test('a node that is down is not asked', async () => {
  expect(await play({ heal: fail }, false)).toMatchObject({
    hadEffect: false,
    calls: [],
    unfinished: [],
  });
});
