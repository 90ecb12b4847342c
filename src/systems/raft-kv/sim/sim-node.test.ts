import { describe, expect, it } from 'vitest';
import { Random } from '../../../base/random.ts';
import { PostponedEvents } from './sim-node.ts';

/** The order in which a process sees events that arrived as a1, b1, a2. */
function orderFor(seed: number): string {
  const seen: string[] = [];
  const events = new PostponedEvents();
  for (const name of ['a1', 'b1', 'a2']) events.add(name.charAt(0), () => seen.push(name));
  for (const event of events.takeAll(new Random(seed)).flat()) event();
  expect(events.takeAll(new Random(seed))).toEqual([]);
  return seen.join(' ');
}

describe('events that a paused process has missed', () => {
  it('come one connection after the other, in any order, each in its own order', () => {
    const orders = new Set(Array.from({ length: 20 }, (_, seed) => orderFor(seed)));
    expect([...orders].sort()).toEqual(['a1 a2 b1', 'b1 a1 a2']);
  });
});
