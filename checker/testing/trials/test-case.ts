import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { paired } from '../../core/history/operations.ts';
import type { Paired } from '../../core/history/paired.ts';
import { listReadings } from '../../core/models/answer-readings.ts';
import { interpret } from '../../core/models/interpret.ts';
import type { Model } from '../../core/models/model.ts';
import type { Subject } from '../../faster/engines/engine.ts';
import { hasAnswer } from '../../replay.ts';
import type { CheckResult, CheckVerdict } from '../../result.ts';
import { selectCandidates } from '../../verdict/partition/partition.ts';
import { tryOrders } from '../brute-force/try-orders.ts';
import { testOf } from '../histories/model-tests.ts';
import type { Spec } from '../histories/spec.ts';

/**
 * A history of one object, with the derived data that trials (randomized tests) need. Each value is
 * computed on first use, and then shared by all trials.
 */
export class TestCase {
  readonly history: readonly HistoryEvent[];
  readonly model: Model;
  readonly spec: Spec;
  #paired: Paired | undefined;
  #operations: readonly Operation[] | undefined;
  #subject: Subject | undefined;
  #answer: 'valid' | 'violation' | undefined;
  #checked: CheckResult | undefined;

  constructor(history: readonly HistoryEvent[], model: Model) {
    this.history = history;
    this.model = model;
    this.spec = testOf(model.name).spec;
  }

  /** The history with each invoke paired to its completion. Cached, so that pairing runs once. */
  get paired(): Paired {
    this.#paired ??= listReadings(paired(this.history), this.model)[0] as Paired;
    return this.#paired;
  }

  /** All operations, each converted by the model's `interpret` function. */
  get operations(): readonly Operation[] {
    this.#operations ??= this.paired.table.list.map((operation) =>
      interpret(this.model, operation),
    );
    return this.#operations;
  }

  /** The history in the form that an engine takes as input. */
  get subject(): Subject {
    this.#subject ??= {
      key: null,
      operations: selectCandidates(this.operations, this.model),
      clock: this.paired.clock,
    };
    return this.#subject;
  }

  /** The verdict of brute force. */
  get answer(): 'valid' | 'violation' {
    this.#answer ??= tryOrders(this.operations, this.spec) ? 'valid' : 'violation';
    return this.#answer;
  }

  /** The verdict that `check` must give. A history without answers is inconclusive. */
  get expected(): CheckVerdict {
    return this.operations.some(hasAnswer) ? this.answer : 'inconclusive';
  }

  /** The result of `check`. Its counterexample is not minimized, and so may be large. */
  get checked(): CheckResult {
    this.#checked ??= check(this.paired, this.model, { minimizingMs: 0 });
    return this.#checked;
  }
}
