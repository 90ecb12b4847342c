import { expect, it } from 'vitest';
import type { HistoryEvent } from '../../../checker/index.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { explainCutOffRead } from './story.ts';

const history: HistoryEvent[] = [
  { index: 0, time: 10, process: 0, type: 'invoke', f: 'write', key: 'x', value: 1 },
  { index: 1, time: 20, process: 0, type: 'ok', f: 'write', key: 'x', value: 1, node: 1 },
  { index: 2, time: 30, process: 1, type: 'invoke', f: 'read', key: 'x', value: null },
  { index: 3, time: 40, process: 1, type: 'ok', f: 'read', key: 'x', value: null, node: 3 },
];

function explain(node: number, startNs: number, endNs: number | null): string | null {
  const fault: Partial<FaultRecord> = { withoutMajority: [node], startNs, endNs };
  const answers = history.filter(({ type }) => type === 'ok');
  const context = { faults: [fault as FaultRecord], reads: ['read'], nodeNames: ['a', 'b', 'c'] };
  return explainCutOffRead(history, answers, context);
}

it('a stale read is an old copy if its node was cut off from before the write until the answer', () => {
  expect(explain(3, 5, null)).toMatch(/^c was cut off .* before a took the write .* an old copy/);
  expect([explain(3, 15, null), explain(3, 5, 35), explain(2, 5, null)]).toEqual([
    null,
    null,
    null,
  ]);
});
