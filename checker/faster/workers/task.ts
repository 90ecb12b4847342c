import type { ClockKind, Operation } from '../../core/history/operation.ts';
import type { Model } from '../../core/models/model.ts';
import type { PartitionResult } from '../../result.ts';
import type { InfoOperations } from '../timeouts/schedule.ts';

/** The work of one thread. A task is copied to its thread, so it cannot contain functions. */
export interface WorkerTask {
  /** The model's name. */
  readonly model: string;
  /** The URL of a custom model's module. */
  readonly module: string | null;
  /** The model's settings for initial values. */
  readonly initial: {
    readonly [Name in 'initialValue' | 'initialValues' | 'isInitialUnknown']: Model[Name];
  };
  readonly clock: ClockKind;
  readonly timeouts: InfoOperations | null;
  readonly objects: readonly { readonly key: string | null; readonly operations: Operation[] }[];
  /** The time limit of the whole check. */
  readonly timeLimitMs: number;
  /** How long the check had been running when this task was created. */
  readonly elapsedMs: number;
  /** The memory limit of the whole check. */
  readonly memoryLimitBytes: number;
  /** Counts how much of it all threads have reserved. */
  readonly usedMemory: SharedArrayBuffer;
  readonly minimizingMs: number;
  readonly stopAtViolation: boolean;
  /** A stop flag that all threads share: one 32-bit integer, non-zero once they should stop. */
  readonly stop: SharedArrayBuffer;
}

/** One result for each entry of `Task.objects`, in the same order. */
export type TaskResult = readonly PartitionResult[];
