import fc from 'fast-check';
import { expect, test } from 'vitest';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import { replay } from '../../replay.ts';
import { bruteForce } from '../../testing/brute-force/brute-force.ts';
import { subjectsOf } from '../../testing/brute-force/subjects.ts';
import { withLogIndexes } from '../../testing/histories/log-indexes.ts';
import { randomHistory } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { createWitnessEngine } from './witness.ts';

const CASES = randomCases(10_000, 20_260_821);
const witness = createWitnessEngine(casRegister);

/** Gives each write a log index, and each read the index of the preceding write. */
function assignLogIndexes(
  history: readonly HistoryEvent[],
  order: readonly number[],
): Map<number, number> {
  const log = new Map<number, number>();
  let index = 1;
  for (const id of order) {
    if (history.find((event) => event.index === id)?.f !== 'read') index += 2;
    log.set(id, index);
  }
  return log;
}

test(`accepts the log's order if it explains the history (${CASES.title})`, () => {
  const tally = { accepted: 0, undecided: 0 };
  fc.assert(
    fc.property(randomHistory(), (history) => {
      for (const { key, linearization } of check(history, 'cas-register').results) {
        if (linearization === null) continue;
        const log = assignLogIndexes(history, linearization);
        const events = withLogIndexes(history, (id) => log.get(id)).filter(
          (e) => (e.key ?? null) === key,
        );
        const [subject] = subjectsOf(events);
        const decision = subject === undefined ? null : witness.decide(subject);
        if (subject === undefined || subject.operations.length === 0) continue;
        tally[decision === null ? 'undecided' : 'accepted'] += 1;
        if (decision?.verdict !== 'valid') continue;
        expect(replay(subject.operations, decision.order, casRegister)).toBeNull();
      }
    }),
    CASES,
  );
  // The engine gives up if it needs two info operations in a row, or one long before it is read.
  expect(tally.accepted).toBeGreaterThan(20 * tally.undecided);
});

test(`never accepts a wrong order of the log (${CASES.title})`, () => {
  const tally = { accepted: 0, undecided: 0 };
  const indices = fc.array(fc.nat(9), { minLength: 16, maxLength: 16 });
  fc.assert(
    fc.property(randomHistory(5), indices, (history, numbers) => {
      for (const subject of subjectsOf(withLogIndexes(history, (id) => numbers[id]))) {
        const decision = witness.decide(subject);
        tally[decision === null ? 'undecided' : 'accepted'] += 1;
        if (decision === null) continue;
        expect(decision.verdict).toBe('valid');
        expect(bruteForce(history.filter(({ key }) => (key ?? null) === subject.key))).toBe(true);
      }
    }),
    CASES,
  );
  expect(tally.accepted).toBeGreaterThan(0.08 * CASES.runs);
  expect(tally.undecided).toBeGreaterThan(0.16 * CASES.runs);
});
