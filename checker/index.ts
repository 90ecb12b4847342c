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
export type { EventType, HistoryEvent, Json, RecordedEvent } from './history/event.ts';
export { HistoryError } from './history/history-error.ts';
export type { JsonKey } from './history/json.ts';
export type { ClockKind, Operation, OperationList, Outcome } from './history/operation.ts';
export { type History, paired, toOperations } from './history/operations.ts';
export type { Paired } from './history/paired.ts';
export type { TimedOperation } from './history/timed-operation.ts';
export { ModelError } from './models/custom-model.ts';
export {
  defineModel,
  type ModelDefinition,
  type NondeterministicDefinition,
} from './models/define-model.ts';
export {
  modelByName,
  models,
  namedModels,
  withInitialValue,
  withInitialValues,
} from './models/index.ts';
export { type Model, REFUSED, type Violation } from './models/model.ts';
export { Recorder } from './recorder/recorder.ts';
export type { CheckResult, CheckVerdict, Counterexample, PartitionResult } from './result.ts';
export { Checker, type CheckerOptions } from './streaming/checker.ts';
export type {
  StreamPartitionResult,
  StreamResult,
  StreamStatus,
  StreamViolation,
} from './streaming/result.ts';
export { checkTransactions, type TransactionOptions } from './transactions/check-transactions.ts';
export type { Consistency } from './transactions/consistency.ts';
export type { Anomaly, Dependency, TransactionResult } from './transactions/result.ts';
