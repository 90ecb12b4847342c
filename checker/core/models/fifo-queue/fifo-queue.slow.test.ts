import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Checker } from '../../../faster/streaming/checker.ts';
import { tryOrders } from '../../../testing/brute-force/try-orders.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import { historyOf } from '../../../testing/histories/history-of.ts';
import { testOf } from '../../../testing/histories/model-tests.ts';
import { randomRun, smallPlan } from '../../../testing/histories/random-run.ts';
import type { HistoryEvent, Json } from '../../history/event.ts';
import type { Operation } from '../../history/operation.ts';
import { toOperations } from '../../history/operations.ts';

/** Returns the verdict, which must be the same for a stream. */
function getVerdict(history: readonly HistoryEvent[]): string {
  const { verdict } = check(history, 'fifo-queue');
  expect(check(history, 'fifo-queue', { engines: [] }).verdict).toBe(verdict);
  const checker = new Checker('fifo-queue', { cutEvery: 1 });
  for (const event of history) checker.push(event);
  expect(checker.verdict().verdict).toBe(verdict);
  return verdict;
}

const ENQUEUED = '0 1 2 enqueue 1 \n 1 3 4 enqueue 2 \n 2 5 6 enqueue 3';

test.each([
  ['valid', '0 7 8 drain [1,2,3]'],
  ['valid', '0 7 9 drain [1,3] \n 1 7 9 drain [2]'],
  ['valid', '0 7 9 drain [1,2,3,4] \n 1 8 8 enqueue 4'],
  ['valid', '0 7 9 drain [1,2,3] \n 1 8 11 enqueue 4 \n 2 12 13 dequeue 4'],
  ['valid', '0 7 9 drain [1,2,3,5,4] \n 1 8 8.5 enqueue 4 \n 2 8 8.5 enqueue 5'],
  ['violation', '0 7 8 drain [3,2,1]'],
  ['violation', '0 7 8 drain [1,3,2]'],
  ['violation', '0 7 11 drain [1,2,3,5,4] \n 1 8 8.5 enqueue 4 \n 1 9 9.5 enqueue 5'],
  [
    'violation',
    '0 7 12 drain [1,2,3,5] \n 1 8 8.5 enqueue 4 \n 1 9 10 enqueue 5 \n 2 13 14 dequeue 4',
  ],
  ['violation', '0 7 8 drain [1,3]'],
  ['violation', '0 7 8 drain [1,2,3] \n 0 9 10 dequeue 3'],
  ['violation', '0 7 8 drain []'],
])('%s: a drain after three enqueues, %j', (verdict, text) => {
  expect(getVerdict(historyOf(`${ENQUEUED} \n ${text}`))).toBe(verdict);
});

test('a lost message is explained, and the ids are those of recorded operations', () => {
  const history = historyOf(`${ENQUEUED} \n 0 7 8 drain [1,3]`);
  const { counterexample, results } = check(history, 'fifo-queue');
  const invokes = history.filter(({ type }) => type === 'invoke').map(({ index }) => index);
  expect(counterexample?.explanation).toContain('while 2 was never dequeued');
  expect(invokes).toEqual(expect.arrayContaining([...(counterexample?.culprits ?? [])]));
  expect(invokes).toContain(counterexample?.violatingOperation);
  const valid = check(historyOf(`${ENQUEUED} \n 0 7 8 drain [1,2,3]`), 'fifo-queue');
  expect(valid.results[0]?.linearization).toEqual([0, 2, 4, 6]);
  expect(results).toHaveLength(1);
});

test('a drain without an answer is refused, and one that found the queue empty is an answer', () => {
  expect(() => getVerdict(historyOf(`${ENQUEUED} \n 0 7 8 drain info`))).toThrow(
    'expected drain to be answered, because it may have taken any number of values',
  );
  const empty = historyOf('0 1 2 enqueue 1 \n 0 3 4 drain fail');
  expect(getVerdict(empty)).toBe('valid');
  const failed = empty.map((event) =>
    event.type === 'fail' ? { ...event, error: 'empty' } : event,
  );
  expect(getVerdict(failed)).toBe('violation');
});

/** Merges consecutive dequeues of one process into a drain, if the last finds the queue empty. */
function withDrains(history: readonly HistoryEvent[]): HistoryEvent[] {
  const left = new Set(history);
  const drains = new Map<HistoryEvent, HistoryEvent>();
  for (const process of new Set(history.map((event) => event.process))) {
    let run: HistoryEvent[] = [];
    for (const event of history.filter((recorded) => recorded.process === process)) {
      run =
        event.f === 'dequeue' && event.type !== 'info' && event.error === undefined
          ? [...run, event]
          : [];
      if (event.type !== 'ok' || event.value !== null || run[0]?.type !== 'invoke') continue;
      const taken = run
        .filter(({ type }) => type === 'ok')
        .map(({ value = null }) => value as Json);
      for (const recorded of run.slice(1, -1)) left.delete(recorded);
      drains.set(run[0], { ...run[0], f: 'drain' });
      drains.set(event, { ...event, f: 'drain', value: taken.slice(0, -1) });
      run = [];
    }
  }
  return [...left].map((event, index) => ({ ...(drains.get(event) ?? event), index }));
}

test('explains values that a drain returned in the wrong order', () => {
  const history = historyOf(`${ENQUEUED} \n 0 7 8 drain [1,3,2]`);
  expect(check(history, 'fifo-queue').counterexample?.explanation).toBe(
    '2 was in x before 3: enqueue(2) by process 1 had finished at 0.004 s, and enqueue(3) by process 2 was called at 0.005 s; but the drain by process 0 returned 3 before 2 (called at 0.007 s, answered at 0.008 s).',
  );
});

/** Swaps two adjacent values in the results of some drains. */
function withSwaps(history: readonly HistoryEvent[], chance: Chance): HistoryEvent[] {
  return history.map((event) => {
    const { f, type, value } = event;
    if (f !== 'drain' || type !== 'ok' || !Array.isArray(value)) return event;
    if (value.length < 2 || chance.int(2) === 0) return event;
    const index = chance.int(value.length - 1);
    return { ...event, value: value.with(index, value[index + 1]).with(index + 1, value[index]) };
  });
}

/** Expands each drain into dequeues, because brute force does not support drains. */
function asDequeues(history: readonly HistoryEvent[]): Operation[] {
  return toOperations(history).operations.flatMap((operation) => {
    if (operation.error === 'empty') return [{ ...operation, outcome: 'ok', output: null }];
    if (operation.f !== 'drain') return [operation];
    const taken = [...(operation.output as Json[]), null];
    return taken.map((output, index) => ({
      ...operation,
      f: 'dequeue',
      output,
      partOf: { id: operation.id, index },
    }));
  });
}

test('a value that a drain took before an impossible one is still explained', () => {
  const chance = new Chance(3_011_272);
  const plan = { ...smallPlan('fifo-queue', chance, 12), merged: false };
  expect(getVerdict(withSwaps(withDrains(randomRun(plan, chance)), chance))).toBe('violation');
});

test('agrees with brute force on 300 random histories with drains', () => {
  const tally = { valid: 0, violation: 0 };
  for (let seed = 1; tally.valid + tally.violation < 300; seed++) {
    const chance = new Chance(seed);
    const plan = { ...smallPlan('fifo-queue', chance, 12), merged: false };
    const history = withSwaps(withDrains(randomRun(plan, chance)), chance);
    if (!history.some(({ f, value }) => f === 'drain' && Array.isArray(value) && value.length > 1))
      continue;
    const verdict = tryOrders(asDequeues(history), testOf('fifo-queue').spec)
      ? 'valid'
      : 'violation';
    tally[verdict] += 1;
    expect(getVerdict(history), `seed ${seed}`).toBe(verdict);
  }
  expect(tally.valid).toBeGreaterThan(60);
  expect(tally.violation).toBeGreaterThan(60);
});

test('if dequeues are possible, so is one drain that did the same (1,000 histories)', () => {
  let drained = 0;
  for (let seed = 1; seed <= 1_000; seed++) {
    const chance = new Chance(seed);
    const plan = { ...smallPlan('fifo-queue', chance, 12), merged: false, wrongAnswers: 0 };
    const drains = withDrains(randomRun(plan, chance));
    if (!drains.some(({ f }) => f === 'drain')) continue;
    drained += 1;
    expect(getVerdict(drains)).toBe('valid');
  }
  expect(drained).toBeGreaterThan(200);
});
