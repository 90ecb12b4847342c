import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../../checker/index.ts';
import type { StallActivity } from '../../../contract/trace-check.ts';
import type { RunObservation } from '../../records/records.ts';
import type { RunFile } from '../../records/results.ts';
import { nameOutage } from './outage-symptom.ts';

/** For a minute, node 1 answers each write with `error`. The others refuse twice as many. */
function describe(
  error: string,
  observations: readonly RunObservation[] | null,
  activity?: Partial<StallActivity>,
): string | undefined {
  const history = Array.from({ length: 60 }, (_, index): HistoryEvent => {
    const node = 1 + (index % 3);
    const answer = { node, error: node === 1 ? error : 'not the leader' };
    return { index, time: index * 1e9, process: 0, type: 'fail', f: 'write', ...answer };
  });
  const system = { evidence: observations === null ? [] : ['leader'] };
  const run = { config: { nodes: [1, 2, 3], system } } as unknown as RunFile;
  const idle = { campaigns: 0, elections: 0, snapshots: 0, followers: 0, growingLogs: 0 };
  return nameOutage(
    { run, history, observations: observations ?? [] },
    { reads: ['read'], healedNs: Infinity, activity: activity && { ...idle, ...activity } },
  ).detail;
}

function lead(node: number | null, second = 0): RunObservation {
  return { type: 'leader', atNs: second * 1e9, node, term: null };
}

test('the leader’s own error counts, without its numbers', () => {
  expect(describe('transfer to n2 in progress', [lead(1)])).toBe(
    "while the leader answers 'transfer to … in progress'",
  );
  expect(describe('timeout', [lead(1)])).toBe('while the leader commits nothing');
  expect(describe('timeout', null)).toBe("with the error 'not the leader'");
});

test('only the leaders during the stall count', () => {
  const early = [lead(1), lead(2, 1), lead(1, 2), lead(2, 3)];
  const late = [lead(1), lead(2, 40), lead(1, 41), lead(2, 42)];
  expect(describe('timeout', [...early, lead(null, 4), lead(1, 58)])).toBe('without a leader');
  expect(describe('timeout', late)).toBe('while leaders keep changing');
});

test('a leader outside of the majority is none', () => {
  const stuck = { type: 'majority', nodes: [2, 3], hasServed: false, lastedNs: 60e9 } as const;
  expect(describe('timeout', [lead(1), stuck], { campaigns: 9 })).toBe('while elections fail');
});

test.each([
  [{ snapshots: 9 }, 'while snapshots repeat'],
  [{ followers: 1, growingLogs: 1 }, 'although a majority gets new entries'],
  [{ followers: 1 }, 'while a follower gets no new entries'],
  [{}, 'while the leader commits nothing'],
])('the events of a Raft say why its leader is stuck: %j', (activity, expected) => {
  expect(describe('timeout', [lead(1)], activity)).toBe(expected);
});
