import { isList, sameJson } from '../../core/history/json.ts';
import { areSteps, kindOf, READ } from '../../core/history/steps.ts';
import { parseYesNo } from '../../core/models/answer-meanings.ts';
import { findingInFailure } from '../../core/models/failures.ts';
import { namedModels } from '../../core/models/index.ts';
import { isChanged } from '../../core/models/operation-table.ts';
import type { Json, Operation } from '../../index.ts';
import { stripColon } from '../../other-criteria/guarantees/guarantee-model.ts';
import { countError } from '../reading/notes.ts';
import { ACQUIRES, findAnswerKind, isAttempt, READS } from '../reading/vocabulary.ts';
import { NameCache } from '../values/name-cache.ts';
import type { CheckFilesOptions } from './options.ts';

/**
 * Statistics that show how much a `valid` verdict is worth. For example, if no read ever returned a
 * written value, even a broken store would pass.
 */
export interface Evidence {
  /** The number of operations that were answered. */
  readonly answers: number;
  /** The number of answers that contain a value that some client wrote. */
  readonly writtenValues: number;
  /** The number of answers that granted a lock. */
  readonly acquisitions: number;
  /**
   * How much the timestamps say about the order of operations:
   *
   * - `some`: at least one operation returned before another was called
   * - `none`: all operations overlap
   * - `one time`: all events have the same timestamp
   */
  readonly order: 'some' | 'none' | 'one time';
  /** Whether a coarse clock gave some call the same time as another operation's return. */
  readonly hasTies?: boolean;
  /**
   * Counts the failed `cas` operations that the check ignored, by error text: `{ E42: 3 }`. The
   * user should see these texts, because `E42` may really mean "the comparison failed".
   */
  readonly ignoredCas?: Readonly<Record<string, number>>;
}

/** Only this many operations are searched for a tie: a call and a return with the same time. */
const MAX_SAMPLED_OPERATIONS = 10_000;

/** Collects the `Evidence` of a history from its operations. */
export class EvidenceCounter {
  answers = 0;
  #writtenValues = 0;
  #acquisitions = 0;
  #firstCall = Number.POSITIVE_INFINITY;
  #firstReturn = Number.POSITIVE_INFINITY;
  #lastCall = Number.NEGATIVE_INFINITY;
  #lastReturn = Number.NEGATIVE_INFINITY;
  readonly #sampledCalls: number[] = [];
  readonly #sampledReturns: number[] = [];
  readonly #ignoredCas = new Map<string, number>();
  readonly #kinds = new NameCache((f) => ({
    isAcquire: ACQUIRES.includes(f),
    isRead: READS.includes(f),
    kind: findAnswerKind(f),
  }));
  readonly #model: string;
  readonly #options: CheckFilesOptions;
  readonly #defaultValue: Json;
  /** The first value read from each key. Used only if initial values are unknown. */
  readonly #firstValues = new Map<string | null, Json>();
  readonly #keysWithStringAppends = new Set<string | null>();
  readonly #keysWithStringReads = new Set<string | null>();

  constructor(model: string, options: CheckFilesOptions) {
    this.#model = model;
    this.#options = options;
    const known = namedModels.find(({ name }) => name === model);
    this.#defaultValue = known?.objectionToInitial === undefined ? null : known.init();
  }

  add(operation: Operation): void {
    const { f, key, outcome, error, input, output, callAt, returnAt } = operation;
    if (this.#sampledCalls.length < MAX_SAMPLED_OPERATIONS) {
      this.#sampledCalls.push(callAt);
      this.#sampledReturns.push(returnAt);
    }
    if (outcome === 'fail' && !isAnswer(error)) {
      if (f === 'cas' && error !== undefined) countError(this.#ignoredCas, error);
      return;
    }
    this.#lastCall = Math.max(this.#lastCall, callAt);
    if (outcome === 'info') return;
    this.answers += 1;
    this.#firstCall = Math.min(this.#firstCall, callAt);
    this.#firstReturn = Math.min(this.#firstReturn, returnAt);
    this.#lastReturn = Math.max(this.#lastReturn, returnAt);
    if (outcome !== 'ok') return;
    if (this.#kinds.get(f).isAcquire)
      this.#acquisitions += Number(!isAttempt(f) || parseYesNo(output) !== false);
    else if (this.#showsWritten(f, key, input, output ?? null)) this.#writtenValues += 1;
    if (this.#model !== 'kv') return;
    if (f === 'append' && typeof input === 'string') this.#keysWithStringAppends.add(key);
    if (READS.includes(f) && typeof output === 'string') this.#keysWithStringReads.add(key);
  }

  /** @param needsOrder whether real-time order matters, as it does for linearizability */
  finish(needsOrder: boolean): Evidence {
    const evidence = {
      answers: this.answers,
      writtenValues: this.#writtenValues,
      acquisitions: this.#acquisitions,
      order: 'some',
      ...(this.#ignoredCas.size > 0 && { ignoredCas: Object.fromEntries(this.#ignoredCas) }),
    } as const;
    if (!needsOrder || this.answers < 2) return evidence;
    if (this.#firstReturn < this.#lastCall)
      return { ...evidence, hasTies: hasTies(this.#sampledCalls, this.#sampledReturns) };
    return { ...evidence, order: this.#firstCall === this.#lastReturn ? 'one time' : 'none' };
  }

  /**
   * Whether clients appended strings to the violating key and read a string back. If so, the user
   * probably chose the wrong model: `kv` appends to lists, not to strings.
   */
  readsAppendedStrings(violation: { readonly key: string | null } | null): boolean {
    if (violation === null) return false;
    const { key } = violation;
    return this.#keysWithStringAppends.has(key) && this.#keysWithStringReads.has(key);
  }

  #showsWritten(f: string, key: string | null, input: Json | undefined, output: Json): boolean {
    if (areSteps(output)) {
      return output.some((step) => kindOf(step) === READ && this.#isWritten(null, step[2] ?? null));
    }
    if (this.#model === 'kafka') return isList(output) && output.some(hasMessages);
    const { isRead, kind } = this.#kinds.get(f);
    if (isRead) return this.#isWritten(key, output);
    if (kind === 'present') return output === true;
    if (kind === 'swapped')
      return output !== false && isList(input) && this.#isWritten(key, input[0] ?? null);
    // An add that changed a set has found nothing in it.
    if (kind === 'changed')
      return f !== 'add' && (isChanged(output) || (output === 1 && input !== 1));
    if (kind === 'after') return output !== input;
    return kind === 'before' && this.#isWritten(key, output);
  }

  #isWritten(key: string | null, value: Json): boolean {
    if (value === null || (isList(value) && value.length === 0)) return false;
    const { initialValue = this.#defaultValue, initialValues, isInitialUnknown } = this.#options;
    if (key !== null && initialValues !== undefined && Object.hasOwn(initialValues, key))
      return !sameJson(value, initialValues[key] ?? null);
    if (isInitialUnknown !== true) return !sameJson(value, initialValue);
    if (!this.#firstValues.has(key)) this.#firstValues.set(key, value);
    return !sameJson(value, this.#firstValues.get(key) ?? null);
  }
}

/** Whether the error of a failed operation reveals the object's state, as "not found" does. */
function isAnswer(error: string | undefined): boolean {
  return error !== undefined && (findingInFailure(error) ?? 'maybe') !== 'maybe';
}

/** Whether the value is a step like `["poll",{"k":[[0,41]]}]`. */
function hasMessages(step: Json): boolean {
  if (!isList(step) || stripColon(step[0]) !== 'poll') return false;
  return Object.values(step[1] ?? {}).some((entries) => isList(entries) && entries.length > 0);
}

function hasTies(callsAt: readonly number[], returnsAt: readonly number[]): boolean {
  const returns = new Map<number, number>();
  for (const returnAt of returnsAt) returns.set(returnAt, (returns.get(returnAt) ?? 0) + 1);
  // An operation may be called and return at the same time. Do not count it as tied with itself.
  return callsAt.some((at, row) => (returns.get(at) ?? 0) > Number(at === returnsAt[row]));
}
