import { HistoryError } from '../../core/history/history-error.ts';
import type { Meaning, Operation } from '../../core/history/operation.ts';
import { AnswerSummary, FLAG, parseFlag } from '../../core/models/answer-meanings.ts';
import {
  ACKNOWLEDGEMENT,
  applyMeaning,
  combineMeanings,
  getOperations,
  listOpenWrites,
  mayAcknowledge,
  summarizeAnswer,
  YES_OR_NO,
} from '../../core/models/answer-readings.ts';
import { interpret, rewrite } from '../../core/models/interpret.ts';
import type { Model } from '../../core/models/model.ts';
import type { DeclaredOperations } from '../../core/models/operation-table.ts';
import { describeRefusal } from '../../core/models/refusal.ts';
import type { CompletionVariant, ReadingSet, StreamedOperation } from './invocations.ts';
import type { PartitionStream } from './partition-stream.ts';

/** What ended some readings: a violation of an object, or an answer that does not fit them. */
interface Ending {
  readonly readings: ReadingSet;
  readonly cause: PartitionStream | HistoryError;
}

/** One meaning of a write's answers, and the readings that assume it. */
interface Choice {
  readonly meaning: string;
  readonly readings: ReadingSet;
}

/**
 * The ways to read the answers of writes in a stream. A delete's `true` is a yes only if some
 * delete answers `false`, and a stream cannot look ahead. So it follows every reading until that
 * fails, which a wrong one usually does at once. In the end, the readings that `check` would choose
 * count.
 */
export class Readings {
  /** The readings that have not ended. */
  open: ReadingSet;
  readonly #all: ReadingSet;
  readonly #model: Model;
  readonly #operations: DeclaredOperations;
  readonly #summary: AnswerSummary;
  readonly #choices = new Map<string, readonly Choice[]>();
  /** In the order in which they happened. */
  readonly #endings: Ending[] = [];

  constructor(model: Model) {
    this.#model = model;
    this.#operations = getOperations(model);
    this.#summary = new AnswerSummary(this.#operations);
    const attempts = [...this.#operations.keys()].filter((f) => this.#isAttempt(f));
    const writes = [...listOpenWrites(this.#operations), ...attempts];
    const all = combineMeanings(writes, (f) => this.#listPossible(f));
    if (all.length > 31) throw new Error('internal error: the readings do not fit into a bit set');
    for (const f of writes) {
      const choices = this.#listPossible(f).map((meaning) => ({
        meaning,
        readings: all.reduce(
          (set, reading, bit) => (reading.get(f) === meaning ? set | (1 << bit) : set),
          0,
        ),
      }));
      this.#choices.set(f, choices);
    }
    this.#all = 2 ** all.length - 1;
    this.open = this.#all;
  }

  /** The readings that `check` would choose for the answers so far. */
  get chosen(): ReadingSet {
    let chosen = this.#all;
    for (const [f, choices] of this.#choices) {
      const meanings = this.#summary.listMeanings(f);
      for (const { meaning, readings } of choices)
        if (!meanings.includes(meaning)) chosen &= ~readings;
    }
    return chosen;
  }

  addCall({ f, input }: Operation): void {
    this.#summary.addCall(f, input);
  }

  /**
   * Replaces `invocation.operation` with its meaning in the model, and sets `variants` if that
   * depends on the reading. For example, a dequeue that failed with `empty` becomes one that
   * returned null.
   *
   * @throws HistoryError if the operation fits no reading
   */
  interpret(invocation: StreamedOperation): void {
    const { operation: recorded, line } = invocation;
    const choices = this.#choices.get(recorded.f);
    summarizeAnswer(this.#summary, recorded);
    if (parseFlag(recorded.output) !== undefined) this.#refuseFlag(invocation);
    if (choices === undefined || this.#isPlain(recorded, choices)) {
      const operation = this.#validate(invocation, recorded);
      if (operation instanceof HistoryError) throw operation;
      invocation.operation = operation;
      return;
    }
    const variants: CompletionVariant[] = [];
    let unchanged: CompletionVariant | undefined;
    for (const { meaning, readings } of choices) {
      if ((readings & this.open) === 0) continue;
      const meant = applyMeaning(recorded, meaning, this.#operations);
      if (meant === recorded && unchanged !== undefined) {
        unchanged.readings |= readings;
        continue;
      }
      const operation =
        meaning === ACKNOWLEDGEMENT && this.#saysMore(recorded)
          ? this.#refuse(invocation)
          : this.#validate(invocation, meant);
      if (operation instanceof HistoryError) this.end(readings, operation);
      else {
        variants.push({ readings, operation, line, isCompleted: true });
        if (meant === recorded) unchanged = variants.at(-1);
      }
    }
    invocation.operation = variants[0]?.operation ?? recorded;
    if (variants.length > 1) invocation.variants = variants;
  }

  /** Ends those of the readings that are still open. */
  end(readings: ReadingSet, cause: Ending['cause']): void {
    if ((readings & this.open) !== 0) this.#endings.push({ readings: readings & this.open, cause });
    this.open &= ~readings;
  }

  /**
   * Returns the violation of the chosen reading that lasted longest, or null if one is still open.
   *
   * @throws HistoryError if the answers fit no reading
   */
  findViolation(): PartitionStream | null {
    const { chosen } = this;
    if ((chosen & this.open) !== 0) return null;
    const ending =
      this.#endings.findLast(({ readings }) => (readings & chosen) !== 0) ??
      this.#endings.findLast(({ cause }) => cause instanceof HistoryError) ??
      this.#endings.at(-1);
    if (ending?.cause instanceof HistoryError) throw ending.cause;
    return ending?.cause ?? null;
  }

  /**
   * A stream follows flags only for attempts. For all writes, that would make too many readings.
   *
   * @throws HistoryError if the answers of another operation are flags
   */
  #refuseFlag({ operation: { f, id }, line }: StreamedOperation): void {
    if (this.#isAttempt(f) || !this.#summary.isFlag(f)) return;
    const problem = `${f} answers yes or no in a way that only the whole history shows; check the history as a whole`;
    throw new HistoryError(line, id, problem);
  }

  /** Whether the operation only tries, as `put-if-absent` and `try-acquire` do. */
  #isAttempt(f: string): boolean {
    return this.#operations.get(f)?.refusal !== undefined;
  }

  /** Whether all open readings take a write as it was recorded, as they do for most. */
  #isPlain({ input, output }: Operation, choices: readonly Choice[]): boolean {
    if (output === undefined) return true;
    const acknowledging = (choices[0] as Choice).readings;
    return (this.open & ~acknowledging) === 0 && mayAcknowledge(input, output);
  }

  #listPossible(f: string): string[] {
    if (this.#isAttempt(f)) return [f, FLAG];
    const yesOrNo = this.#operations.get(f)?.answer === 'none' ? [] : [YES_OR_NO];
    return [ACKNOWLEDGEMENT, ...yesOrNo, ...this.#summary.listForms(f)];
  }

  #saysMore({ f, input, output }: Operation): boolean {
    return (
      !mayAcknowledge(input, output) && !this.#summary.listMeanings(f).includes(ACKNOWLEDGEMENT)
    );
  }

  /** The error for an answer that is no acknowledgement, in case no other meaning is chosen. */
  #refuse(invocation: StreamedOperation): HistoryError {
    const { operation, line } = invocation;
    const refusal = this.#validate(invocation, operation);
    if (refusal instanceof HistoryError) return refusal;
    const problem = `later answers change what this answer of ${operation.f} means, and a stream cannot go back; check the history as a whole`;
    return new HistoryError(line, operation.id, problem);
  }

  #validate(
    { operation: recorded, line }: StreamedOperation,
    meant: Meaning,
  ): Operation | HistoryError {
    const operation = interpret(this.#model, rewrite(recorded, meant));
    const problem = this.#model.objection(operation);
    if (problem === null) return operation;
    return new HistoryError(line, recorded.id, describeRefusal(this.#model, recorded, problem));
  }
}
