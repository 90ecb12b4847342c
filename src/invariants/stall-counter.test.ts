import { expect, test } from 'vitest';
import type { RaftEvent } from './events.ts';
import { StallCounter } from './stall-counter.ts';

test('only events during the stall count, and a log grows only with a higher index', () => {
  const counter = new StallCounter({ fromNs: 10, toNs: 20 });
  expect(counter.summarize()).toEqual({});
  const events: readonly [time: number, node: number, RaftEvent][] = [
    [5, 1, { ev: 'role', role: 'leader' }],
    [5, 2, { ev: 'acknowledge', index: 1 }],
    [11, 2, { ev: 'acknowledge', index: 7 }],
    [12, 2, { ev: 'acknowledge', index: 7 }],
    [12, 3, { ev: 'acknowledge', index: 7 }],
    [13, 3, { ev: 'acknowledge', index: 8 }],
    [14, 1, { ev: 'snapshotSent', to: 4 }],
    [15, 4, { ev: 'role', role: 'candidate' }],
    [25, 4, { ev: 'role', role: 'candidate' }],
  ];
  for (const [time, node, event] of events)
    counter.add({ time, node, incarnation: 1, term: 1, ...event });
  expect(counter.summarize().stall).toEqual({
    campaigns: 1,
    elections: 0,
    snapshots: 1,
    followers: 2,
    growingLogs: 1,
  });
});
