import { expect, test } from 'vitest';
import { beginWait, describeWait, noteClientError } from './waits.ts';

test('a long wait shows its limit and its most frequent error, until it ends', () => {
  let nowMs = 1000;
  {
    using wait = beginWait('a write', { nowMs: () => nowMs }, () => nowMs + 20_000);
    expect(describeWait()).toBeUndefined();
    nowMs = 10_000;
    expect(describeWait()).toBe('waiting for a write, 9 of at most 30 s');
    for (const error of ['timeout', 'denied (id 4f-a1)', 'denied (id 77-b2)', 'no leader'])
      noteClientError(error);
    expect(describeWait()).toMatch(/ s; most often: denied \(id 77-b2\)$/);
    wait.note('n1 has no port');
    expect(describeWait()).toMatch(/ s; most often: n1 has no port$/);
  }
  expect(describeWait()).toBeUndefined();
});

test('a wait inside another one takes its place once it is long', () => {
  let nowMs = 0;
  const machine = { nowMs: () => nowMs };
  using _outer = beginWait('all', machine, 60_000);
  nowMs = 10_000;
  using _inner = beginWait('one', machine, 30_000);
  expect(describeWait()).toBe('waiting for all, 10 of at most 60 s');
  nowMs = 20_000;
  expect(describeWait()).toBe('waiting for one, 10 of at most 30 s');
});
