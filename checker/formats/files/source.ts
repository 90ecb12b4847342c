import type { Checked, Criterion } from '../../criteria.ts';
import type { Paired, StreamResult } from '../../index.ts';
import type { FileFacts } from '../event-stream.ts';
import type { FileLocation } from '../file-format-error.ts';
import type { Reading } from '../reading/reading.ts';
import type { EventTimes } from '../values/event-times.ts';
import type { EvidenceCounter } from './evidence.ts';

export type TimedFile = FileFacts & { readonly times: EventTimes };

/** Where a history comes from: files that are in memory, or a stream that keeps nothing. */
export interface Source {
  readonly reading: Reading;
  /** What is known about the files. For a stream, this grows during `check`. */
  listFiles(): readonly [TimedFile, ...TimedFile[]];
  /** Whether the files have been read before `check`. */
  readonly isRead: boolean;
  /** Reads what is left, and checks it. Call this only once. */
  check(timeLimitMs: number): Promise<SourceCheck>;
  /** The same files read in another way. Null if they can be read only once. */
  readonly reread: ((reading: Reading) => Promise<Source>) | null;
}

/** The check of a history as it was read. The reader may have guessed wrong. */
export interface SourceCheck extends Omit<Checked, 'result'> {
  readonly result: Checked['result'] | StreamResult;
  readonly criterion: Criterion;
  readonly history: Paired | null;
  /** The time of the last call. Null if the history has no times. */
  readonly lastNs: number | null;
  readonly readMs: number;
  locate(event: number): FileLocation;
  countEvidence(): EvidenceCounter;
  /** Counts the answers before the first wrong one, or all if none is wrong. */
  countExplained(): number;
}
