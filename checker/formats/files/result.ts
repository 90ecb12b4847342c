import { ModelError } from '../../core/models/custom-model.ts';
import { ArgumentError } from '../../criteria.ts';
import type {
  CheckResult,
  CheckVerdict,
  Counterexample,
  Paired,
  StreamResult,
  StreamViolation,
} from '../../index.ts';
import type { WatchResult } from '../../other-criteria/watches/check-watches.ts';
import { FileFormatError } from '../file-format-error.ts';
import type { ReadingNotes } from '../reading/notes.ts';
import type { FormatName } from '../records/format.ts';
import type { Evidence } from './evidence.ts';

/** The result for one history. It has a `result` property only if the history was checked. */
export type FileResult = HistorySource & (CheckedHistory | UncheckedHistory);

/** The files that a history came from. */
export interface HistorySource {
  /** The file, or the first of several. */
  readonly file: string;
  /** All files of the history, if it has several. */
  readonly files?: readonly string[];
  /** A message that tells the user why the files were merged, or why a file was checked alone. */
  readonly reading?: string;
}

/** A history that could not be checked. */
export interface UncheckedHistory {
  /** `refused`: the input is invalid. `error`: the checker itself failed. */
  readonly verdict: 'refused' | 'error';
  /** The error message. */
  readonly problem: string;
  /** The thrown error: a FileFormatError if a file is malformed. */
  readonly error: unknown;
}

/** A history that was read and checked. */
export interface CheckedHistory {
  /**
   * Equals `result.verdict`, with two exceptions: `valid` becomes `inconclusive` if no operation
   * was answered or if all events have the same time, and `violation` if a watch got a wrong event.
   */
  readonly verdict: CheckVerdict;
  readonly result: CheckResult | StreamResult;
  /** Only if the folder of the history has watches, and they were checked. @internal */
  readonly watches?: WatchResult;
  /** The operations that were checked. Null with `stream`, which does not keep them. */
  readonly history: Paired | null;
  readonly format: FormatName;
  /** Whether an incomplete last line was ignored. */
  readonly truncated: boolean;
  /** Whether the keys were taken from the `[key value]` tuples of `jepsen.independent`. */
  readonly independent: boolean;
  /** The number of log entries that were skipped because they are not events. */
  readonly skipped: number;
  /**
   * The time unit that the reader assumed and the user should verify, such as
   * `milliseconds since 1970`. Null if there is nothing to verify.
   */
  readonly timeUnit: string | null;
  /** What the reader guessed or ignored. Show this with the verdict. */
  readonly notes: ReadingNotes;
  readonly evidence: Evidence;
  /** The time spent reading. `result.durationMs` is the time spent checking. */
  readonly readMs: number;
  /** `FILE:LINE` of the violating operation's call. Set only if the history has several files. */
  readonly calledAt?: string;
  /**
   * The line number of the violating operation's call. It may be omitted if the file has one event
   * per line, because the event's index then gives the line.
   */
  readonly calledInLine?: number;
  readonly details: ViolationDetails;
}

/** Facts that help to explain a violation. @internal */
interface ViolationDetails {
  /** Whether events have times. If not, the explanation refers to events by their numbers. */
  readonly hasTimes: boolean;
  /**
   * Whether clients appended strings to the violating key and read a string back. This suggests the
   * wrong model: `kv` appends to lists, not to strings.
   */
  readonly readsAppendedStrings: boolean;
  /** For transactions: the explanation of the anomaly, with one line for each dependency. */
  readonly anomalyLines: readonly string[];
}

/** A stream has a `violation`, with or without a counterexample. */
export function findViolation(
  result: CheckResult | StreamResult,
): Counterexample | StreamViolation | null {
  return 'violation' in result ? result.violation : result.counterexample;
}

/** Turns a thrown error into a result, so that the remaining files can still be checked. */
export function toFailure(file: string, error: unknown): HistorySource & UncheckedHistory {
  const isRefused = [FileFormatError, ArgumentError, ModelError].some(
    (kind) => error instanceof kind,
  );
  const problem = error instanceof Error ? error.message : String(error);
  return { file, verdict: isRefused ? 'refused' : 'error', problem, error };
}
