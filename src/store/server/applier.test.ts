import { beforeEach, describe, expect, it } from 'vitest';
import type { Entry } from '../raft/index.ts';
import { ApplyQueue } from './applier.ts';

let slices: number[][];
let waiting: (() => void)[];
let queue: ApplyQueue;

beforeEach(() => {
  slices = [];
  waiting = [];
  const apply = (entries: readonly Entry[]) => slices.push(entries.map(({ index }) => index));
  queue = new ApplyQueue(3, apply, (then) => waiting.push(then));
});

function entries(from: number, to: number, command = 'x'): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, i) => ({ index: from + i, term: 1, command }));
}

/** Ends the pause after a slice. */
function endPause(): void {
  const [then] = waiting.splice(0, 1);
  then?.();
}

describe('committed entries that wait to be applied', () => {
  it('are applied at once if there are few', () => {
    queue.add(entries(1, 3));
    queue.add(entries(4, 4));
    expect(slices).toEqual([[1, 2, 3], [4]]);
    expect(waiting).toEqual([]);
  });

  it('are applied in slices with pauses between them if there are many', () => {
    queue.add(entries(1, 7));
    expect(slices).toEqual([[1, 2, 3]]);
    endPause();
    expect(slices.at(-1)).toEqual([4, 5, 6]);
    endPause();
    expect(slices.at(-1)).toEqual([7]);
    expect(waiting).toEqual([]);
  });

  it('stay in order when more arrive meanwhile', () => {
    queue.add(entries(1, 4));
    queue.add(entries(5, 5));
    queue.add(entries(6, 6));
    expect(waiting).toHaveLength(1);
    while (waiting.length > 0) endPause();
    queue.add(entries(7, 7));
    expect(slices).toEqual([[1, 2, 3], [4], [5], [6], [7]]);
  });

  it('are limited by length too, but one is always applied however long it is', () => {
    queue.add(entries(1, 2, 'x'.repeat(300_000)));
    expect(slices).toEqual([[1]]);
    endPause();
    expect(slices).toEqual([[1], [2]]);
  });

  it('are dropped when a snapshot covers them', () => {
    queue.add(entries(1, 7));
    queue.clear();
    endPause();
    expect(slices).toEqual([[1, 2, 3]]);
    queue.add(entries(20, 21));
    expect(slices.at(-1)).toEqual([20, 21]);
  });

  it('still wait for the pause to end after a snapshot', () => {
    queue.add(entries(1, 7));
    queue.clear();
    queue.add(entries(20, 20));
    expect(slices).toEqual([[1, 2, 3]]);
    endPause();
    expect(slices.at(-1)).toEqual([20]);
    expect(waiting).toEqual([]);
  });
});
