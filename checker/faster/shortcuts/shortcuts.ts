import type { Json } from '../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../core/history/json.ts';
import { pickByIds } from '../../core/history/table/positions-by-id.ts';
import { listStartValues } from '../../core/models/growing-states.ts';
import type { Simplified } from '../../core/models/hints.ts';
import { isBuiltIn } from '../../core/models/index.ts';
import type { Model } from '../../core/models/model.ts';
import { registerHolding } from '../../core/models/register/facts.ts';
import { finish } from '../../core/search/budget.ts';
import { beginSearch } from '../../core/search/search.ts';
import { followDecision } from '../../verdict/strategies/searches.ts';
import {
  ContradictionError,
  type ProvenRefutation,
  type Task,
  type Work,
} from '../../verdict/strategies/strategy.ts';
import { decideByValue } from './one-value.ts';
import { type RefutedWindow, Windows } from './windows.ts';

/** Each attempt gets twice the steps of the last. It does not yield, so it must stay short. */
const STEPS = { first: 20_000, max: 200_000 };
/** The searches count as stuck if they get no further while the windows pause this long. */
const STEPS_TO_WAIT = 3_000;

/** Checks each element of a set or list separately, with ever more steps. */
export function* searchEachValue(task: Task): Work {
  const { subject, context, progress } = task;
  for (let steps = STEPS.first; progress.search?.status === 'running'; steps *= 2) {
    const decision = decideByValue(
      subject.operations,
      context.model,
      Math.min(steps, STEPS.max),
      task.hasTime,
    );
    if (decision !== null) return yield* followDecision(task, 'one value', decision);
    if (steps >= STEPS.max || context.model.restrict === undefined) break;
    yield steps;
  }
  return null;
}

/** Looks for a few consecutive operations without an order, where the searches are stuck. */
export function* searchWindows(task: Task): Work {
  const { progress } = task;
  let finder: WindowFinder | undefined;
  let lastAt = Number.NaN;
  let steps = STEPS.first;
  while (progress.search?.status === 'running') {
    const stuckAt = Math.max(
      progress.search.furthest.violatingOperation?.returnAt ?? Number.NEGATIVE_INFINITY,
      progress.dive?.stuckAt?.returnAt ?? Number.NEGATIVE_INFINITY,
    );
    if (stuckAt !== lastAt) {
      lastAt = stuckAt;
      steps = STEPS.first;
      yield STEPS_TO_WAIT;
      continue;
    }
    finder ??= new WindowFinder(task);
    const found = finder.refute(stuckAt, null, Math.min(steps, STEPS.max));
    if (found !== null) return found;
    yield steps;
    steps *= 2;
  }
  return null;
}

/**
 * Looks for a proof with few operations, which are much faster to minimize than a long history.
 *
 * @param stuckId the id of the first answer for which no order was found
 * @param refutedAt the time by which the violation is certain
 */
export function findSmallProof(
  task: Task,
  stuckId: number | null,
  refutedAt: number,
): ProvenRefutation | null {
  const stuck = task.subject.operations.find(({ id }) => id === stuckId);
  const inWindow = stuck && new WindowFinder(task).refute(stuck.returnAt, refutedAt, STEPS.max);
  if (inWindow) return inWindow;
  const decision = decideByValue(
    task.subject.operations,
    task.context.model,
    STEPS.max,
    task.hasTime,
  );
  const outcome = decision && finish(followDecision(task, 'one value', decision), task.hasTime);
  return outcome?.kind === 'proof' ? outcome : null;
}

/** Looks for a violation in small windows of an object's history. */
class WindowFinder {
  readonly #task: Task;
  readonly #simpler: Simplified | null;
  readonly #windows: Windows;

  constructor(task: Task) {
    const { model } = task.context;
    const { operations } = task.subject;
    const simpler = model.simplify?.(operations, model.init()) ?? null;
    this.#task = task;
    this.#simpler = simpler;
    this.#windows = simpler
      ? new Windows(model, simpler.operations, task.hasTime, narrowStates(simpler.states, model))
      : new Windows(model, operations, task.hasTime);
  }

  /** @param refutedAt null if it is not certain yet that there is a violation */
  refute(stuckAt: number, refutedAt: number | null, maxSteps: number): ProvenRefutation | null {
    let found = this.#windows.refuteUntil(stuckAt, maxSteps);
    // Pruning uses later answers, so a wrong answer after `stuckAt` may be what stopped the search.
    const laterAt = refutedAt ?? this.#task.progress.search?.lookedAheadTo ?? stuckAt;
    if (laterAt > stuckAt) found ??= this.#windows.refuteUntil(laterAt, maxSteps);
    if (refutedAt === null) found ??= this.#windows.refuteAfter(stuckAt, maxSteps);
    if (found === null) return null;
    const starts = [found.model.init()];
    const proof = beginSearch(found.operations, found.model, this.#task.context.memory, { starts });
    // It needs no limit, because the same operations have just been refuted in a few steps.
    const status = proof.run(Number.POSITIVE_INFINITY);
    if (status === 'found') throw new ContradictionError('a refuted window has an order');
    if (status !== 'refuted') return null;
    const window = this.#restoreCulprits(found);
    return { kind: 'proof', proof, operations: found.operations, window, orderedUntil: stuckAt };
  }

  /**
   * Translates operations that `model.simplify` rewrote back into the original ones. This can add
   * operations: append(2) was rewritten only because a read returned [1, 2], so that read is
   * needed.
   */
  #restoreCulprits(window: RefutedWindow): RefutedWindow {
    if (this.#simpler === null) return window;
    const ids = this.#simpler.withSources(window.culprits.map(({ id }) => id));
    const culprits = pickByIds(this.#task.rows, ids);
    const minimal = window.minimal && culprits.length === window.culprits.length;
    return { ...window, culprits, minimal, isSimplified: true };
  }
}

/** The built-in models simplify to a register, where only the values that a window names matter. */
function narrowStates(states: readonly Json[], model: Model): Model['startsFor'] {
  if (!isBuiltIn(model)) return () => states;
  const reachable = new Set(states.map(jsonKey));
  return (operations) => {
    const asked = new Set(
      operations.map((operation) => jsonKey(registerHolding.asksFor(operation) ?? null)),
    );
    const isImpossible = (key: JsonKey) => asked.has(key) && !reachable.has(key);
    return listStartValues(operations).filter((value) => !isImpossible(jsonKey(value)));
  };
}
