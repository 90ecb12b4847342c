import { expect, test } from 'vitest';
import type { RunRecords } from '../records/records.ts';
import { describeInterruptions, describeLoadAtExit } from './assumptions.ts';

test.each([
  ['crash points', 'fsync: Interrupted system call', 1],
  ['crash points', 'fsync: Input/output error', 0],
  ['start', 'fsync: Interrupted system call', 0],
])("with a record of %s, the line '%s' adds %d assumptions", (type, line, count) => {
  const records = {
    run: { config: { nodes: [1] } },
    history: [],
    observations: [{ type }],
    readLog: () => [line],
  };
  expect(describeInterruptions(records as unknown as RunRecords)).toHaveLength(count);
});

test.each([
  [1, 9, 1],
  [1, 0.5, 0],
  [139, 9, 0],
])('an exit with code %d at a load of %d adds %d assumptions', (code, loadPerCore, count) => {
  const observations = [{ type: 'unexpected exit', end: { code }, loadPerCore }];
  expect(describeLoadAtExit({ observations } as unknown as RunRecords)).toHaveLength(count);
});
