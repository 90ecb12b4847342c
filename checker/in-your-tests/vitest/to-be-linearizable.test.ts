import { describe, expect, it } from 'vitest';
import type { HistoryEvent, Json } from '../../core/history/event.ts';
import { syntheticHistory, withFewValues } from '../../testing/histories/synthetic.ts';
import { runningTask, timeLeftMs } from './matcher.ts';
import { toBeLinearizable } from './to-be-linearizable.ts';

expect.extend({ toBeLinearizable });

/** A write of 1, then a read that saw `seen`. */
function writeThenRead(seen: Json): HistoryEvent[] {
  return [
    { index: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
    { index: 1, process: 0, type: 'ok', f: 'write', value: 1 },
    { index: 2, process: 1, type: 'invoke', f: 'read', value: null },
    { index: 3, process: 1, type: 'ok', f: 'read', value: seen },
  ];
}

describe('expect(history).toBeLinearizable(model)', () => {
  it('passes for a history that has a linearization, and its negation for one that has none', () => {
    expect(writeThenRead(1)).toBeLinearizable('register');
    expect(writeThenRead(null)).not.toBeLinearizable('register');
  });

  it('fails with the explanation, and its negation with the size of what was found', () => {
    expect(() => expect(writeThenRead(null)).toBeLinearizable('register')).toThrow(
      /process 1 read/,
    );
    expect(() => expect(writeThenRead(1)).not.toBeLinearizable('register')).toThrow(/2 operations/);
  });

  it('takes a cas-register if no model is given, and the options of a check', () => {
    expect(writeThenRead(1)).toBeLinearizable();
    const noTime = () => expect(writeThenRead(1)).toBeLinearizable('register', { timeLimitMs: 0 });
    expect(noTime).toThrow('the time limit of 0 ms was reached');
  });

  it('ends before the timeout of the test, and says what to do', () => {
    const plan = { operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 7 };
    const endless = withFewValues(syntheticHistory(plan), 30);
    const context = { task: { timeout: 100 } };
    const { pass, message } = toBeLinearizable.call(context, endless, 'cas-register', {
      engines: [],
    });
    expect(pass).toBe(false);
    expect(message()).toMatch(
      /inconclusive: the time limit of 90 ms was reached.* Give the test a longer timeout/,
    );
  });
});

describe('the time left for a check', () => {
  it('is known although vitest before 4.0.12 does not tell matchers about the test', {
    timeout: 54_321,
  }, () => {
    expect(runningTask()?.timeout).toBe(54_321);
  });

  const startTime = 1_000_000;

  it('is what the test has not used yet, less a reserve', () => {
    const task = { timeout: 5_000, result: { startTime } };
    expect(timeLeftMs(task, startTime + 1_500)).toBe(3_000);
  });

  it('is a share of the timeout after long hooks or earlier attempts', () => {
    const task = { timeout: 4_000, result: { startTime } };
    expect(timeLeftMs(task, startTime + 60_000)).toBe(1_000);
  });

  it('is not limited by a test without a timeout, or outside of vitest', () => {
    expect(timeLeftMs({ timeout: 0, result: { startTime } })).toBeUndefined();
    expect(timeLeftMs(undefined)).toBeUndefined();
  });
});
