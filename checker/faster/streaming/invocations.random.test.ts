import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../core/history/event.ts';
import { toOperations } from '../../core/history/operations.ts';
import { Pairing } from '../../core/history/pairing.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import { Invocations } from './invocations.ts';

const CASES = randomCases(3_000, 5_000, 100);

/** Changes one field of the event, mostly to something that is not allowed there. */
function corrupt(event: HistoryEvent, chance: Chance): HistoryEvent {
  const changes: Partial<HistoryEvent>[] = [
    ...[{ index: event.index + 2 }, { index: 0 }, { time: 0 }, { time: 1e9 }, { f: 'other' }],
    ...([
      { process: 0 },
      { process: 1 },
      { key: 'x' },
      { type: 'ok' },
      { type: 'invoke' },
    ] as const),
    ...([{ type: 'info' }, { type: 'done' as 'ok' }, { process: -1 }] as const),
  ];
  return { ...event, ...chance.pick(changes) };
}

/** The result, or the message of the error. */
function resultOf(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return (error as Error).message;
  }
}

/** Whether the events have to be sorted, which only a check of the whole history can do. */
function isUnsorted(history: readonly HistoryEvent[]): boolean {
  const pairing = new Pairing();
  resultOf(() => {
    for (const event of history) pairing.add(event);
  });
  return pairing.isUnsorted;
}

test(`gives the same operations and errors as toOperations (${CASES.title})`, () => {
  const tally = { paired: 0, errors: new Set<string>() };
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const chance = new Chance(seed);
    const whole = randomRun(smallPlan('cas-register', chance), chance);
    const place = chance.int(whole.length);
    const history = whole.map((event, at) => (at === place ? corrupt(event, chance) : event));
    const expected = resultOf(() => toOperations(history).operations);
    const result = resultOf(() => {
      const invocations = new Invocations();
      const changes = history.map((event) => invocations.next(event));
      return changes.flatMap((change) =>
        change?.kind === 'invoked' ? [change.invocation.operation] : [],
      );
    });
    if (isUnsorted(history)) expect(result).toMatch(/expected (?:indices to increase|times never)/);
    else expect(result).toEqual(expected);
    if (typeof expected === 'string') tally.errors.add(expected.replace(/\d+/g, 'N'));
    else tally.paired += 1;
  }
  expect(tally.paired).toBeGreaterThan(0.033 * CASES.runs);
  expect(tally.errors.size).toBeGreaterThan(12);
});
