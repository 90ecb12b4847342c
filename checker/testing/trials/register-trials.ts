// This file uses `assert` for speed: one call of vitest's `expect` takes as long as a small check.

import assert from 'node:assert/strict';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { casRegister } from '../../core/models/register/registers.ts';
import type { Decision, Engine } from '../../faster/engines/engine.ts';
import { replay } from '../../replay.ts';
import type { Counterexample } from '../../result.ts';
import { bruteForce, type Span, spansByKey } from '../brute-force/brute-force.ts';
import { eventsOf, subjectsOf } from '../brute-force/subjects.ts';
import { registersPlan } from '../histories/random-run.ts';
import type { TestCase } from './test-case.ts';
import { type Seeds, type Tally, type Trial, tryTogether } from './try-many.ts';

/**
 * Runs trials on random histories of several registers. Here brute force works on the raw events.
 * So the trials also test how the checker pairs events and splits a history by key.
 */
export function tryRegisters<Name extends string>(
  trials: Readonly<Record<Name, Trial>>,
  seeds: Seeds,
): Record<Name, Tally> {
  return tryTogether('cas-register', trials, { ...seeds, plan: (chance) => registersPlan(chance) });
}

function selectKey(history: readonly HistoryEvent[], wanted: string | null): HistoryEvent[] {
  return history.filter(({ key = null }) => key === wanted);
}

/**
 * Compares the search with brute force on the verdict. For a violation, it also compares the
 * violating operation and the linearized prefix.
 */
export const searchRegisters: Trial = (testCase) => {
  const { history } = testCase;
  const { verdict, counterexample } = check(history, 'cas-register', { engines: [] });
  const isAnswered = history.some(({ type, error }) => type === 'ok' || error !== undefined);
  const expected = bruteForce(history) ? 'valid' : 'violation';
  assert.equal(verdict, isAnswered ? expected : 'inconclusive');
  if (counterexample !== null) compareViolation(testCase, counterexample);
  return verdict === 'inconclusive' ? 'unknown' : verdict;
};

/** Checks that the history first becomes non-linearizable when the violating operation returns. */
function compareViolation({ history, operations }: TestCase, counterexample: Counterexample): void {
  const { key, violatingOperation, linearizedPrefix } = counterexample;
  const ofKey = selectKey(history, key);
  const spans = spansByKey(ofKey).get(key ?? '') ?? [];
  const violatingSpan = spans.find(({ id }) => id === violatingOperation);
  if (violatingSpan === undefined)
    throw new Error(`operation ${violatingOperation} is not of key ${key}`);
  // Sort by return time, and break ties by call order.
  const byReturn = operations.toSorted((a, b) => a.returnAt - b.returnAt || a.id - b.id);
  const ids = byReturn.map(({ id }) => id);
  const isBefore = ({ id }: Span) => ids.indexOf(id) < ids.indexOf(violatingSpan.id);
  assert(bruteForce(ofKey, isBefore));
  assert(!bruteForce(ofKey, (span) => isBefore(span) || span.id === violatingOperation));
  const needed = spans.filter((s) => isBefore(s) && s.outcome !== 'info' && s.outcome !== 'fail');
  assert(needed.every(({ id }) => linearizedPrefix.includes(id)));
  assert(!linearizedPrefix.includes(violatingOperation));
}

/** How often an engine gave each verdict. `nothing` counts the objects it could not decide. */
export interface Decisions {
  valid: number;
  violation: number;
  nothing: number;
}

/**
 * Compares an engine with brute force on each register. If the engine finds a linearization, the
 * trial replays it. If the engine finds a violation, the trial checks that the blamed operations
 * are not linearizable.
 *
 * @param decisions counts the engine's verdicts; the trial updates it
 * @param distort alters the engine's input, to test that this comparison finds mistakes
 */
export function decideRegisters(
  engine: Engine,
  decisions: Decisions,
  distort: (history: readonly HistoryEvent[]) => readonly HistoryEvent[] = (history) => history,
): Trial {
  return ({ history }) => {
    for (const subject of subjectsOf(distort(history))) {
      const decision = engine.decide(subject);
      decisions[decision?.verdict ?? 'nothing'] += 1;
      if (decision === null) continue;
      const events = selectKey(history, subject.key);
      assert.equal(decision.verdict, bruteForce(events) ? 'valid' : 'violation');
      compareProof(decision, subject.operations, events);
    }
    return 'unknown';
  };
}

function compareProof(
  decision: Decision,
  operations: Parameters<typeof replay>[0],
  events: readonly HistoryEvent[],
): void {
  if (decision.verdict === 'valid') {
    assert.equal(replay(operations, decision.order, casRegister), null);
    return;
  }
  assert(!bruteForce(eventsOf(events, decision.culprits)));
}
