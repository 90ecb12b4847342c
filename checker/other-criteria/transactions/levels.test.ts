import { describe, expect, test } from 'vitest';
import { toOperations } from '../../core/history/operations.ts';
import { checkTransactions, type Json, type RecordedEvent } from '../../index.ts';
import { hasExecution } from './testing/brute-force.ts';
import { parseTransactions } from './testing/history.ts';

const all = (text: string) =>
  checkTransactions(parseTransactions(...text.split(' | ')), { consistency: 'all' });

test.each([
  ['x+1 | x?[]', 'strong-session-serializable', 'strong-snapshot-isolation'],
  ['@a x+1 | @a x?[]', 'serializable', 'causal'],
  [
    'x?[] y+1 | y?[] x+1',
    'strong-session-snapshot-isolation',
    'serializable strong-snapshot-isolation',
  ],
  ['x+1 | y+1 | x?[1] y?[] | x?[] y?[1]', 'causal', 'snapshot-isolation'],
  ['x=1 | x?1 y=1 | y?1 x?null', 'read-atomic', 'snapshot-isolation causal'],
  ['x=1 y=1 | x?1 y?null', 'read-committed', 'read-atomic'],
  ['x=1 fail | x?1', 'read-uncommitted', 'read-committed'],
  ['x+1 x+2 | x+3 | x?[1,3,2]', '', 'read-uncommitted'],
  ['x+1 | x+2 | x?[1] | x?[2]', 'causal', 'read-committed'],
  ['x+1 | x+2 | x?[1,2] | x?[2,1]', 'causal', 'read-uncommitted'],
  ['x+1 | x+2 | @a x?[2] | @a x?[1,2]', 'causal', 'read-committed'],
  ['x+1 | x+2 | @a x?[1,2] | @a x?[2,1]', '', 'read-uncommitted'],
  ['@a x+1 | @a x+2 | x?[2,1]', 'serializable', 'causal'],
  // Elle calls this `incompatible-order`. A database that applies appends at the commit does it.
  ['x+1 x?[1] | x+2 x?[2]', 'causal', 'snapshot-isolation'],
])('%s: the strongest that hold are [%s], the weakest that fail [%s]', (text, valid, violated) => {
  const { strongestValid, weakestViolated } = all(text);
  expect([strongestValid?.join(' '), weakestViolated?.join(' ')]).toEqual([valid, violated]);
});

test.each([
  [
    'x=1 y=1 | x=2 y=2 | x?1 y?2',
    'read-atomic',
    'T2 wrote 2 to x before T0 wrote 1, because T4 read 1 although it had seen T2. (T2 wrote 2 to y, and T4 read it.)',
  ],
  [
    'x+1 x+2 | x+3 | x?[1,3,2]',
    'read-uncommitted',
    'T0 appended 1 to x before T2 appended 3, as a read by T4 shows.',
  ],
  [
    'x+1 y+1 | x+2 y+2 | x?[2,1] | y?[1]',
    'read-uncommitted',
    'T0 appended 1 to y, and T6 read that without the 2 that T2 appended',
  ],
  [
    'y?1 y=2 x=1 | x?1 x=2 y=1',
    'read-uncommitted',
    'write cycle (G0): T0 wrote 1 to x, and T2 read it and wrote 2. T2 wrote 1 to y, and T0 read it and wrote 2.',
  ],
] as const)('%s is not %s, and a sentence says why', (text, consistency, sentence) => {
  const { counterexample } = checkTransactions(parseTransactions(...text.split(' | ')), {
    consistency,
  });
  expect(counterexample?.explanation).toContain(sentence);
});

test.each([
  // Each process applies its own write to x first, and then that of the other.
  ['@a x=1 y=1 | @b x=2 | @a x?2 y?1 | @b x?1', 'valid'],
  // The same, but now no single order makes both reads atomic.
  ['@a x=1 y=1 | @b x=2 z=2 | @a x?2 y?1 | @b x?1 z?2', 'violation'],
])('under causal, the checker and brute force both call %s %s', (text, verdict) => {
  const history = parseTransactions(...text.split(' | '));
  expect(checkTransactions(history, { consistency: 'causal' }).verdict).toBe(verdict);
  const { operations } = toOperations(history);
  expect(hasExecution(operations, 'causal', () => true)).toBe(verdict === 'valid');
});

test('all gives one example of each kind of anomaly', () => {
  const { anomalies } = all(
    'a+1 a?[] | b?[] b+1 | b?[] b+2 | c?[] c+1 | c?[] c+2 | x?[] y+1 | y?[] x+1',
  );
  expect(anomalies?.slice(0, 3).map(({ consistency, name }) => `${consistency}: ${name}`)).toEqual([
    'read-committed: internal inconsistency',
    'snapshot-isolation: lost update (P4)',
    'strong-snapshot-isolation: stale read (G-single-realtime)',
  ]);
  expect(anomalies?.filter(({ name }) => /write skew|lost update/.test(name))).toHaveLength(2);
});

test('a dependency names the steps that cause it', () => {
  expect(all('a+1 x?[] y+1 | y?[] b?[] x+1 x+2').anomaly?.cycle.map(({ steps }) => steps)).toEqual([
    { from: [1], to: [2, 3] },
    { from: [0], to: [2] },
  ]);
});

describe('single reads and writes', () => {
  /** `a write 1` is a write by process a. A last word `info` or `mismatch` is its outcome. */
  const parse = (text: string) =>
    text.split(', ').flatMap((line): RecordedEvent[] => {
      const [process = '', f = '', json = '', outcome] = line.split(' ');
      const value = JSON.parse(json) as Json;
      const ending =
        outcome === 'mismatch' ? { type: 'fail', error: outcome } : { type: outcome ?? 'ok' };
      return [
        { process, type: 'invoke', f, value: f === 'read' ? null : value },
        { process, f, value, ...ending } as RecordedEvent,
      ];
    });
  const check = (text: string) => checkTransactions(parse(text), { consistency: 'all' });

  test.each([
    ['a write 1, a write 2, b read 2', 'strict-serializable'],
    ['a write 1, a write 2, b read 1, b read 2', 'sequential'],
    ['a write 1, b write 2, c read 1, c read 2, d read 2, d read 1', 'causal'],
    ['a write 1, b cas [1,2], c cas [1,3]', 'causal'],
    ['a write 1, b write 2, c read 1, c read 2, c read 1', 'read-committed'],
    ['a write 1, a read null', 'read-committed'],
    // A write that timed out comes after the earlier operations of its process, or never.
    ['a write 1, a write 2 info, b read 1, b read 2', 'strict-serializable'],
    ['a write 1, a write 2 info, b read 2, b read 1', 'read-committed'],
    // A cas that timed out and took effect has seen its old value.
    ['a cas [7,2] info, b read 2', 'read-uncommitted'],
    ['a write 1, a write 2, a write 1, b read 1', 'strict-serializable'],
  ])('%s is %s', (text, level) => {
    expect(check(text).strongestValid).toEqual([level]);
  });

  test('a cas that found another value counts only for linearizability, and the result says so', () => {
    expect(check('a write 1, a cas [1,2] mismatch')).toMatchObject({
      weakestViolated: ['strict-serializable'],
      uncheckedCas: 1,
    });
  });

  test.each([
    ['a write 1, a write 2, a write 1, b read 2', 'valid'],
    ['a write 1, a write 1, b cas [1,2] info, c write 3, c read 2, c read 1', 'valid'],
    ['a write 1, a write 1, a read null', 'T4 found null in the register, but no operation wrote'],
    ['a write 1, a write 1, b read 3', 'unwritten value'],
    ['a write 1, a write 1, a write 2, b read 2, b read 1', 'No order of the 5 operations'],
  ])('%s has a repeated value, and its search for a sequential order says: %s', (text, words) => {
    const result = checkTransactions(parse(text), { consistency: 'sequential' });
    expect(result.counterexample?.explanation ?? result.verdict).toContain(words);
  });

  test('a repeated value is named if the history is not sequential', () => {
    const history = parse('a write 1, a write 1, a write 2, b read 2, b read 1');
    expect(checkTransactions(history, { consistency: 'causal' }).exhausted).toMatch(
      /^the register gets the value 1 more than once/,
    );
  });

  test('another operation is refused by name', () => {
    expect(() => check('a write 1, a enqueue 2')).toThrow('enqueue');
  });
});

test.each(['causal', 'all'] as const)(
  'the process that breaks a stronger level is checked first for %s',
  (consistency) => {
    const others = Array.from({ length: 500 }, (_, at) => `y${at}+1`);
    const history = parseTransactions(...others, '@a x+1', '@a x?[]');
    // The clock is read once for each process, so there is no time to check all of them.
    let looks = 0;
    const result = checkTransactions(history, {
      consistency,
      timeLimitMs: 400,
      nowMs: () => looks++,
    });
    expect(result.verdicts?.causal ?? result.verdict).toBe('violation');
  },
);
