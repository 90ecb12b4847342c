import { expect, test } from 'vitest';
import { accountsFor, omitEchoes, standsFor } from './same-failure.ts';
import { toOwnKind } from './symptom.ts';

const STALE = { kind: 'stale read', group: 'answer' } as const;
const MISSED = { kind: 'missed write', group: 'answer' } as const;
const LOST = { kind: 'lost write', group: 'answer', isLasting: true } as const;
const OUTAGE = { kind: 'outage' } as const;

test('wrong answers of one version are one failure, whatever timing calls them', () => {
  expect(accountsFor(STALE, MISSED, true)).toBe(true);
  expect(accountsFor(STALE, MISSED, false)).toBe(false);
  expect(accountsFor(STALE, STALE, false)).toBe(true);
});

test.each(['value never written', 'failed write took effect', 'write executed twice'] as const)(
  'no lost write accounts for a %s, nor the other way round',
  (kind) => {
    const other = { ...LOST, kind };
    expect([accountsFor(LOST, other, true), accountsFor(other, LOST, true)]).toEqual([
      false,
      false,
    ]);
  },
);

test('an ambiguous symptom counts unless a wrong answer of another family leads its run', () => {
  const twice = { ...STALE, kind: 'write executed twice' } as const;
  const garbage = { ...STALE, kind: 'value never written' } as const;
  expect(omitEchoes([LOST, twice, garbage, OUTAGE])).toEqual([LOST, garbage, OUTAGE]);
  expect(omitEchoes([twice, STALE])).toEqual([twice, STALE]);
});

test('a stale read never stands for data that stay wrong', () => {
  expect(standsFor([STALE], LOST)).toBe(false);
  expect(standsFor([LOST], STALE)).toBe(true);
});

test('other failures are the same only if their symptoms are equal', () => {
  expect(standsFor([STALE, OUTAGE], OUTAGE)).toBe(true);
  expect(standsFor([OUTAGE], STALE)).toBe(false);
  expect(
    standsFor([{ kind: toOwnKind('panic'), detail: 'in a' }], {
      kind: toOwnKind('panic'),
      detail: 'in b',
    }),
  ).toBe(false);
  expect(
    standsFor([{ kind: 'log matching', group: 'rule' }], {
      kind: 'election safety',
      group: 'rule',
    }),
  ).toBe(false);
  expect(standsFor([], OUTAGE)).toBe(false);
});

test('a failure is also known by what older versions called it', () => {
  const stored = { kind: 'lost write', group: 'answer' } as const;
  expect(accountsFor(stored, { ...STALE, formerKind: 'lost write' }, false)).toBe(true);
  expect(accountsFor(stored, STALE, false)).toBe(false);
  expect(accountsFor(STALE, LOST, false)).toBe(false);
});
