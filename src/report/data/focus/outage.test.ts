import { expect, test } from 'vitest';
import type { VerdictFile } from '../../../run/records/results.ts';
import { validRun } from '../../testing/runs.ts';
import type { ReportedOperation } from '../operations.ts';
import { focusOnOutage } from './outage.ts';

const S = 1e9;
const { verdict: valid } = validRun({ operations: 0 });

/** One write a second, to three nodes in turn. The one at 10 s is a mismatch. 11 to 29 s fail. */
const WRITES = Array.from({ length: 60 }, (_, second) => ({
  index: second,
  f: second === 10 ? 'cas' : 'write',
  node: 1 + (second % 3),
  startNs: second * S,
  endNs: (second + 0.5) * S,
  outcome: second >= 10 && second < 30 ? 'fail' : 'ok',
  error: second === 10 ? 'mismatch' : null,
})) as ReportedOperation[];

/** Its nodes are restarted at 11 s, and answer again at `until`. */
function crash(nodes: readonly number[], until: number | null): Partial<VerdictFile> {
  const times = { startNs: 10.6 * S, healingNs: 11 * S, endNs: until && until * S };
  return { faults: [{ ...valid.faults[2], nodes, ...times }] as VerdictFile['faults'] };
}

/** The seconds in which the steps began. */
function listSteps(changes: Partial<VerdictFile>, writes = WRITES) {
  const verdict: VerdictFile = {
    ...valid,
    faults: [],
    failure: { kind: 'outage', of: 'writes', statement: {} },
    sites: [{ nodes: [], sinceNs: 10.5 * S, atNs: 16 * S }],
    ...changes,
  };
  const { steps } = focusOnOutage(writes, [], [], verdict).focus;
  return steps.map((step) => 'operation' in step && step.operation);
}

test('an outage begins with a write that succeeded, and marks one within it', () => {
  expect(listSteps({})).toEqual([9, 15]);
});

test('the marked request went to a node that had started', () => {
  expect(listSteps(crash([1], 20))).toEqual([9, 16]);
  expect(listSteps(crash([1, 2], null))).toEqual([9, 17]);
  expect(listSteps(crash([1, 2, 3], 20))).toEqual([9, 23]);
  expect(listSteps(crash([1, 2, 3], 28))).toEqual([9, 29]);
  expect(listSteps({ restarts: [{ node: 1, startNs: 13 * S, endNs: 14 * S }] })).toEqual([9, 16]);
  expect(listSteps({ lives: [{ node: 1, name: 'n1', event: 'exit', atNs: S }] })).toEqual([9, 16]);
});

test('no request is marked if every node was still starting', () => {
  expect(listSteps(crash([1, 2, 3], null))).toEqual([]);
});

test('a request through a driver is marked only once all nodes have started', () => {
  const writes = WRITES.map((write) => ({ ...write, node: null }));
  expect(listSteps(crash([1], 20), writes)).toEqual([9, 23]);
});
