import { dirname, join } from 'node:path';
import type { HistoryEvent, Json } from '../../../checker/core/history/event.ts';
import {
  WATCHES_FILE,
  type WatchEnd,
  type WatchItem,
  type WatchRecord,
  type WatchRequest,
} from '../../../checker/other-criteria/watches/records.ts';
import type { Completion, Invocation } from '../../../workloads/workload.ts';
import { noteClientError } from '../../base/waits.ts';
import { JsonLines } from '../records/json-lines.ts';
import type { RunObservation } from '../records/records.ts';

/** How many operations had each outcome. */
export interface OutcomeCounts {
  ok: number;
  fail: number;
  info: number;
}

/** Where the records of a run go. */
export interface RecorderFiles {
  readonly history: string;
  readonly observations: string;
}

/**
 * Records a run in memory and, if it has files, on disk. It hands each line to the operating system
 * at once, so nothing recorded is lost if the harness is killed.
 */
export class RunRecorder {
  readonly events: HistoryEvent[] = [];
  readonly observations: RunObservation[] = [];
  readonly watches: WatchRecord[] = [];
  readonly counts: OutcomeCounts = { ok: 0, fail: 0, info: 0 };
  readonly #history: JsonLines | null;
  readonly #observed: JsonLines | null;
  readonly #files: RecorderFiles | null;
  #watched: JsonLines | null = null;
  readonly #nowNs: () => number;
  readonly #onEvent: (event: HistoryEvent) => void;

  /**
   * @param files overwritten if they exist; null: none
   * @param nowNs time since the start of the run, which must never decrease
   * @param onEvent called with each event of the history after it has been written
   * @throws HarnessError if a file cannot be written. Every method that records can throw it too.
   */
  constructor(
    files: RecorderFiles | null,
    nowNs: () => number,
    onEvent: (event: HistoryEvent) => void = () => {},
  ) {
    this.#history = files && new JsonLines(files.history);
    this.#observed = files && new JsonLines(files.observations);
    this.#files = files;
    this.#nowNs = nowNs;
    this.#onEvent = onEvent;
  }

  invoke(process: number, { f, key, value, 'final?': isFinal }: Invocation): void {
    const call = { f, ...(key !== undefined && { key }), value };
    this.#write({
      process,
      type: 'invoke',
      ...call,
      ...(isFinal === false && { 'final?': false }),
    });
  }

  complete(process: number, operation: Invocation, outcome: Completion): void {
    const { f, key } = operation;
    const { type, value, isRefused: _, lateAnswer: __, ...rest } = outcome;
    this.counts[type] += 1;
    if (rest.error !== undefined && rest.error !== 'mismatch') noteClientError(rest.error);
    this.#write({ process, type, f, ...(key !== undefined && { key }), value, ...rest });
  }

  /** Adds a fault or a phase to the history, for tools that read only the history. */
  note(f: string, value: Json): void {
    this.#write({ process: 'nemesis', type: 'info', f, value });
  }

  /**
   * Watches go into a separate file beside the history, so that other checkers can still read the
   * history.
   */
  noteWatch(watch: number, item: WatchRequest | WatchItem | WatchEnd): void {
    const record = { watch, time: this.#nowNs(), ...item };
    this.watches.push(record);
    this.#watched ??=
      this.#files && new JsonLines(join(dirname(this.#files.history), WATCHES_FILE));
    this.#watched?.write(record);
  }

  observe(observation: RunObservation): void {
    this.observations.push(observation);
    this.#observed?.write(observation);
  }

  close(): void {
    this.#history?.close();
    this.#observed?.close();
    this.#watched?.close();
  }

  #write(event: Omit<HistoryEvent, 'index' | 'time'>): void {
    const line: HistoryEvent = { index: this.events.length, time: this.#nowNs(), ...event };
    this.events.push(line);
    this.#history?.write(line);
    this.#onEvent(line);
  }
}
