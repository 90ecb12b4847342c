import { stripColon } from '../../guarantees/guarantee-model.ts';
import { isList, sameJson } from '../../history/json.ts';
import { areSteps, kindOf, READ } from '../../history/steps.ts';
import type { Json, Paired } from '../../index.ts';
import { findingInFailure } from '../../models/failures.ts';
import { countError } from '../reading/notes.ts';
import { ACQUIRES, READS } from '../reading/vocabulary.ts';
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

/** The initial values of the models that do not start with null. */
const INITIAL_VALUES: Readonly<Record<string, Json>> = {
  counter: 0,
  'knossos-cas-register': 0,
  'porcupine-kv': '',
};
/** Only this many operations are searched for a tie: a call and a return with the same time. */
const MAX_SAMPLED_OPERATIONS = 10_000;

/** Collects the `Evidence` of a history, either answer by answer or all at once. */
export class EvidenceCounter {
  readonly evidence = {
    answers: 0,
    writtenValues: 0,
    acquisitions: 0,
    order: 'some' as Evidence['order'],
  };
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
    this.#defaultValue = INITIAL_VALUES[model] ?? null;
  }

  /** Counts one answered operation. An error like "not found" is an answer too: `isOk` is false. */
  add(f: string, key: string | null, isOk: boolean, input?: Json, output?: Json): void {
    const { evidence } = this;
    evidence.answers += 1;
    if (!isOk) return;
    if (ACQUIRES.includes(f)) evidence.acquisitions += 1;
    else if (this.#showsWritten(f, key, input, output ?? null)) evidence.writtenValues += 1;
    if (this.#model !== 'kv') return;
    if (f === 'append' && typeof input === 'string') this.#keysWithStringAppends.add(key);
    if (READS.includes(f) && typeof output === 'string') this.#keysWithStringReads.add(key);
  }

  /**
   * Returns the evidence for a whole history.
   *
   * @param needsOrder whether real-time order matters, as it does for linearizability
   */
  countHistory({ table }: Paired, needsOrder: boolean): Evidence {
    const ignored = new Map<string, number>();
    let [firstCall, firstReturn, lastCall, lastReturn] = [Infinity, Infinity, -1, -1];
    for (const { f, key, outcome, error, input, output, callAt, returnAt } of table) {
      if (outcome === 'fail' && !isAnswer(error)) {
        if (f === 'cas' && error !== undefined) countError(ignored, error);
        continue;
      }
      lastCall = Math.max(lastCall, callAt);
      if (outcome === 'info') continue;
      this.add(f, key, outcome === 'ok', input, output);
      firstCall = Math.min(firstCall, callAt);
      firstReturn = Math.min(firstReturn, returnAt);
      lastReturn = Math.max(lastReturn, returnAt);
    }
    const evidence = {
      ...this.evidence,
      ...(ignored.size > 0 && { ignoredCas: Object.fromEntries(ignored) }),
    };
    if (!needsOrder || evidence.answers < 2) return evidence;
    if (firstReturn < lastCall) return { ...evidence, hasTies: hasTies(table) };
    return { ...evidence, order: firstCall === lastReturn ? 'one time' : 'none' };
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
    if (f === 'contains') return output === true;
    if (f === 'cas')
      return output !== false && isList(input) && this.#isWritten(key, input[0] ?? null);
    return READS.includes(f) && this.#isWritten(key, output);
  }

  #isWritten(key: string | null, value: Json): boolean {
    if (value === null || (isList(value) && value.length === 0)) return false;
    const {
      initialValue = this.#defaultValue,
      initialValues = {},
      isInitialUnknown,
    } = this.#options;
    if (key !== null && Object.hasOwn(initialValues, key))
      return !sameJson(value, initialValues[key] ?? null);
    if (isInitialUnknown !== true) return !sameJson(value, initialValue);
    if (!this.#firstValues.has(key)) this.#firstValues.set(key, value);
    return !sameJson(value, this.#firstValues.get(key) ?? null);
  }
}

/** Whether the error of a failed operation reveals the object's state, as "not found" does. */
export function isAnswer(error: string | undefined): boolean {
  return error !== undefined && (findingInFailure(error) ?? 'maybe') !== 'maybe';
}

/** Whether the value is a step like `["poll",{"k":[[0,41]]}]`. */
function hasMessages(step: Json): boolean {
  if (!isList(step) || stripColon(step[0]) !== 'poll') return false;
  return Object.values(step[1] ?? {}).some((entries) => isList(entries) && entries.length > 0);
}

function hasTies({ length, callsAt, returnsAt }: Paired['table']): boolean {
  const returns = new Map<number | undefined, number>();
  const rows = Array.from({ length: Math.min(length, MAX_SAMPLED_OPERATIONS) }, (_, row) => row);
  for (const row of rows) returns.set(returnsAt[row], (returns.get(returnsAt[row]) ?? 0) + 1);
  // An operation may be called and return at the same time. Do not count it as tied with itself.
  return rows.some(
    (row) => (returns.get(callsAt[row]) ?? 0) > Number(callsAt[row] === returnsAt[row]),
  );
}
