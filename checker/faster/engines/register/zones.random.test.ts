import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../core/history/event.ts';
import { randomCases } from '../../../testing/random-cases.ts';
import {
  type Decisions,
  decideRegisters,
  tryRegisters,
} from '../../../testing/trials/register-trials.ts';
import type { Engine, Subject } from '../engine.ts';
import { zones } from './zones.ts';

const CASES = randomCases(4_000, 20_260_811, 100);

/** Compares the engine with brute force. `distort` alters the engine's input. */
function compare(engine: Engine, distort?: Parameters<typeof decideRegisters>[2]): Decisions {
  const decisions = { valid: 0, violation: 0, nothing: 0 };
  const trial = decideRegisters(engine, decisions, distort);
  tryRegisters({ [engine.name]: trial }, CASES);
  return decisions;
}

test(`zones agree with brute force on several registers (${CASES.title})`, () => {
  const decisions = compare(zones);
  expect(decisions.valid).toBeGreaterThan(0.125 * CASES.runs);
  expect(decisions.violation).toBeGreaterThan(0.125 * CASES.runs);
  expect(decisions.nothing).toBeGreaterThan(0.05 * CASES.runs);
});

/** Plants a bug: changes the operations before the engine sees them. */
function withMistake(change: (subject: Subject) => Subject['operations']): Engine {
  return {
    ...zones,
    decide: (subject) => zones.decide({ ...subject, operations: change(subject) }),
  };
}

const mistakes: [string, Engine, ((history: readonly HistoryEvent[]) => HistoryEvent[])?][] = [
  [
    'a return and a call at the same time are taken as ordered',
    withMistake(({ operations }) =>
      operations.map((operation) => ({ ...operation, callAt: operation.callAt + 0.5 })),
    ),
  ],
  [
    'info writes are dropped',
    withMistake(({ operations }) => operations.filter(({ outcome }) => outcome !== 'info')),
  ],
  [
    'a read without an answer is taken as a read of null',
    zones,
    (history) =>
      history.map((event) =>
        event.f === 'read' && event.type === 'info' ? { ...event, type: 'ok', value: null } : event,
      ),
  ],
  [
    'info writes are taken as answered',
    withMistake(({ operations }) =>
      operations.map((operation) => ({
        ...operation,
        outcome: operation.outcome === 'info' ? 'ok' : operation.outcome,
      })),
    ),
  ],
  [
    'failed cas are ignored',
    withMistake(({ operations }) => operations.filter(({ outcome }) => outcome !== 'mismatch')),
  ],
];

test.each(mistakes)('the comparison with brute force notices if %s', (_, engine, distort) => {
  expect(() => compare(engine, distort)).toThrow(
    /^zones on cas-register, seed \d+: .*minimal history:/s,
  );
});
