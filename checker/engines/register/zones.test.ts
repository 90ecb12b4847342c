import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../history/event.ts';
import { subjectsOf } from '../../testing/brute-force/subjects.ts';
import { historyOf } from '../../testing/histories/history-of.ts';
import {
  type Decisions,
  decideRegisters,
  tryRegisters,
} from '../../testing/trials/register-trials.ts';
import type { Decision, Engine, Subject } from '../engine.ts';
import { zones } from './zones.ts';

const SEED = 20_260_811;

/** Compares the engine with brute force on 4,000 histories. `distort` alters the engine's input. */
function compare(engine: Engine, distort?: Parameters<typeof decideRegisters>[2]): Decisions {
  const decisions = { valid: 0, violation: 0, nothing: 0 };
  const trial = decideRegisters(engine, decisions, distort);
  tryRegisters({ [engine.name]: trial }, { seed: SEED, runs: 4_000 });
  return decisions;
}

test(`zones agree with brute force on 4,000 histories of several registers (from seed ${SEED})`, () => {
  const decisions = compare(zones);
  expect(decisions.valid).toBeGreaterThan(500);
  expect(decisions.violation).toBeGreaterThan(500);
  expect(decisions.nothing).toBeGreaterThan(200);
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
      operations.map((one) => ({ ...one, callAt: one.callAt + 0.5 })),
    ),
  ],
  [
    'crashed writes are dropped',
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
    'crashed writes are taken as answered',
    withMistake(({ operations }) =>
      operations.map((one) => ({ ...one, outcome: one.outcome === 'info' ? 'ok' : one.outcome })),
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

function getDecision(text: string): Decision | null {
  const [subject] = subjectsOf(historyOf(text));
  return subject === undefined ? null : zones.decide(subject);
}

test.each([
  ['a read value that was written twice', '0 1 2 write 1 \n 1 1 2 write 1 \n 2 3 4 read 1'],
  ['a null that was written and read', '0 1 2 write 1 \n 1 3 4 write null \n 2 5 6 read null'],
  [
    'a failed cas that only a crashed write explains',
    '0 1 2 write 9 info \n 1 5 6 cas null 3 mismatch',
  ],
])('zones do not decide %s', (_, text) => {
  expect(getDecision(text)).toBeNull();
});

test('values that are never read may be written more than once', () => {
  const text =
    '0 1 2 write 1 \n 1 3 4 write 1 \n 2 5 6 write null \n 3 7 8 write 2 \n 0 9 10 read 2';
  expect(getDecision(text)).toEqual({ verdict: 'valid', order: [0, 2, 4, 6, 8] });
});

test('a failed cas is inserted where the register holds another value', () => {
  const text = `
    0 1 20 write 1
    1 2 30 cas null 5 mismatch
    2 3 40 cas 1 6 mismatch
    3 4 50 read 1`;
  expect(getDecision(text)).toEqual({ verdict: 'valid', order: [2, 0, 1, 3] });
});
