import { expect, it } from 'vitest';
import type { AppendReply, SnapshotReply } from '../../../store/raft/messages.ts';
import type { TraceRecord } from '../../../store/server/trace.ts';
import { PromiseCheck } from './promises.ts';

const START: TraceRecord = {
  ev: 'start',
  incarnation: 1,
  term: 4,
  lastIndex: 2,
  lastTerm: 4,
  votedFor: null,
  repairedBytes: 0,
  configuration: { voters: [1, 2], learners: [], outgoing: [] },
};
const durable = (index: number): TraceRecord => ({
  ev: 'durable',
  incarnation: 1,
  term: 4,
  index,
  durableTerm: 4,
});
const acknowledged = (matchIndex: number, term = 4): AppendReply => ({
  type: 'appendReply',
  term,
  success: true,
  matchIndex,
  rejectedIndex: 0,
  conflictTerm: 0,
  conflictIndex: 0,
  readRound: 0,
});

/** What is reported about node 2. The given steps happen one ns after another. */
function reported(...steps: readonly ((promises: PromiseCheck) => void)[]): readonly string[] {
  const messages: string[] = [];
  let nowNs = 0;
  const promises = new PromiseCheck({
    leaseTimeoutMs: null,
    nowNs: () => nowNs,
    monotonicMs: () => nowNs / 1e6,
    report: (_, { message }) => messages.push(message),
  });
  promises.traced(2, START);
  for (const step of steps) {
    nowNs += 1;
    step(promises);
  }
  return messages;
}

it('notices an acknowledgement of entries that are not on disk', () => {
  const early = (promises: PromiseCheck) => promises.sent(2, 1, acknowledged(3));
  const later = (promises: PromiseCheck) => promises.traced(2, durable(3));
  expect(reported(early, later)).toEqual([
    'acknowledged entry 3, but had reported only entry 2 as synced',
  ]);
  expect(reported(later, early, later)).toEqual([]);
});

it('notices the highest of several acknowledgements at one moment', () => {
  const both = (promises: PromiseCheck) => {
    promises.sent(2, 1, acknowledged(4));
    promises.sent(2, 1, acknowledged(3));
  };
  const later = (promises: PromiseCheck) => promises.traced(2, durable(3));
  expect(reported(both, later)).toEqual([
    'acknowledged entry 4, but had reported only entry 2 as synced',
  ]);
});

it('accepts an acknowledgement at the moment of the sync', () => {
  const both = (promises: PromiseCheck) => {
    promises.sent(2, 1, acknowledged(3));
    promises.traced(2, durable(3));
  };
  expect(reported(both, (promises) => promises.traced(2, durable(4)))).toEqual([]);
});

it('ignores a late acknowledgement from an earlier term', () => {
  const late = (promises: PromiseCheck) => promises.sent(2, 1, acknowledged(9, 3));
  expect(reported(late, (promises) => promises.traced(2, durable(3)))).toEqual([]);
});

it('notices an acknowledgement of a snapshot that is not on disk', () => {
  const reply: SnapshotReply = {
    type: 'snapshotReply',
    term: 4,
    index: 2,
    isInstalled: true,
    part: 1,
    readRound: 0,
  };
  // The disk has an entry 2 already, but of another term.
  const install = (promises: PromiseCheck) =>
    promises.traced(2, { ...START, ev: 'install', index: 2, keepsSuffix: false });
  const answer = (promises: PromiseCheck) => promises.sent(2, 1, reply);
  const part = (promises: PromiseCheck) => promises.sent(2, 1, { ...reply, isInstalled: false });
  const sync = (promises: PromiseCheck) => promises.traced(2, durable(2));
  expect(reported(install, answer, sync)).toEqual([
    'acknowledged entry 2, but had reported only entry 1 as synced',
  ]);
  expect(reported(install, part, sync, answer, sync)).toEqual([]);
});
