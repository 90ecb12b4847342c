import { expect, test } from 'vitest';
import type { RunRecords } from '../records/records.ts';
import { describeInterruptions } from './assumptions.ts';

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
