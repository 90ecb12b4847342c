import { describe, expect, test } from 'vitest';
import { toBeSerializable } from '../../in-your-tests/vitest/to-be-linearizable.ts';
import { checkTransactions, Recorder } from '../../index.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { parseTransactions } from './testing/history.ts';
import { toyHistory } from './testing/toy-database.ts';

expect.extend({ toBeSerializable });
const all = (text: string) =>
  checkTransactions(parseTransactions(...text.split(' | ')), { consistency: 'all' });

test.each([
  ['x+1 | x?[]', 'strict-serializable', 'stale read (G-single-realtime)'],
  ['x+1 | x+2 | x?[2]', 'strict-serializable', 'lost write (G0-realtime)'],
  ['x+1 | x+2 | x?[2,1]', 'strict-serializable', 'reordered transactions (G0-realtime)'],
  ['x?[] y+1 | y?[] x+1', 'serializable', 'write skew (G2-item)'],
  ['x?null y=1 | y?null x=1', 'serializable', 'write skew (G2-item)'],
  ['x?[] x+1 | x?[] x+2', 'snapshot-isolation', 'lost update (P4)'],
  ['x+1 y+1 | x?[1] y?[]', 'snapshot-isolation', 'read skew (G-single)'],
  ['x+1 | y+1 | x?[1] y?[] | x?[] y?[1]', 'snapshot-isolation', 'long fork (G-nonadjacent)'],
  ['x+1 | x?[] x?[1]', 'snapshot-isolation', 'non-repeatable read'],
  // Nobody reads z, but both have changed it, so one must see the other.
  ['x?[] y+1 z+1 | y?[] x+1 z+2', 'snapshot-isolation', 'read skew (G-single)'],
  ['x+1 y+1 | x+2 y+2 | x?[1,2] y?[2,1]', 'read-committed', 'write cycle (G0)'],
  ['x+1 x+2 | x+3 | x?[1,3,2]', 'read-committed', 'dirty write (G0)'],
  ['x+1 fail | x?[1]', 'read-committed', 'aborted read (G1a)'],
  ['x=1 x=2 | x?1', 'read-committed', 'intermediate read (G1b)'],
  ['x+1 y?[1] | y+1 x?[1]', 'read-committed', 'circular information flow (G1c)'],
  ['x+1 | x?[1,1]', 'read-committed', 'duplicate append'],
  ['x+1 | x+2 | x?[1] | x?[2]', 'read-committed', 'incompatible orders'],
  ['x+1 x?[]', 'read-committed', 'internal inconsistency'],
  ['x=1 | x?3', 'read-committed', 'unwritten value'],
])('the weakest promise that %s breaks is %s: %s', (text, consistency, name) => {
  expect(all(text)).toMatchObject({ verdict: 'violation', consistency, anomaly: { name } });
});

describe('an explanation', () => {
  const explained = (text: string) => all(text).counterexample?.explanation;

  test('has the shortest cycle, not the first', () => {
    expect(explained('a?[] b+1 | b?[] c+1 | c?[] a+1 | x?[] y+1 | y?[] x+2')).toBe(
      'write skew (G2-item): T6 read x without the 2 that T8 appended. T8 read y without the 1 that T6 appended.',
    );
  });

  test('says why a transaction without an answer counts', () => {
    expect(explained('x+1 y+1 info | x?[1] y?[]')).toContain(
      'T0 got no answer, but it committed: T2 read its write.',
    );
  });

  test('distinguishes a number from its string', () => {
    expect(explained('x+1 | x?["1"]')).toBe(
      'unwritten value: T2 read "1" from x, but no transaction wrote that. T0 wrote the number 1, so the client may have changed its type.',
    );
    const events = JSON.stringify(parseTransactions('x+1', '7?[1]')).replaceAll('"x"', '7');
    expect(checkTransactions(JSON.parse(events)).counterexample?.explanation).toContain(
      'T2 read [1] from key "7"',
    );
  });

  test('says if no read shows the order of two writes', () => {
    expect(explained('x=1 | x=2 | x?1')).toBe(
      'stale read (G-single-realtime): T4 read 1 from x; suppose that T2 later replaced it by 2. T2 was answered before T4 began. ' +
        'Any other order of the writes also leads to a cycle, among T0, T2, T4.',
    );
  });
});

test('a valid history has an order, with only the unanswered transactions that somebody saw', () => {
  expect(all('x+1 info | x+2 info | x+3 | x?[3,1]').order).toEqual([4, 0, 6]);
});

test('a repeated value is no false alarm, and hides no violation of other keys', () => {
  expect(all('x+1 fail | x+1 | x?[1]').verdict).toBe('valid');
  expect(all('x+1 | x+1 info | x?[1,1]').verdict).toBe('valid');
  expect(all('x+1 | x+1 info | x?[1,1,1]').verdict).toBe('violation');
  expect(all('x=1 | x=1 | y=1 | y?null').verdict).toBe('violation');
});

test('without answers, or without time for a search, the check is inconclusive', () => {
  expect(all('x+1 info').verdict).toBe('inconclusive');
  const late = checkTransactions(parseTransactions('x=1', 'x=2', 'x?1'), { timeLimitMs: 0 });
  expect(late.exhausted).toMatch(/^the time limit ran out/);
});

test('registers can start with a value', () => {
  expect(
    checkTransactions(parseTransactions('x?0 x=1', 'x?1 y?0'), { initialValue: 0 }).verdict,
  ).toBe('valid');
});

test.each([
  ['x+1 | x=2', 'line 3 (event 2): expected x to get either appends or writes'],
  ['x+1 | x?1', 'expected a read of x to return a list'],
])('%s is refused', (text, message) => {
  expect(() => all(text)).toThrow(message);
});

test.each([false, true])(
  'a database with snapshots has just that (registers: %s)',
  (hasRegisters) => {
    const history = toyHistory(new Chance(1), {
      transactions: 2000,
      clients: 10,
      keys: 10,
      writesPerKey: 16,
      unknownPercent: 2,
      isRegister: () => hasRegisters,
      lag: 5,
      lagging: 'checked',
    });
    const { verdicts } = checkTransactions(history, { consistency: 'all' });
    expect(verdicts).toMatchObject({ serializable: 'violation', 'snapshot-isolation': 'valid' });
  },
);

test('a recorder records transact, and toBeSerializable checks it', () => {
  const recorder = new Recorder();
  const forgetful = recorder.wrap({ transact: (steps: unknown) => steps });
  forgetful.transact([['append', 'x', 1]]);
  forgetful.transact([['r', 'x', null]]);
  forgetful.transact(() => 'another kind of method');
  expect([...recorder]).toHaveLength(4);
  expect(recorder).toBeSerializable();
  expect(() => expect(recorder).toBeSerializable({ consistency: 'strict-serializable' })).toThrow(
    'not strictly serializable: stale read',
  );
});

test('a name in place of the options is refused, and undefined is the default', () => {
  const stale = parseTransactions('x+1', 'x?[]');
  const fix = "write { consistency: 'read-committed' }";
  expect(() => checkTransactions(stale, 'read-committed' as never)).toThrow(fix);
  expect(() => expect(stale).toBeSerializable('read-committed' as never)).toThrow(fix);
  expect(stale).toBeSerializable({ consistency: undefined } as never);
});

test('an ok that contradicts its invoke is refused', () => {
  const events = [...parseTransactions('x+1').slice(0, 1), ...parseTransactions('y+1').slice(1)];
  expect(() => checkTransactions(events)).toThrow('expected the ok to repeat ["append","x",1]');
});

test.each([
  ['x+1', 'x?[]', '["append","x",1]'],
  ['x?[]', 'y?[]', '["r","x",null]'],
  ['x?[]', 'x+1', '["r","x",null]'],
])('the invoke %s with the ok %s is refused', (asked, answer, step) => {
  const events = [...parseTransactions(asked).slice(0, 1), ...parseTransactions(answer).slice(1)];
  expect(() => checkTransactions(events)).toThrow(`expected the ok to repeat ${step}`);
});

test('a read may leave its key and its value open', () => {
  const [invoke, ok] = parseTransactions('x?[] y?[]');
  const value = [
    ['r', null, null],
    ['read', 'y'],
  ];
  expect(checkTransactions([{ ...invoke, value }, ok] as never).verdict).toBe('valid');
});

test('an initial value is refused for lists, unless they are empty', () => {
  const history = parseTransactions('x+1', 'x?[0,1]');
  expect(() => checkTransactions(history, { initialValue: [0] })).toThrow('lists start empty');
  expect(checkTransactions(history, { initialValue: [] }).verdict).toBe('violation');
  expect(checkTransactions(parseTransactions('x+1 y?0 y=1'), { initialValue: 0 }).verdict).toBe(
    'valid',
  );
});

test('keys of events are independent sets, unless they only name a key of their transaction', () => {
  const verdictWith = (...keys: string[]) =>
    checkTransactions(
      parseTransactions('x+1 y+1', 'y?[]').map((event, at) => ({
        ...event,
        key: keys[at >> 1] ?? '',
      })),
    ).verdict;
  expect([verdictWith('a', 'b'), verdictWith('x', 'y')]).toEqual(['valid', 'violation']);
});
