import { expect, test } from 'vitest';
import type { RaftEvent } from '../events.ts';
import { RoleTracker } from './role-tracker.ts';

test('a node has no role after its start or an unclear message, until it shows one', () => {
  const roles: string[] = [];
  const tracker = new RoleTracker((_, { role, term }) => roles.push(`${role} ${term}`));
  const events: readonly (readonly [number, RaftEvent])[] = [
    [0, { ev: 'start' }],
    [1, { ev: 'acknowledge', index: 1 }],
    [2, { ev: 'unread', mayBe: ['election'] }],
    [3, { ev: 'term' }],
    [4, { ev: 'role', role: 'leader' }],
  ];
  for (const [time, [term, event]] of events.entries()) {
    tracker.add({ time, node: 1, incarnation: 1, source: 'messages', term, ...event });
  }
  expect(roles).toEqual(['null 0', 'follower 1', 'null 2', 'leader 4']);
});
