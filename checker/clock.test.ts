import { expect, test } from 'vitest';
import { check } from './check.ts';
import type { HistoryEvent } from './core/history/event.ts';
import { paired } from './core/history/operations.ts';
import { checkGuarantee } from './other-criteria/guarantees/check-guarantee.ts';
import { totalQueue } from './other-criteria/guarantees/unordered-queue.ts';
import { historyOf } from './testing/histories/history-of.ts';
import { stream } from './testing/trials/stream-trial.ts';

/**
 * The history as a clock with this resolution would record it. Infinity is a clock that stands
 * still.
 */
function onCoarseClock(history: readonly HistoryEvent[], tickNs: number): HistoryEvent[] {
  return history.map((event) => {
    const time = event.time ?? event.index;
    return { ...event, time: tickNs === Number.POSITIVE_INFINITY ? 7 : time - (time % tickNs) };
  });
}

/** Marks the history as merged from several recorders, or removes the mark. */
function merged(history: readonly HistoryEvent[], isMerged: boolean): HistoryEvent[] {
  return history.map(({ recorder: _, ...event }) => {
    return isMerged ? { ...event, recorder: event.index % 2 } : event;
  });
}

test('intervals are closed, and an operation may take no time (the example in operation.ts)', () => {
  const a = '0 10 20 write 1';
  const verdictOf = (...lines: string[]) =>
    check(historyOf([a, ...lines].join('\n')), 'register').verdict;
  expect(verdictOf('1 20 30 read null')).toBe('valid');
  expect(verdictOf('2 21 30 read null')).toBe('violation');
  expect(verdictOf('3 21 21 read null')).toBe('violation');
  for (const seen of [1, 2]) {
    expect(verdictOf('3 20 20 write 2', `4 25 25 read ${seen}`), `${seen}`).toBe('valid');
  }
});

test('a coarse clock hides no violation in a history from a single recorder', () => {
  const history = historyOf('0 1.0 1.2 write 1 \n 1 1.7 2.1 read null');
  for (const tickNs of [1, 1e6, 1e9, Number.POSITIVE_INFINITY]) {
    const coarse = onCoarseClock(history, tickNs);
    expect(check(coarse, 'register').verdict, `${tickNs}`).toBe('violation');
    expect(stream(coarse, 'register').verdict, `${tickNs}`).toBe('violation');
  }
  const still = check(onCoarseClock(history, 1e6), 'register').counterexample;
  expect(still?.explanation).toContain('(called at 0.001 s, answered at 0.002 s), but write(1)');
});

const TIE = 'At equal times, the order of the history decides:';

test.each([
  ['register', '0 1 2.2 write 1 \n 1 2.7 4 read null'],
  ['kv', '0 1 2.2 append 1 \n 1 2.7 4 get null'],
  ['set', '0 1 2.2 add 1 \n 1 2.7 4 read []'],
  ['counter', '2 0 9 add 1 info \n 0 1 2.2 read 1 \n 1 2.7 4 read 0'],
  ['fifo-queue', '0 1 2.2 enqueue 1 \n 1 2.7 4 dequeue null'],
])('%s: an explanation says what orders an answer and a call with one time', (model, text) => {
  const coarse = onCoarseClock(historyOf(text), 1e6);
  const tie = `. ${TIE} process 0's answer comes before process 1's call.`;
  expect(check(coarse, model).counterexample?.explanation).toContain(tie);
  expect(JSON.stringify(stream(coarse, model))).toContain(tie);
  expect(check(historyOf(text), model).counterexample?.explanation).not.toContain(TIE);
});

test('a guarantee distinguishes the times of a sentence, or says what orders them', () => {
  const history = historyOf('0 1 2.2 enqueue 1 \n 1 2.3 2.4 drain []');
  const explain = (events: HistoryEvent[]) =>
    checkGuarantee(paired(events), totalQueue).result.counterexample?.explanation;
  expect(explain(history)).toMatch(/at 0\.002200 s.* at 0\.002400 s/);
  expect(explain(onCoarseClock(history, 1e6))).toContain(TIE);
});

test('an explanation claims no order for equal times that are concurrent', () => {
  const history = historyOf('0 1 2.2 acquire \n 1 2.7 4 acquire');
  const explain = (isMerged: boolean) =>
    check(merged(onCoarseClock(history, 1e6), isMerged), 'lock').counterexample?.explanation;
  expect(explain(false)).toContain(TIE);
  expect(explain(true)).toMatch(/neither can have come before the other\.$/);
});

test('epoch nanoseconds lose their last digits, but hide no violation', () => {
  const since1970 = (history: HistoryEvent[]) =>
    history.map((event) => ({ ...event, time: 1_800_000_000_000_000_000 + event.index * 40 }));
  const stale = since1970(historyOf('0 1 2 write 1 \n 1 3 4 read null'));
  expect(check(stale, 'register').verdict).toBe('violation');
  expect(stream(stale, 'register').verdict).toBe('violation');
  expect(check(since1970(historyOf('0 1 2 write 1 \n 1 3 4 read 1')), 'register').verdict).toBe(
    'valid',
  );
  const problem =
    'is above 2^53 and has lost its last digits; expected nanoseconds since the start';
  expect(() => check(merged(stale, true), 'register')).toThrow(problem);
});

test('a coarse clock can hide a violation in a history merged from several recorders', () => {
  const history = merged(historyOf('0 1.0 1.2 write 1 \n 1 1.7 2.1 read null'), true);
  expect(check(history, 'register').verdict).toBe('violation');
  expect(check(onCoarseClock(history, 1e6), 'register').verdict).toBe('valid');
});
