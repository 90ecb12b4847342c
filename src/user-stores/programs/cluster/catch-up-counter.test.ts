import { expect, test } from 'vitest';
import { CatchUpCounter } from './catch-up-counter.ts';

function count(bodies: readonly object[]): readonly (number | undefined)[] {
  const counter = new CatchUpCounter();
  return bodies.map((body) => {
    counter.note(1, body);
    return counter.describe(1).catchUp;
  });
}

test.each<[string, (offset: number) => object]>([
  ['as in the paper', (offset) => ({ type: 'InstallSnapshot', term: 2, offset })],
  ['numbered from 1', (at) => ({ type: 'snap_part', chunk_index: at / 100 + 1 })],
  ['nested', (Offset) => ({ type: 'rpc', args: { Term: 2, LastIncludedIndex: 9, Offset } })],
])('the parts of a snapshot count once each, until it begins again: %s', (_, part) => {
  expect(count([0, 100, 200, 200, 100, 300, 0, 100].map(part))).toEqual([0, 1, 2, 2, 2, 3, 0, 1]);
});

test('each step back counts once in a term', () => {
  const append = ([term, prev_log_index]: readonly number[]) => ({ term, prev_log_index });
  const steps = [
    [2, 9],
    [2, 8],
    [2, 7],
    [2, 9],
    [2, 8],
    [3, 9],
    [3, 8],
  ];
  expect(count(steps.map(append))).toEqual([0, 1, 2, 2, 2, 0, 1]);
});

test.each<[string, (n: number) => object]>([
  ['a count of retries', (attempt) => ({ type: 'InstallSnapshot', offset: 0, attempt })],
  ['a growing term', (term) => ({ type: 'InstallSnapshot', term, offset: term })],
  ['a reply', (offset) => ({ type: 'InstallSnapshotReply', offset })],
  ['the offset of a log of messages', (offset) => ({ type: 'send', offset })],
])('%s does not count', (_, body) => {
  expect(count([1, 2, 3].map(body))).toEqual([0, 0, 0]);
});
