import { type CheckOptions, check } from './check.ts';
import type { Json } from './core/history/event.ts';
import { sameJson } from './core/history/json.ts';
import type { Paired } from './core/history/paired.ts';
import { withInitialValue, withInitialValues } from './core/models/index.ts';
import type { Model } from './core/models/model.ts';
import { checkGuarantee } from './other-criteria/guarantees/check-guarantee.ts';
import type {
  Circumstances,
  GuaranteeModel,
  WrongAnswer,
} from './other-criteria/guarantees/guarantee-model.ts';
import { guaranteeModels } from './other-criteria/guarantees/index.ts';
import { analyzeTransactions } from './other-criteria/transactions/check-transactions.ts';
import { type Consistency, RULES } from './other-criteria/transactions/consistency.ts';
import type { TransactionResult } from './other-criteria/transactions/result.ts';
import type { CheckResult } from './result.ts';

export const DEFAULT_MODEL = 'cas-register';
/** The model of transactions on registers. The name comes from Elle. */
export const RW_REGISTER = 'rw-register';
const TRANSACTION_MODELS: readonly unknown[] = [
  RW_REGISTER,
  'list-append',
  'register',
  DEFAULT_MODEL,
];

/** Thrown if options are invalid or contradict each other, or if a folder has no history. */
export class ArgumentError extends RangeError {}

/** What a user asks of a history. */
export interface CheckRequest {
  readonly model?: string | Model | undefined;
  readonly consistency?: Consistency | 'all' | undefined;
  readonly initialValue?: Json | undefined;
  readonly isInitialUnknown?: boolean;
  readonly initialValues?: Readonly<Record<string, Json>>;
  readonly maxLatenessMs?: number;
  readonly stream?: boolean;
}

/** The result of any check. What only some criteria can say is optional. */
export interface Result extends CheckResult, Partial<Omit<TransactionResult, keyof CheckResult>> {
  /** What must hold, if that is no order of the operations: `no element is lost`. */
  readonly guarantee?: string;
  /** With a guarantee: the first wrong answer of each kind. */
  readonly wrongAnswers?: readonly WrongAnswer[];
}

/** A result, and the sentences that go with it. */
export interface Checked {
  readonly result: Result;
  /** What the verdict rests on. */
  readonly remarks?: readonly string[];
  /** The explanation of an anomaly, with one line for each dependency. */
  readonly anomalyLines?: readonly string[];
}

/** What a history must satisfy: linearizability, a consistency of transactions, or a guarantee. */
export interface Criterion {
  /** Set for linearizability, whose objects a thread or a stream can check one by one. */
  readonly objectModel?: string | Model;
  /** Whether a history passes more easily if its operations overlap in time. */
  needsRealTime(result: Pick<Result, 'model' | 'consistency'>): boolean;
  /** @throws HistoryError if an operation does not fit the model */
  check(history: Paired, options: CheckOptions & Pick<Circumstances, 'nodeOf'>): Checked;
}

/**
 * Chooses the check for a file or a run.
 *
 * @throws ArgumentError if an option cannot apply to that check
 */
export function chooseCriterion(request: CheckRequest): Criterion {
  if (request.consistency !== undefined) return transactions(request, request.consistency);
  const wanted = typeof request.model === 'object' ? request.model.guaranteeName : request.model;
  const model = guaranteeModels.find(({ name }) => name === wanted);
  return model === undefined ? linearizability(request) : guarantee(request, model);
}

function linearizability(request: CheckRequest): Criterion {
  const { initialValue, isInitialUnknown, initialValues, maxLatenessMs, stream } = request;
  refuseIf(
    stream && isInitialUnknown,
    '--initial-value any needs the whole history. Leave out --stream, or state the values with --initial-values',
  );
  refuseIf(
    stream && maxLatenessMs !== undefined,
    '--max-lateness needs the whole history; leave out --stream',
  );
  let model = request.model ?? DEFAULT_MODEL;
  let flag = '--initial-value';
  try {
    if (initialValue !== undefined) model = withInitialValue(model, initialValue);
    if (isInitialUnknown) model = withInitialValues(model, 'any');
    flag = '--initial-values';
    if (initialValues !== undefined) model = withInitialValues(model, initialValues);
  } catch (error) {
    throw new ArgumentError(`${flag}: ${(error as Error).message}`);
  }
  return {
    objectModel: model,
    needsRealTime: () => true,
    check: (history, options) => ({ result: check(history, model, options) }),
  };
}

function transactions(request: CheckRequest, consistency: Consistency | 'all'): Criterion {
  const { model = RW_REGISTER, initialValue = null, isInitialUnknown, initialValues } = request;
  refuseIf(request.stream, 'transactions are checked as a whole; leave out --stream');
  refuseLateness(request);
  refuseIf(
    isInitialUnknown || initialValues !== undefined,
    `${isInitialUnknown ? '--initial-value any' : '--initial-values'} is not for transactions. Pass one --initial-value for all keys, or begin the history with a transaction that writes each key`,
  );
  refuseIf(
    !TRANSACTION_MODELS.includes(model),
    `--consistency is for transactions and registers; leave it out, or leave out --model ${typeof model === 'string' ? model : model.name}`,
  );
  refuseIf(
    model === 'list-append' && !sameJson(initialValue ?? [], []),
    '--initial-value: the lists of transactions start empty. Begin the history with their appends',
  );
  return {
    needsRealTime: ({ consistency: level }) => !level || RULES[level].order === 'real time',
    check: (history, options) =>
      analyzeTransactions(history, { ...options, consistency, initialValue }),
  };
}

function guarantee(request: CheckRequest, model: GuaranteeModel): Criterion {
  const { initialValue, isInitialUnknown, initialValues } = request;
  const name = `the model ${model.name}`;
  const flag = initialValues === undefined ? '--initial-value' : '--initial-values';
  const hasInitial = initialValue !== undefined || isInitialUnknown || initialValues !== undefined;
  refuseIf(request.stream, `${name} needs the whole history; leave out --stream`);
  refuseLateness(request);
  refuseIf(
    hasInitial && model.objectionToInitial === undefined,
    `${flag}: ${name} starts empty. Begin the history with the operations that filled the store`,
  );
  refuseIf(initialValues !== undefined, `${flag}: ${name} takes one total: --initial-value 100`);
  const objection = initialValue === undefined ? null : model.objectionToInitial?.(initialValue);
  refuseIf(Boolean(objection), `${flag}: ${objection} (model ${model.name})`);
  return {
    needsRealTime: () => false,
    check: (history, { nodeOf }) => checkGuarantee(history, model, { initialValue, nodeOf }),
  };
}

function refuseLateness({ maxLatenessMs }: CheckRequest): void {
  refuseIf(
    maxLatenessMs !== undefined,
    '--max-lateness applies only to linearizability; leave it out',
  );
}

function refuseIf(isRefused: boolean | undefined, message: string): void {
  if (isRefused) throw new ArgumentError(message);
}
