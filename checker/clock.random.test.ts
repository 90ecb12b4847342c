import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from './check.ts';
import type { HistoryEvent } from './core/history/event.ts';
import { randomHistory } from './testing/histories/random-run.ts';
import { randomCases } from './testing/random-cases.ts';

const CASES = randomCases(10_000, 20_261_126);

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

test(`a coarse clock never adds a violation, and hides one only in a merged history (${CASES.title})`, () => {
  let hidden = 0;
  let checked = 0;
  const ticks = fc.constantFrom(10, 20, 50, Number.POSITIVE_INFINITY);
  fc.assert(
    fc.property(randomHistory(), ticks, fc.boolean(), (drawn, tickNs, isMerged) => {
      const history = merged(onCoarseClock(drawn, 1), isMerged);
      const fine = check(history, 'cas-register', { minimizingMs: 0 }).verdict;
      const coarse = check(onCoarseClock(history, tickNs), 'cas-register').verdict;
      if (fine === 'valid' || !isMerged) expect(coarse).toBe(fine);
      else if (coarse === 'valid') hidden += 1;
      checked += 1;
    }),
    CASES,
  );
  expect(checked).toBe(CASES.runs);
  expect(hidden).toBeGreaterThan(0.01 * CASES.runs);
});
