import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { TimedOperation } from '../../core/history/timed-operation.ts';
import { interpret, interpretObjects } from '../testing/interpret.ts';

const WRITE = { process: 0, f: 'write', input: 7, callAt: 10, returnAt: 20 };
const read = (output: unknown, callAt: number, more: object = {}) => {
  return { process: 1, f: 'read', output, callAt, returnAt: callAt + 5, ...more };
};

/** Returns the verdict for a file with these records, or the error message if it is refused. */
function getVerdict(records: readonly object[], model = 'cas-register', fields?: string): string {
  try {
    return check(interpretObjects(records, fields), model).verdict;
  } catch (error) {
    return (error as Error).message;
  }
}

test.each<object>([
  { error: 'timeout' },
  { err: 'context deadline exceeded' },
  { exception: { code: 14, toString: 1 } },
  { Err: 'connection reset' },
  { timedOut: true },
  { status: { code: 2, message: 'deadline exceeded' } },
  { status: { status_code: 'ERROR' } },
  { timeout: true },
  { is_timeout: true, failed: false },
  { isUnknown: true },
  { acked: false },
  { error: 'ErrMaybe' },
  { ok: false },
  { success: false, error: 'connection reset' },
  { status: 'timeout' },
  { status: 'fail' },
  { status: 503 },
  { code: 'DeadlineExceeded' },
  { status: 'DEADLINE_EXCEEDED' },
  { status: 'Unavailable' },
  { error: 404 },
  { result: 'ERROR', message: 'connection reset' },
  { type: 'info' },
  { outcome: 'info', error: 'timeout' },
  ...[null, '', 0, -1, '0001-01-01T00:00:00Z', '9223372036854775807'].map((returnAt) => ({
    returnAt,
  })),
])('after %j, nobody knows whether a write happened', (ending) => {
  const write = { ...WRITE, ...ending };
  expect(getVerdict([write, read(null, 30), read(7, 40)])).toBe('valid');
  expect(getVerdict([write, read(7, 30), read(null, 40)])).toBe('violation');
  // The client that timed out continues with a read.
  expect(getVerdict([write, read(null, 30, { process: 0 }), read(7, 40)])).toBe('valid');
});

test.each<object>([{ type: 'fail' }, { outcome: 'fail', error: 'timeout' }, { error: 'locked' }])(
  'after %j, a write certainly did not happen',
  (ending) => {
    expect(getVerdict([{ ...WRITE, ...ending }, read(null, 30)])).toBe('valid');
    expect(getVerdict([{ ...WRITE, ...ending }, read(7, 30)])).toBe('violation');
  },
);

test.each<object>([
  {},
  { error: null, err: '', ok: true },
  { err: 'OK' },
  { error: false, errorCode: 0, status: 200 },
  { status: 'success', type: 'ok' },
  { status: { code: 'STATUS_CODE_OK', message: '' } },
  { timeout: false, hasError: false, acked: true },
  { timeout: 5000 },
  { result: 'OK' },
  { error: 201 },
])('with %j, a write happened', (ending) => {
  expect(getVerdict([{ ...WRITE, ...ending }, read(7, 30)])).toBe('valid');
  expect(getVerdict([{ ...WRITE, ...ending }, read(null, 30)])).toBe('violation');
});

test('a failure that says something about the object is an answer', () => {
  const cas = (from: number, error: string) => {
    return { ...WRITE, f: 'cas', input: [from, 9], callAt: 30, returnAt: 40, error };
  };
  expect(getVerdict([WRITE, cas(8, 'mismatch'), read(7, 50)])).toBe('valid');
  expect(getVerdict([WRITE, cas(7, 'mismatch')])).toBe('violation');
  expect(getVerdict([WRITE, read(undefined, 30, { error: 'not-found' })])).toBe('violation');
  expect(getVerdict([WRITE, read(undefined, 30, { status: 404 })])).toBe('violation');
  expect(getVerdict([WRITE, read(undefined, 30, { status: 'KeyNotFound' })])).toBe('violation');
  expect(getVerdict([WRITE, read(null, 30, { error: 'timeout' }), read(7, 50)])).toBe('valid');
});

test.each<[object, string]>([
  [{ status: 'green' }, 'expected status to be "ok", "fail", "info" or "mismatch", got green'],
  [
    { code: 'ConnReset' },
    'got ConnReset; if it is an error, pass --fields error=code; if it does not matter, ignore=code',
  ],
  [{ status: 409 }, 'got 409; if it is an error, pass --fields error=status'],
  [{ result: 'ConnReset' }, 'if it is an error, pass --fields error=result'],
  [{ result: 7 }, 'got 7; write what was answered as output'],
  [{ ok: 'partly' }, 'expected ok to be true or false, got partly'],
  [{ outcome: 'green' }, 'expected outcome to be "ok"'],
  [{ outcome: 7 }, 'got 7; say in --fields what it means, as in ok=7 or info=7'],
  [{ status: 'ok', returnAt: null }, 'expected returnAt to be set, because it is ok'],
  [{ ok: true, error: 'timeout' }, 'expected one outcome, got ok and an error, timeout'],
  [{ type: 'fail', status: 'info' }, 'expected one outcome, got fail and status, info'],
])('%j is refused by name', (ending, problem) => {
  expect(getVerdict([{ ...WRITE, ...ending }])).toContain(problem);
});

test('faults are never clients, whatever their events are called', () => {
  const fault = { process: 'nemesis', f: 'kill' };
  const events = ['start', 'error', 'start', 'end'].map((type) => ({ ...fault, type }));
  const write = { process: 0, f: 'write', value: 7 };
  const wrote = ['start', 'end'].map((type) => ({ ...write, type }));
  expect(getVerdict([...events, { ...fault, type: 'info' }, ...wrote])).toBe('valid');
});

test('the client of a lock keeps its name, because it matters who releases it', () => {
  const acquire = { process: 0, f: 'acquire', callAt: 0, returnAt: 10 };
  const release = { process: 0, f: 'release', callAt: 20, returnAt: 30 };
  const doubtful = [{ ...acquire, error: 'timeout' }, release];
  expect(getVerdict(doubtful, 'lock')).toContain('process 0 is used again');
});

test('a list of operations is understood like a file, as far as it has such fields', () => {
  const verdict = (...operations: readonly object[]) => {
    return check(operations as readonly TimedOperation[], 'cas-register').verdict;
  };
  const write = { ...WRITE, error: 'timeout' };
  expect(verdict(write, read(null, 30), read(7, 40))).toBe('valid');
  expect(verdict(WRITE, read(undefined, 30, { error: 'not-found' }))).toBe('violation');
  expect(verdict(WRITE, read(null, 30, { error: 'timeout' }), read(7, 40))).toBe('valid');
  const cas = { ...WRITE, f: 'cas', input: [7, 9], callAt: 30, returnAt: 40, error: 'mismatch' };
  expect(verdict(WRITE, cas)).toBe('violation');
});

test.each<readonly [call: string, end: string]>([
  ['call', 'return'],
  ['begin', 'end'],
  ['start', 'success'],
  ['Started', 'Completed'],
  ['request', 'response'],
  ['INVOKE', 'OK'],
])('events of the types %s and %s are understood', (call, end) => {
  const f = call === 'INVOKE' ? (name: string) => name.toUpperCase() : (name: string) => name;
  const write = { process: 0, f: f('write'), value: 7 };
  const get = { process: 1, f: f('read') };
  const wrote = [
    { ...write, type: call },
    { ...write, type: end },
  ];
  const saw = (value: unknown) => [
    { ...get, type: call },
    { ...get, type: end, value },
  ];
  expect(getVerdict([...wrote, ...saw(7)])).toBe('valid');
  expect(getVerdict([...wrote, ...saw(null)])).toBe('violation');
});

test.each<object>([
  { type: 'timeout' },
  { type: 'error' },
  { type: 'failed', error: 'connection reset' },
  { type: 'unknown' },
  { type: 'end', error: 'timeout' },
  { type: 'return', ok: false },
  { type: 'ok', error: 'timeout' },
])('after an event with %j, nobody knows whether a write happened', (end) => {
  const write = { process: 0, f: 'write', value: 7 };
  const saw = (value: unknown) => [
    { process: 0, f: 'read', type: 'invoke' },
    { process: 0, f: 'read', type: 'ok', value },
  ];
  const begin = [
    { ...write, type: 'invoke' },
    { ...write, ...end },
  ];
  expect(getVerdict([...begin, ...saw(null), ...saw(7)])).toBe('valid');
  expect(getVerdict([...begin, ...saw(7), ...saw(null)])).toBe('violation');
});

test('an operation is a call and a return', () => {
  const about = { process: 0, f: 'write', key: 'x', recorder: 0 };
  expect(interpretObjects([{ ...WRITE, key: 'x' }])).toEqual([
    { ...about, index: 0, type: 'invoke', value: 7, time: 10 },
    { ...about, index: 1, type: 'ok', time: 20 },
  ]);
  const lost = interpretObjects([WRITE, { ...WRITE, key: null, returnAt: null, process: null }]);
  expect(lost.slice(2)).toMatchObject([{ process: 2 }, { process: 2, type: 'info', time: 10 }]);
});

test.each<unknown>([[], 'NA', '-', 'N/A', [null], 'no error', '200 OK'])(
  'the error %j is none',
  (error) => {
    expect(getVerdict([{ ...WRITE, error }, read(null, 30)])).toBe('violation');
  },
);

test.each<object>([
  { status: 412 },
  { error: 412 },
  { error: '412 Precondition Failed' },
  { code: 'PreconditionFailed' },
  { error: 'ConditionalCheckFailedException' },
  { error: 'ConditionNotMet' },
])('after %j, a condition has failed', (ending) => {
  const cas = (from: number) => ({ ...read(undefined, 30, ending), f: 'cas', input: [from, 9] });
  expect(getVerdict([WRITE, cas(8), read(7, 40)])).toBe('valid');
  expect(getVerdict([WRITE, cas(8), read(9, 40)])).toBe('violation');
  expect(getVerdict([WRITE, cas(7)])).toBe('violation');
  expect(getVerdict([{ ...WRITE, ...ending }, read(null, 30)])).toBe('valid');
  expect(getVerdict([{ ...WRITE, ...ending }, read(7, 30)])).toBe('violation');
});

test('--fields gives any word any meaning, also in EDN', () => {
  const cas = { ...read(undefined, 30, { status: 409 }), f: 'cas', input: [7, 9] };
  expect(getVerdict([WRITE, cas], 'cas-register', 'mismatch=409')).toBe('violation');
  expect(getVerdict([WRITE, cas, read(9, 40)], 'cas-register', 'info=409')).toBe('valid');
  const gone = read(undefined, 30, { error: 'gone for good' });
  expect(getVerdict([WRITE, gone], 'register', 'f=f')).toBe('valid');
  expect(getVerdict([WRITE, gone], 'register', 'not-found=gone*')).toBe('violation');
  const busy = { ...WRITE, error: 'busy' };
  expect(getVerdict([busy, read(7, 30)], 'register', 'fail=busy')).toBe('violation');
  const edn = `{:process 0 :type :invoke :f :swap :value [nil 1]}
    {:process 0 :type :fail :f :swap :value [nil 1] :error [:stale "try again"]}`;
  const verdict = (fields: string) => check(interpret(edn, 'edn', fields), 'cas-register').verdict;
  expect([verdict('cas=swap'), verdict('cas=swap,mismatch=:stale')]).toEqual([
    'inconclusive',
    'violation',
  ]);
});
