import { expect, test } from 'vitest';
import { check } from './check.ts';
import type { HistoryEvent } from './core/history/event.ts';
import type { Model } from './core/models/model.ts';
import { casRegister } from './core/models/register/registers.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { syntheticHistory, withFewValues } from './testing/histories/synthetic.ts';
import { stream } from './testing/trials/stream-trial.ts';

/** The verdict, which must be the same with engines, without them, and for a stream. */
function verdictOf(history: readonly HistoryEvent[], model: string | Model = 'cas-register') {
  const verdicts = [
    check(history, model).verdict,
    check(history, model, { engines: [] }).verdict,
    stream(history, model).verdict,
  ];
  expect(new Set(verdicts).size).toBe(1);
  return verdicts[0];
}

// Each test is about a mistake that a checker or a harness could make, and has a history whose
// verdict would change with the mistake.

test('a timeout must not count as a fail', () => {
  const history = historyOf('0 1 2 write 1 info \n 1 3 4 read 1');
  expect(verdictOf(history)).toBe('valid');
  const mistaken = history.map((event) =>
    event.type === 'info' ? { ...event, type: 'fail' } : event,
  );
  expect(verdictOf(mistaken as HistoryEvent[])).toBe('violation');
});

test('intervals must be closed: a call at the time of a return is concurrent', () => {
  expect(verdictOf(historyOf('0 1 2 write 1 \n 1 2 3 read null'))).toBe('valid');
  expect(verdictOf(historyOf('0 1 2 write 1 \n 1 2.001 3 read null'))).toBe('violation');
  // Also for operations that take no time.
  expect(verdictOf(historyOf('0 2 2 write 1 \n 1 2 2 read null \n 2 2 2 read 1'))).toBe('valid');
  expect(verdictOf(historyOf('0 2 2 write 1 \n 1 2.001 2.001 read null'))).toBe('violation');
});

test('writes in doubt must not be dropped', () => {
  const lines = ['0 1 2 write 1', '1 3 4 write 2 info', '2 5 6 read 2', '3 7 8 cas 2 3'];
  expect(verdictOf(historyOf(lines.join('\n')))).toBe('valid');
  expect(verdictOf(historyOf(lines.filter((line) => !line.includes('info')).join('\n')))).toBe(
    'violation',
  );
});

test('a write in doubt may take effect never, or after its client gave up', () => {
  expect(verdictOf(historyOf('0 1 2 write 1 info \n 1 3 4 read null'))).toBe('valid');
  const late = '0 1 2 write 1 info \n 1 3 4 read null \n 2 5 6 read 1 \n 3 7 8 read 1';
  expect(verdictOf(historyOf(late))).toBe('valid');
  expect(verdictOf(historyOf(late.replace('info', '')))).toBe('violation');
});

test('a read without an answer must not count as a read of nil', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read null info \n 2 5 6 read 1');
  expect(verdictOf(history)).toBe('valid');
  const mistaken = history.map((event) =>
    event.type === 'info' ? { ...event, type: 'ok' } : event,
  );
  expect(verdictOf(mistaken as HistoryEvent[])).toBe('violation');
});

test('a read of nil constrains in etcd logs, but not in Knossos histories', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read null');
  expect(verdictOf(history, 'etcd-log')).toBe('violation');
  expect(verdictOf(history, 'knossos-cas-register')).toBe('valid');
});

test('a failed cas constrains if it is a mismatch, always in etcd logs, and never in Knossos histories', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 cas 1 2 mismatch');
  expect(verdictOf(history, 'cas-register')).toBe('violation');
  expect(verdictOf(history, 'knossos-cas-register')).toBe('valid');
  const refused = historyOf('0 1 2 write 1 \n 1 3 4 cas 1 2 fail');
  expect(verdictOf(refused, 'cas-register')).toBe('valid');
  expect(verdictOf(refused, 'etcd-log')).toBe('violation');
});

test('a check that reached its time or memory limit must not count as valid', () => {
  const plan = { operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 7 };
  const endless = withFewValues(syntheticHistory(plan), 30);
  for (const budget of [{ timeLimitMs: 100 }, { memoryLimitBytes: 1e5 }]) {
    const { verdict, exhausted } = check(endless, 'cas-register', { engines: [], ...budget });
    expect({ verdict, exhausted }).toEqual({
      verdict: 'inconclusive',
      exhausted: expect.stringContaining('limit'),
    });
    expect(stream(endless, 'cas-register', budget).verdict).toBe('inconclusive');
  }
});

test('only pure operations can be linearized early, not every operation that leaves the state unchanged', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 12 write 1 \n 2 4 6 write 2 \n 3 8 10 read 1');
  expect(verdictOf(history)).toBe('valid');
  const isPure: Model['isPure'] = ({ f, process }) => f === 'read' || process === 1;
  const mistaken: Model = { ...casRegister, onlyValuesCount: false, isPure };
  expect(verdictOf(history, mistaken)).toBe('violation');
});

test('a process must not be used again after an info', () => {
  const history = historyOf('0 1 2 write 1 info \n 0 3 4 read null');
  expect(() => check(history, 'register')).toThrow('process 0 is used again after its info');
  expect(() => stream(history, 'register')).toThrow('process 0 is used again after its info');
});
