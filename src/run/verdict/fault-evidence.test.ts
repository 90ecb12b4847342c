import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { compareWithHistory } from './fault-evidence.ts';

const TIMES = { startNs: 10, inForceNs: 20, healingNs: 40, endNs: 50 };

/** One operation of the second client, during a fault that cuts that client off from these nodes. */
function isDisproved({ from = 21, to = 39, cut = [1], hasOwnOperations = false, ...answer }) {
  const fault = { ...TIMES, cutClients: { c2: cut } } as unknown as FaultRecord;
  const call = { index: 0, process: 7, f: 'write', ...answer, type: 'invoke', time: from };
  const history = [call, { ...call, type: 'ok', node: 1, ...answer, time: to }] as HistoryEvent[];
  const clients = { history, reads: ['read'], concurrency: 3, nodesWithClients: [1, 2] };
  return compareWithHistory([fault], { ...clients, hasOwnOperations }).disproved.length > 0;
}

test.each([{}, { node: undefined, cut: [1, 2] }])(
  'a write across a cut disproves it: %j',
  (one) => {
    expect(isDisproved(one)).toBe(true);
  },
);

test.each<[string, object]>([
  ['began before the cut was certain', { from: 19 }],
  ['ended after the healing began', { to: 41 }],
  ['went to another node', { node: 2 }],
  ['went through a driver that could reach a node', { node: undefined }],
  ['came from another host', { process: 6 }],
  ['has an unknown outcome', { type: 'info' }],
  ['only read, perhaps from a cache', { f: 'read' }],
  ['only the user understands', { hasOwnOperations: true }],
])('an operation that %s proves nothing', (_, operation) => {
  expect(isDisproved(operation)).toBe(false);
});
