import { check } from '../../check.ts';
import type { Operation } from '../../core/history/operation.ts';
import { BestFirstSearch } from '../../faster/timeouts/best-first.ts';
import { buildSchedule, findRegression } from '../../faster/timeouts/schedule.ts';
import { Memory } from '../../memory.ts';
import { replay } from '../../replay.ts';
import { splitIntoObjects } from '../../verdict/partition/objects.ts';
import { tryOrders } from '../brute-force/try-orders.ts';
import type { TestCase } from './test-case.ts';
import type { Trial } from './try-many.ts';

const MEMORY_BYTES = 2 ** 26;

/**
 * Compares dive and sweep with brute force: once without a limit on lateness, and once with a limit
 * that depends on the history. Under the limit, `check` must agree too.
 */
export const timeoutsTrial: Trial = (testCase) => {
  const { paired, history, model, answer, expected } = testCase;
  if (!expectVerdict(testCase, Number.POSITIVE_INFINITY, answer === 'valid')) return 'unknown';
  if (paired.clock !== 'time' || (paired.givenUpAt?.size ?? 0) === 0) return answer;
  const limit = Math.floor(((history.at(-1)?.time ?? 0) * (history.length % 4)) / 8);
  const isValid = tryOrders(addDeadlines(testCase.operations, testCase, limit), testCase.spec);
  if (!expectVerdict(testCase, limit, isValid)) return 'unknown';
  const { verdict } = check(paired, model, { maxLatenessMs: limit / 1e6, minimizingMs: 0 });
  if (verdict !== (isValid ? expected : 'violation')) {
    throw new Error(`check says ${verdict} with a lateness of at most ${limit} ns`);
  }
  return answer;
};

/** @returns false if the memory ran out, as it does for ten info appends in all their orders */
function expectVerdict(testCase: TestCase, maxLateness: number, isValid: boolean): boolean {
  const { paired, model } = testCase;
  const operations = splitIntoObjects(paired, model)[0]?.candidates.list ?? [];
  const timeouts = { givenUpAt: paired.givenUpAt ?? new Map(), maxLateness };
  const schedule = buildSchedule(operations, model, timeouts);
  if (isValid && findRegression(schedule) !== null) throw new Error('a regression was invented');
  for (const strategy of ['dive', 'sweep'] as const) {
    const memory = new Memory(MEMORY_BYTES);
    const search = new BestFirstSearch(schedule, model, [model.init()], memory, strategy);
    const status = search.runUntil(Number.POSITIVE_INFINITY);
    if (status === 'gave up') return false;
    const limited = addDeadlines(operations, testCase, maxLateness);
    const problem = status === 'found' ? replay(limited, search.order, model) : null;
    if (status === (isValid ? 'found' : 'refuted') && problem === null) continue;
    throw new Error(`the ${strategy} with lateness ${maxLateness} is wrong: ${problem ?? status}`);
  }
  return true;
}

/** Brute force may leave out an info operation, but never orders it after its `returnAt`. */
function addDeadlines(operations: readonly Operation[], { paired }: TestCase, limit: number) {
  return operations.map((operation) => {
    const at = paired.givenUpAt?.get(operation.id) ?? 0;
    return operation.outcome === 'info' && at > operation.callAt
      ? { ...operation, returnAt: at + limit }
      : operation;
  });
}
