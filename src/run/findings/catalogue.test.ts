import { expect, test } from 'vitest';
import {
  CATALOGUE,
  type FailureKind,
  findKind,
  getKey,
  getName,
  getRuleKey,
  nameRule,
} from './catalogue.ts';

const KINDS = Object.keys(CATALOGUE) as FailureKind[];

test('each name leads back to its kind', () => {
  expect(KINDS.map((kind) => findKind(getName(kind)))).toEqual(KINDS);
});

test("neither Elle's label nor a store's own rule needs an entry", () => {
  expect(findKind('write skew (G2-item)')).toBe('write skew');
  expect(findKind(nameRule('house rule (7)'))).toBe('broken rule');
  expect(getRuleKey('house rule')).toBe('house rule');
  expect(findKind('violation')).toBeUndefined();
});

test('the keys that nights have stored stay as they are', () => {
  expect(KINDS.map(getKey).sort().join(', ')).toMatchInlineSnapshot(
    `"aborted read, acknowledged entries stay, answers out of order, anti-dependency cycle, broken rule, causality violation, circular information flow, commands applied once, committed entries never change, committed on a majority, configuration follows the log, contradicted event, corrupted log, deleted value came back, dirty write, disjoint leases, disk follows memory, diverged state, duplicate append, duplicate element, duplicate message, duplicate value, durable acknowledgements, durable entries survive, election restriction, election safety, failed assertion, failed restart, failed watch, failed write took effect, fractured read, impossible answer, impossible read, incompatible orders, inconsistent offsets, intermediate read, internal error, internal inconsistency, leader append-only, leader commits own term, leader completeness, log finding, log matching, long fork, lost element, lost message, lost update, lost value, lost write, lost write, lost write, lost write, made-up element, made-up event, made-up message, made-up value, misplaced event, missed write, missing balance, missing event, monotonic progress, negative balance, new incarnations, no vote during leases, non-repeatable read, nonmonotonic poll, nonmonotonic send, not linearizable, one membership change, one vote per term, outage, overlapping majorities, precommitted read, read cycle, read skew, reordered transactions, repeated event, repeated id, silent watch, skipped message, snapshot label equals state, stale read, state machine safety, terms never decrease, uncaught exception, uncommitted offset, unexpected exit, unwritten value, value never written, write cycle, write executed twice, write skew, wrong answer, wrong echo, wrong sum, wrong total"`,
  );
});
