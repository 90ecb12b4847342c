import { expect, test } from 'vitest';
import { check, type HistoryEvent, type Model, REFUSED } from '../../index.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import { syntheticHistory, withStaleRead } from '../../testing/histories/synthetic.ts';
import { stream } from '../../testing/trials/stream-trial.ts';
import { Checker } from './checker.ts';

/** Without engines, every object is decided by a frontier. */
const byFrontier = { engines: [] };
const easy = { operations: 3_000, clients: 4, keys: 1, infoPerMille: 0, seed: 11 };

test('push reports a violation as soon as it is certain, with the counterexample of check', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read null \n 2 5 6 write 2 \n 2 7 8 read 2');
  const checker = new Checker('register');
  const statuses = history.map((event) => checker.push(event));
  // The stale read returns with event 3. It is certain once the clock advances, with event 4.
  expect(statuses.indexOf('violation')).toBe(4);
  const { verdict, violation, exhausted, results } = checker.verdict();
  expect({ verdict, exhausted }).toEqual({ verdict: 'violation', exhausted: null });
  expect(violation?.counterexample).toEqual(check(history, 'register').counterexample);
  expect(violation).toMatchObject({ key: 'x', violatingOperation: 2, refutedBy: 'brute force' });
  expect(results).toMatchObject([{ key: 'x', verdict: 'violation', explained: 1 }]);
});

test.each([
  ['streaming zones', {}],
  ['streaming frontier', byFrontier],
])(
  '%s: a violation is refuted again and explained without the operations that are no longer kept',
  (name, by) => {
    const honest = syntheticHistory(easy);
    const history = withStaleRead(honest);
    const options = { ...by, keptOperations: 100 };
    const { verdict, engine, violation } = stream(history, 'cas-register', options);
    expect(engine).toBe(name);
    expect(verdict).toBe('violation');
    expect(violation).toMatchObject({ counterexample: null, refutedBy: 'search' });
    expect(violation?.explanation).toMatch(
      /^no order explains process \d+'s read on k0, answered 'ok \d+' .* Earlier operations are no longer kept\.$/,
    );
    const isChanged = (_: unknown, place: number) => history[place]?.value !== honest[place]?.value;
    const stale = history.find(isChanged);
    const call = history.findLast(
      ({ type, process, index }) =>
        type === 'invoke' && process === stale?.process && index < stale.index,
    );
    expect(violation?.violatingOperation).toBe(call?.index);
  },
);

test('the model interprets a completion before queued events are released', () => {
  const history = historyOf('0 1 3 write 1 \n 1 2 4 cas 1 3 fail');
  for (const options of [{}, byFrontier]) {
    const result = stream(history, 'etcd-log', { ...options, cutEvery: 1 });
    expect(result).toMatchObject({ verdict: 'valid', operations: 2 });
  }
});

test('the memory of a frontier does not grow with the length of the history', () => {
  const mostHeld = (operations: number) => {
    const checker = new Checker('cas-register', { ...byFrontier, keptOperations: 0 });
    const most = { operations: 0, configurations: 0, states: 0 };
    for (const event of syntheticHistory({ ...easy, operations, keys: 2 })) {
      expect(checker.push(event)).toBe('undecided');
      const { held } = checker;
      for (const what of ['operations', 'configurations', 'states'] as const) {
        most[what] = Math.max(most[what], held[what]);
      }
    }
    expect(checker.verdict()).toMatchObject({ verdict: 'valid', operations });
    return most;
  };
  const short = mostHeld(1_500);
  const long = mostHeld(15_000);
  expect(long.operations).toBeLessThan(300);
  expect(long.configurations).toBeLessThan(200);
  expect(long.states).toBeLessThan(1_500);
  expect(long.operations).toBeLessThan(short.operations * 1.5);
});

test('events of equal time are concurrent only in a history merged from several recorders', () => {
  const about = { f: 'write', value: 1, key: 'x' };
  const read = { f: 'read', key: 'x', process: 1 };
  const history: HistoryEvent[] = [
    { index: 0, time: 1, process: 0, type: 'invoke', ...about },
    { index: 1, time: 2, process: 0, type: 'ok', ...about },
    { index: 2, time: 2, type: 'invoke', ...read },
    { index: 3, time: 3, type: 'ok', ...read, value: null },
  ];
  expect(stream(history, 'register').verdict).toBe('violation');
  const merged = history.map((event) => ({ ...event, recorder: `host ${event.process}` }));
  expect(stream(merged, 'register').verdict).toBe('valid');
  const later = merged.map((event) => (event.index < 2 ? event : { ...event, time: 3 }));
  expect(stream(later, 'register').verdict).toBe('violation');
});

test('an operation that is open at the end may have happened or not', () => {
  const open = historyOf('0 1 9 write 1 \n 1 3 4 read 1 \n 2 5 6 read 1').slice(0, -1);
  expect(stream(open, 'register')).toMatchObject({ verdict: 'valid', operations: 3 });
  const both = historyOf('0 1 9 write 1 \n 1 3 4 read 1 \n 2 5 6 read null').slice(0, -1);
  expect(stream(both, 'register').verdict).toBe('violation');
});

test('running out of time or memory is inconclusive', () => {
  const plan = { operations: 1_000, clients: 50, keys: 1, infoPerMille: 0, seed: 7 };
  const endless = syntheticHistory(plan);
  let elapsedMs = 0;
  const nowMs = () => elapsedMs++;
  const late = stream(endless, 'cas-register', { ...byFrontier, timeLimitMs: 200, nowMs });
  expect(late.verdict).toBe('inconclusive');
  expect(late.exhausted).toMatch(
    /^the time limit of 200 ms was reached after ordering \d+ answered operations on key "k0"$/,
  );
  // The clock is also read for each event that comes after the limit.
  expect(late.durationMs).toBeLessThan(220 + endless.length);
  const full = stream(endless, 'cas-register', { ...byFrontier, memoryLimitBytes: 1e6 });
  expect(full.verdict).toBe('inconclusive');
  expect(full.exhausted).toContain('the memory limit of 1000000 bytes was reached');
  expect(stream(historyOf('0 1 2 write 1'), 'register', { timeLimitMs: 0 }).verdict).toBe(
    'inconclusive',
  );
});

test('an operation that stays open for long makes events queue up, but not beyond the memory limit', () => {
  const forever: HistoryEvent = {
    index: 0,
    time: 0,
    process: 99,
    type: 'invoke',
    f: 'read',
    key: 'k0',
  };
  const rest = syntheticHistory(easy).map((event) => ({ ...event, index: event.index + 1 }));
  const { verdict, exhausted } = stream([forever, ...rest], 'cas-register', {
    memoryLimitBytes: 400_000,
  });
  expect({ verdict, exhausted }).toMatchObject({
    verdict: 'inconclusive',
    exhausted: expect.stringContaining('the memory limit of 400000 bytes'),
  });
  const enough = stream([forever, ...rest], 'cas-register');
  expect(enough.verdict).toBe('valid');
});

test('finds a violation of one object after another ran out of memory', () => {
  const endless = syntheticHistory({ ...easy, operations: 300, clients: 50 });
  const stale = withStaleRead(syntheticHistory({ ...easy, operations: 100 }));
  const [last] = endless.slice(-1);
  const later = stale.map((event) => ({
    ...event,
    index: event.index + endless.length,
    time: (event.time ?? 0) + (last?.time ?? 0),
    key: 'other',
  }));
  const limit = { ...byFrontier, memoryLimitBytes: 2e6 };
  const result = stream([...endless, ...later], 'cas-register', limit);
  expect(result).toMatchObject({ verdict: 'violation', exhausted: null });
  expect(result.results.map(({ verdict }) => verdict)).toEqual(['inconclusive', 'violation']);
});

test('an order that does not replay is an internal error, not a verdict', () => {
  let steps = 0;
  const fickle: Model = {
    name: 'fickle',
    describe: 'allows everything once',
    perKey: true,
    keyOf: Number,
    init: () => 0,
    isPure: () => false,
    objection: () => null,
    step: () => {
      steps += 1;
      return steps > 1 ? REFUSED : 1;
    },
  };
  expect(() => stream(historyOf('0 1 2 write 1'), fickle)).toThrow(
    'internal error: an order does not replay: operation 0 could not have got its answer there',
  );
});

test('after an error there is no verdict', () => {
  const [call, answer] = historyOf('0 1 2 write 1') as [HistoryEvent, HistoryEvent];
  const checker = new Checker('register');
  expect(() => checker.push(answer)).toThrow('without a call');
  expect(() => checker.push(call)).toThrow('without a call');
  expect(() => checker.verdict()).toThrow('without a call');
});

test('after the verdict, push throws and the verdict stays the same', () => {
  const [event] = historyOf('0 1 2 write 1');
  const checker = new Checker('register');
  const verdict = checker.verdict();
  expect(verdict).toMatchObject({ verdict: 'inconclusive', operations: 0, partitions: 0 });
  expect(checker.verdict()).toBe(verdict);
  expect(() => checker.push(event as HistoryEvent)).toThrow('push was called after verdict');
});
