import { countWord } from '../../../checker/formats/reading/notes.ts';
import { ACQUIRES, READS } from '../../../checker/formats/reading/vocabulary.ts';
import { isList, sameJson } from '../../../checker/history/json.ts';
import type { Paired } from '../../../checker/history/pairing.ts';
import { areSteps, kindOf, READ } from '../../../checker/history/steps.ts';
import type { Json } from '../../../checker/index.ts';
import { findingInFailure } from '../../../checker/models/failures.ts';
import type { ModelOptions } from './model-for.ts';

/** What a `valid` rests on. A history in which no answer depends on an earlier operation passes with any store. */
export interface Evidence {
  /** How many operations were answered. */
  readonly answers: number;
  /** How many of these answers showed a value that a client had written. */
  readonly writtenValues: number;
  /** How many granted a lock, which has no values. */
  readonly acquisitions: number;
  /** `none`: no operation ended before another began. `one time`: all even have the same time. */
  readonly order: 'some' | 'none' | 'one time';
  /** Whether a call has the same time as another operation's return. A finer clock might have ordered them. */
  readonly hasTies?: boolean;
  /** The errors of each `cas` that failed and is ignored, with their numbers. One may mean a mismatch. */
  readonly ignoredCas?: Readonly<Record<string, number>>;
}

/** In these models, 0 is what an object starts with. */
const START_AT_ZERO = ['counter', 'knossos-cas-register'];
/** So many operations show whether a clock is coarse. */
const MAX_SAMPLED = 10_000;

/** Counts the answers of a history. */
export class EvidenceCounter {
  readonly evidence = {
    answers: 0,
    writtenValues: 0,
    acquisitions: 0,
    order: 'some' as Evidence['order'],
  };
  readonly #options: ModelOptions;
  readonly #empty: Json;
  /** What each key was first seen to hold, if that is not known. */
  readonly #firstValues = new Map<string | null, Json>();

  constructor(model: string, options: ModelOptions) {
    this.#options = options;
    this.#empty = START_AT_ZERO.includes(model) ? 0 : model === 'porcupine-kv' ? '' : null;
  }

  /** Takes an operation that happened, or whose error is an answer. */
  add(f: string, key: string | null, isOk: boolean, input?: Json, output?: Json): void {
    const { evidence } = this;
    evidence.answers += 1;
    if (!isOk) return;
    if (ACQUIRES.includes(f)) evidence.acquisitions += 1;
    else if (this.#showsWritten(f, key, input, output ?? null)) evidence.writtenValues += 1;
  }

  #showsWritten(f: string, key: string | null, input: Json | undefined, output: Json): boolean {
    if (areSteps(output)) {
      return output.some((step) => kindOf(step) === READ && this.#isWritten(null, step[2] ?? null));
    }
    if (f === 'contains') return output === true;
    if (f === 'cas')
      return output !== false && isList(input) && this.#isWritten(key, input[0] ?? null);
    return READS.includes(f) && this.#isWritten(key, output);
  }

  #isWritten(key: string | null, value: Json): boolean {
    if (value === null || (isList(value) && value.length === 0)) return false;
    const { initialValue = this.#empty, initialValues = {}, isInitialUnknown } = this.#options;
    if (key !== null && Object.hasOwn(initialValues, key))
      return !sameJson(value, initialValues[key] ?? null);
    if (isInitialUnknown !== true) return !sameJson(value, initialValue);
    if (!this.#firstValues.has(key)) this.#firstValues.set(key, value);
    return !sameJson(value, this.#firstValues.get(key) ?? null);
  }
}

/** @param needsOrder whether the order in time counts, as it does not for serializability */
export function findEvidence(
  { table }: Paired,
  model: string,
  options: ModelOptions,
  needsOrder: boolean,
): Evidence {
  const counter = new EvidenceCounter(model, options);
  const ignored = new Map<string, number>();
  let [firstCall, firstReturn, lastCall, lastReturn] = [Infinity, Infinity, -1, -1];
  for (const { f, key, outcome, error, input, output, callAt, returnAt } of table) {
    if (outcome === 'fail' && !isAnswer(error)) {
      if (f === 'cas' && error !== undefined) countWord(ignored, error);
      continue;
    }
    lastCall = Math.max(lastCall, callAt);
    if (outcome === 'info') continue;
    counter.add(f, key, outcome === 'ok', input, output);
    firstCall = Math.min(firstCall, callAt);
    firstReturn = Math.min(firstReturn, returnAt);
    lastReturn = Math.max(lastReturn, returnAt);
  }
  const evidence = {
    ...counter.evidence,
    ...(ignored.size > 0 && { ignoredCas: Object.fromEntries(ignored) }),
  };
  if (!needsOrder || evidence.answers < 2) return evidence;
  if (firstReturn < lastCall) return { ...evidence, hasTies: hasTies(table) };
  return { ...evidence, order: firstCall === lastReturn ? 'one time' : 'none' };
}

/** Whether the error of a failed operation says something about the object. */
export function isAnswer(error: string | undefined): boolean {
  return error !== undefined && (findingInFailure(error) ?? 'maybe') !== 'maybe';
}

function hasTies({ length, callsAt, returnsAt }: Paired['table']): boolean {
  const returns = new Map<number | undefined, number>();
  const rows = Array.from({ length: Math.min(length, MAX_SAMPLED) }, (_, row) => row);
  for (const row of rows) returns.set(returnsAt[row], (returns.get(returnsAt[row]) ?? 0) + 1);
  // An operation that takes no time does not meet itself.
  return rows.some(
    (row) => (returns.get(callsAt[row]) ?? 0) > Number(callsAt[row] === returnsAt[row]),
  );
}
