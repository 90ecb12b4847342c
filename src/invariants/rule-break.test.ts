import { expect, test } from 'vitest';
import type { HeardReply, TraceLine } from './events.ts';
import type { BrokenInvariant, InvariantName } from './finding.ts';
import { findRuleBreak } from './rule-break.ts';

const BASE = { time: 0, node: 1, incarnation: 1, term: 5, source: 'messages' } as const;
const CAMPAIGN: TraceLine = { ...BASE, ev: 'role', role: 'candidate' };

function broken(invariant: InvariantName, ...events: TraceLine[]): BrokenInvariant {
  return { invariant, message: '', events };
}

function across(invariant: InvariantName, incarnation: number): BrokenInvariant {
  return broken(invariant, { ...BASE, ev: 'term' }, { ...BASE, ev: 'term', incarnation });
}

function find(findings: readonly BrokenInvariant[], lines: readonly TraceLine[] = [CAMPAIGN]) {
  return findRuleBreak(findings, { nodes: [1, 2, 3, 4, 5] }, lines).ruleBreak;
}

function yes(from: number, term: number, more = {}): HeardReply {
  return { from, term, inTerm: term, isYes: true, ...more };
}

test('the first broken rule counts, and a stop is no rule', () => {
  const stop = broken('failed assertion');
  expect(find([stop])).toBeUndefined();
  expect(find([stop, across('terms never decrease', 1), across('one vote per term', 2)])).toEqual({
    rule: 'terms never decrease',
  });
});

test('a consequence counts only if its cause was not seen', () => {
  const consequence = broken('leader completeness');
  expect(find([consequence])?.rule).toBe('leader completeness');
  expect(find([consequence, broken('log matching')])?.rule).toBe('log matching');
});

test('nodes that forget their state have one symptom, whichever loss shows first', () => {
  const lost = across('acknowledged entries stay', 2);
  for (const first of [lost, across('one vote per term', 2), broken('leader completeness')]) {
    expect(find([first, lost])).toEqual({ rule: 'acknowledged entries stay', way: 'restart' });
  }
});

test.each([
  [[yes(2, 5), yes(2, 5)], 'repeated vote'],
  [[yes(2, 5), yes(3, 4)], 'old votes'],
  [[yes(2, 5)], undefined],
])('the replies that a leader had say how it got its majority: %#', (heard, way) => {
  const finding = broken('election safety', { ...BASE, ev: 'role', role: 'leader', heard });
  expect(find([finding])?.way).toBe(way);
  expect(find([finding], [])?.way).toBe('no campaign');
});

test.each([
  [[yes(2, 5, { lastIndex: 9 }), yes(3, 4, { lastIndex: 9 })], 'old acknowledgements'],
  [[yes(2, 5, { lastIndex: 4, matchIndex: 9 })], 'excess acknowledgement'],
  [[yes(2, 5, { lastIndex: 8, matchIndex: 9 })], undefined],
])('and how it counted the copies of an entry: %#', (heard, way) => {
  const finding = broken('committed on a majority', { ...BASE, ev: 'commit', index: 9, heard });
  expect(find([finding])?.way).toBe(way);
});
