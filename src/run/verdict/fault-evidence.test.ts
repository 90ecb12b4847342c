import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { compareWithHistory } from './fault-evidence.ts';

const TIMES = { startNs: 10, inForceNs: 20, healingNs: 40, endNs: 50 };

/**
 * One operation of the second client, during a fault that cuts that client off from these nodes.
 */
function isDisproved({
  from = 21,
  to = 39,
  cut = [1],
  hasOwnOperations = false,
  earlier = {},
  ...answer
}) {
  const fault = { ...TIMES, cutClients: { c2: cut } } as unknown as FaultRecord;
  const call = { index: 0, process: 7, f: 'write', ...answer, type: 'invoke', time: from };
  const before = { ...call, f: 'write', key: 'other', time: 1, ...earlier };
  const history = [
    before,
    { ...before, type: 'ok' },
    call,
    { ...call, type: 'ok', node: 1, ...answer, time: to },
  ] as HistoryEvent[];
  const clients = { history, reads: ['read', 'dequeue'], concurrency: 3, nodesWithClients: [1, 2] };
  return compareWithHistory([fault], { ...clients, hasOwnOperations }).disproved.length > 0;
}

const READ = { f: 'read', key: 'k', value: 3 };

test.each([
  {},
  { node: undefined, cut: [1, 2] },
  READ,
  { ...READ, earlier: { key: 'k', value: 2 } },
  { ...READ, earlier: { key: 'k', value: 3, process: 6 } },
  { key: 'k', value: 3, earlier: { key: 'k', value: 3 } },
])('an operation across a cut disproves it: %j', (given) => {
  expect(isDisproved(given)).toBe(true);
});

test.each<[string, object]>([
  ['began before the cut was certain', { from: 19 }],
  ['ended after the healing began', { to: 41 }],
  ['went to another node', { node: 2 }],
  ['went through a driver that could reach a node', { node: undefined }],
  ['came from another host', { process: 6 }],
  ['has an unknown outcome', { type: 'info' }],
  ['read what its client had read', { ...READ, earlier: READ }],
  [
    'read what its client had swapped in',
    { ...READ, earlier: { f: 'cas', key: 'k', value: [1, 3] } },
  ],
  ['took a message that may have been fetched ahead', { ...READ, f: 'dequeue' }],
  ['only the user understands', { hasOwnOperations: true }],
])('an operation that %s proves nothing', (_, operation) => {
  expect(isDisproved(operation)).toBe(false);
});
