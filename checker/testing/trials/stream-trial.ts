import { NOTHING_ANSWERED } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import type { Model } from '../../core/models/model.ts';
import { Checker, type CheckerOptions } from '../../faster/streaming/checker.ts';
import type { StreamResult, StreamViolation } from '../../faster/streaming/result.ts';
import { expectEvidence } from '../brute-force/evidence.ts';
import { MAX_FOR_BRUTE_FORCE } from '../brute-force/try-orders.ts';
import type { Chance } from '../histories/chance.ts';
import { type RunPlan, smallPlan } from '../histories/random-run.ts';
import { TestCase } from './test-case.ts';
import { outcomeOf, type Trial } from './try-many.ts';

/** Checks a history with the streaming `Checker`. Stops at a violation. */
export function stream(
  history: Iterable<HistoryEvent>,
  model: string | Model,
  options: CheckerOptions = {},
): StreamResult {
  const checker = new Checker(model, options);
  for (const event of history) if (checker.push(event) === 'violation') break;
  return checker.verdict();
}

/** How often each engine gave each verdict, with keys like `streaming zones: valid`. */
export type ByEngine = Map<string, number>;

/**
 * Checks that the streaming `Checker` gives the same verdict as `check`. For a violation, brute
 * force also verifies the counterexample.
 *
 * @param counts how often each engine gave each verdict; the trial updates it
 */
export function streamTrial(options: CheckerOptions = {}, counts: ByEngine = new Map()): Trial {
  return (testCase) => {
    const { history, model, checked } = testCase;
    const checker = new Checker(model, options);
    const last = history.findIndex((event) => checker.push(event) === 'violation');
    const result = checker.verdict();
    if (result.verdict !== checked.verdict) {
      throw new Error(`the stream says ${result.verdict}, check says ${checked.verdict}`);
    }
    count(counts, result);
    expectNotExhausted(result);
    if (result.violation !== null) {
      // Answers that the stream never got can change what earlier ones mean.
      const received = last < 0 ? testCase : new TestCase(history.slice(0, last + 1), model);
      expectRefuted(result.violation, received);
    }
    const calls = history.filter((event) => event.type === 'invoke').length;
    if (result.operations > calls) throw new Error('operations were counted twice');
    return outcomeOf(result.verdict);
  };
}

/** @throws Error if the streaming check gave up at one of its resource limits */
function expectNotExhausted({ exhausted }: StreamResult): void {
  if (exhausted === null || exhausted === NOTHING_ANSWERED) return;
  throw new Error(`expected no limit to be reached, but ${exhausted}`);
}

/** Checks that the stream confirmed its violation, and that the counterexample proves it. */
function expectRefuted(
  { refutedBy, counterexample }: StreamViolation,
  { operations, spec }: TestCase,
): void {
  if (refutedBy === null) throw new Error('the violation was not verified');
  if (counterexample === null || operations.length > MAX_FOR_BRUTE_FORCE) return;
  expectEvidence(operations, counterexample.culprits, spec);
}

/**
 * Checks that the two streaming engines, `ZonesStream` and `Frontier`, give the same verdict. For a
 * violation, they must blame operations with the same return time. The ids may differ, because
 * several operations may return at that time.
 *
 * @param counts how often each engine gave each verdict. Only the `ZonesStream` run is counted.
 */
export function zonesAgainstFrontierTrial(counts: ByEngine): Trial {
  return ({ history, model, operations }) => {
    const options = { keptOperations: 0, cutEvery: 1 + (history.length % 5), minimizingMs: 20 };
    const byZones = stream(history, model, options);
    const byFrontier = stream(history, model, { ...options, engines: [] });
    const summarize = ({ verdict, violation }: StreamResult) => {
      const violatingOperation = operations.find(({ id }) => id === violation?.violatingOperation);
      return violatingOperation === undefined
        ? verdict
        : `${verdict} at ${violatingOperation.returnAt}`;
    };
    const expected = summarize(byFrontier);
    const got = summarize(byZones);
    if (got !== expected) throw new Error(`zones say ${got}, the frontier says ${expected}`);
    expectNotExhausted(byZones);
    count(counts, byZones);
    return outcomeOf(byZones.verdict);
  };
}

/** The percentage of histories that the `zones` engine decided. */
export function shareOfZones(counts: ByEngine): number {
  let all = 0;
  let byZones = 0;
  for (const [what, times] of counts) {
    all += times;
    if (what.startsWith('streaming zones')) byZones += times;
  }
  return (100 * byZones) / all;
}

function count(counts: ByEngine, { engine, verdict }: StreamResult): void {
  const what = `${engine}: ${verdict}`;
  counts.set(what, (counts.get(what) ?? 0) + 1);
}

/**
 * The models that are tested with shorter histories. In a queue or list, the order of concurrent
 * writes stays unknown for long, so a streaming check must track very many orders.
 */
const ORDERED = ['fifo-queue', 'list-append'];

/** Draws the parameters of a history that is long enough for several streaming cuts. */
export function longPlan(model: string): (chance: Chance) => RunPlan {
  return (chance) => {
    const plan = { ...smallPlan(model, chance), wrongAnswers: chance.pick([0, 0, 2]) };
    if (ORDERED.includes(model)) {
      const clients = Math.min(plan.clients, 3);
      return {
        ...plan,
        clients,
        crashes: 0,
        wrongAnswers: chance.pick([0, 5]),
        operations: 12 + chance.int(12),
      };
    }
    return { ...plan, crashes: chance.pick([0, 0, 4]), operations: 30 + chance.int(50) };
  };
}
