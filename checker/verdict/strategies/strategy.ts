import type { Operation } from '../../core/history/operation.ts';
import type { Rows } from '../../core/history/table/rows.ts';
import type { Model } from '../../core/models/model.ts';
import type { Search } from '../../core/search/search.ts';
import type { Engine, EngineViolation, Subject } from '../../faster/engines/engine.ts';
import type { RefutedWindow } from '../../faster/shortcuts/windows.ts';
import type { BestFirstSearch } from '../../faster/timeouts/best-first.ts';
import type { TimeoutViolation } from '../../faster/timeouts/obstacle.ts';
import type { InfoOperations } from '../../faster/timeouts/schedule.ts';
import type { Memory } from '../../memory.ts';

/**
 * One way to decide an object. The unit of work is a *step*: one try of an operation, or one call
 * of the model. Unlike time, steps are the same on every machine, so the same strategy wins
 * everywhere.
 */
export interface Strategy {
  readonly name: string;
  /** It begins when a strategy with share 1 has taken this many steps. Infinity means never. */
  startsAfter(task: Task): number;
  /** Its steps for each step of a strategy with share 1. With Infinity, the others wait for it. */
  share(task: Task): number;
  decide(task: Task): Work;
}

/** Yields the steps that it has just taken, and returns null if it cannot decide. */
export type Work<Result = StrategyOutcome> = Generator<number, Result | null>;

/** The steps between two yields. A time limit is exceeded by at most this much work. */
export const STEPS_PER_YIELD = 50;

/** What all objects of a check share. */
export interface CheckContext {
  readonly model: Model;
  readonly memory: Memory;
  readonly engines: readonly Engine[];
  /** Without them, no strategy for timeouts runs. */
  readonly timeouts?: InfoOperations;
}

/** One object to decide, and how far the strategies have got with it. */
export interface Task {
  readonly subject: Subject;
  /** All operations in the order of their calls, including failed ones. */
  readonly rows: Rows;
  readonly context: CheckContext;
  readonly progress: SharedSearches;
  /** True until the time limit of the check. Work that does not yield must ask it. */
  readonly hasTime: () => boolean;
}

/** What the strategies of one object share about their work so far. */
export interface SharedSearches {
  /** The name of an engine whose violation is not confirmed yet. */
  unconfirmed?: string;
  search?: Search;
  dive?: BestFirstSearch;
  /** The last sweep that found no order, and its limit on lateness. */
  sweep?: { readonly search: BestFirstSearch; readonly lateness: number };
}

export type StrategyOutcome = FoundOrder | Refutation;

/** The outcome of a strategy that has found a linearization. It is still to be verified. */
export interface FoundOrder {
  readonly kind: 'order';
  readonly engine: string;
  /** The ids of the operations. */
  readonly order: readonly number[];
}

/** The object has no linearization. */
export type Refutation = ProvenRefutation | TimeoutViolation;

/** Some of the object's operations, and the proof that they have no order. */
export interface ProvenRefutation {
  readonly kind: 'proof';
  readonly proof: RefutationPoint;
  /** In call order. A read of a set or list may be reduced to the elements that matter. */
  readonly operations: readonly Operation[];
  /** Set if an engine has blamed these operations. */
  readonly violation?: EngineViolation;
  /** Set if they have no order from any start state. */
  readonly window?: RefutedWindow;
  /** With a window: the time up to which the history is known to be linearizable. */
  readonly orderedUntil?: number;
}

/** Where some operations stop having an order. A search that has refuted them is such a proof. */
export type RefutationPoint = Pick<
  Search,
  'violatingOperation' | 'refutedAt' | 'mayStopEarly' | 'longestOrder' | 'answersExplained'
>;

/** A bug in this checker: two of its methods disagree, so there is no verdict. */
export class ContradictionError extends Error {
  constructor(message: string) {
    super(`internal error: ${message}`);
  }
}
