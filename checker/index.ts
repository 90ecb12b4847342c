/**
 * `splitbrain/checker` checks whether a history is linearizable or serializable. It does no I/O, so
 * it also runs in a browser. To read history files, see `formats/`.
 */
export {
  type CheckAsyncOptions,
  type CheckOptions,
  check,
  checkAsync,
  DEFAULT_MEMORY_LIMIT_BYTES,
  DEFAULT_TIME_LIMIT_MS,
} from './check.ts';
export type { EventType, HistoryEvent, Json, RecordedEvent } from './core/history/event.ts';
export { HistoryError } from './core/history/history-error.ts';
export type { JsonKey } from './core/history/json.ts';
export type { ClockKind, Operation, OperationList, Outcome } from './core/history/operation.ts';
export { type History, paired, toOperations } from './core/history/operations.ts';
export type { Paired } from './core/history/paired.ts';
export type { TimedOperation } from './core/history/timed-operation.ts';
export { ModelError } from './core/models/custom-model.ts';
export {
  defineModel,
  type ModelDefinition,
  type NondeterministicDefinition,
} from './core/models/define-model.ts';
export {
  modelByName,
  models,
  namedModels,
  withInitialValue,
  withInitialValues,
} from './core/models/index.ts';
export { type Model, REFUSED, type Violation } from './core/models/model.ts';
export { Checker, type CheckerOptions } from './faster/streaming/checker.ts';
export type {
  StreamPartitionResult,
  StreamResult,
  StreamStatus,
  StreamViolation,
} from './faster/streaming/result.ts';
export { Recorder } from './in-your-tests/recorder/recorder.ts';
export {
  checkTransactions,
  type TransactionOptions,
} from './other-criteria/transactions/check-transactions.ts';
export type { Consistency } from './other-criteria/transactions/consistency.ts';
export type {
  Anomaly,
  Dependency,
  TransactionResult,
} from './other-criteria/transactions/result.ts';
export type { CheckResult, CheckVerdict, Counterexample, PartitionResult } from './result.ts';
