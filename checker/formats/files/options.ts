import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { GuaranteeModel } from '../../guarantees/guarantee-model.ts';
import { guaranteeModels } from '../../guarantees/index.ts';
import {
  type Json,
  type Model,
  namedModels,
  withInitialValue,
  withInitialValues,
} from '../../index.ts';
import { type Consistency, DEFAULT_CONSISTENCY } from '../../transactions/consistency.ts';
import { loadModel } from '../../workers/load-model.ts';
import type { EventStreamOptions, HistoryFileOptions } from '../event-stream.ts';
import { ETCD, etcdModel } from '../records/json/etcd-model.ts';

const DEFAULT_MODEL = 'cas-register';
/** The `model` value for transactions on registers. The name comes from Elle. */
export const RW_REGISTER = 'rw-register';
/** The values that the `model` option accepts. */
export const MODEL_NAMES: readonly string[] = [
  ...namedModels.map(({ name }) => name),
  ETCD,
  RW_REGISTER,
  ...guaranteeModels.map(({ name }) => name),
];

/** The options of `checkHistoryFiles`. They mirror the flags of `splitbrain check`. */
export interface CheckFilesOptions extends HistoryFileOptions {
  /**
   * The name of a built-in model, or the path of a module whose default export is a model. Default:
   * `cas-register`, unless the history has transactions.
   */
  readonly model?: string;
  /** The consistency to check. Default: `strict-serializable` for transactions, or else linearizability. */
  readonly consistency?: Consistency | 'all';
  /**
   * The initial value of every object. For `bank`, the total of all accounts. Default: the model's
   * initial value.
   */
  readonly initialValue?: Json;
  /** Whether the initial values are unknown, and may differ between keys. Default: false. */
  readonly isInitialUnknown?: boolean;
  /** The initial values of individual keys. */
  readonly initialValues?: Readonly<Record<string, Json>>;
  /** Whether the files form one history. Default: detected from their times and processes. */
  readonly merge?: boolean;
  /** Whether to check each file while reading it, instead of loading it first. Default: false. */
  readonly stream?: boolean;
  /** The time limit for each history. Default: as for `check`. */
  readonly timeLimitMs?: number;
  /** How long after its timeout an operation may take effect. Default: as for `check`. */
  readonly maxLatenessMs?: number;
  /** The memory limit of the search. Default: as for `check`. */
  readonly memoryLimitBytes?: number;
}

/** The public options, plus the callbacks that `splitbrain check` passes. */
export interface CheckSettings extends CheckFilesOptions, Pick<EventStreamOptions, 'beforeParse'> {
  /** Looks up the model of a file if the `model` option is not set. */
  readonly findModel?: (file: string) => string | undefined;
  /** Looks up the consistency of a file if the `consistency` option is not set. */
  readonly findConsistency?: (file: string) => Consistency | undefined;
}

/** Thrown if options are invalid or contradict each other, or if a folder has no history. */
export class ArgumentError extends RangeError {}

/** Whether the value of the option `model` names a module, such as `./my-model.mjs`. */
export function isModelPath(model: string): boolean {
  return /[\\/]|\.[mc]?[jt]s$/.test(model);
}

/**
 * Returns the model that a value of the option `model` stands for, unless it is a built-in one.
 *
 * @throws ArgumentError if the value is a path, but not that of a module with a model
 */
export async function findOwnModel(model: string): Promise<Model | undefined> {
  if (!isModelPath(model)) return model === ETCD ? etcdModel : undefined;
  if (!existsSync(model)) throw new ArgumentError(`--model: there is no file ${model}`);
  try {
    return await loadModel(pathToFileURL(model));
  } catch (error) {
    throw new ArgumentError(`--model: ${(error as Error).message}`);
  }
}

/**
 * Returns the model for a file, with the initial values from the options.
 *
 * @throws ArgumentError if the model cannot start with these values
 */
export async function chooseModel(file: string, settings: CheckSettings): Promise<string | Model> {
  const { initialValue, isInitialUnknown, initialValues, stream } = settings;
  const name = settings.model ?? settings.findModel?.(file) ?? DEFAULT_MODEL;
  let model = (await findOwnModel(name)) ?? name;
  if (isInitialUnknown === true && stream === true) {
    throw new ArgumentError(
      '--initial-value any needs the whole history. Leave out --stream, or state the values with --initial-values',
    );
  }
  let flag = '--initial-value';
  try {
    if (initialValue !== undefined) model = withInitialValue(model, initialValue);
    if (isInitialUnknown === true) model = withInitialValues(model, 'any');
    flag = '--initial-values';
    return initialValues === undefined ? model : withInitialValues(model, initialValues);
  } catch (error) {
    throw new ArgumentError(`${flag}: ${(error as Error).message}`);
  }
}

/**
 * Returns the model for a file if it is a guarantee such as `set-full`, and otherwise undefined.
 *
 * @throws ArgumentError if an option does not apply to that model
 */
export function chooseGuarantee(file: string, settings: CheckSettings): GuaranteeModel | undefined {
  const { initialValue, isInitialUnknown, initialValues, stream } = settings;
  const name = settings.model ?? settings.findModel?.(file);
  const model = guaranteeModels.find((one) => one.name === name);
  if (model === undefined) return undefined;
  if (stream === true)
    throw new ArgumentError(`the model ${model.name} needs the whole history; leave out --stream`);
  const flag = initialValues === undefined ? '--initial-value' : '--initial-values';
  const hasInitial = initialValue !== undefined || isInitialUnknown || initialValues !== undefined;
  if (hasInitial && model.objectionToInitial === undefined) {
    throw new ArgumentError(
      `${flag}: the model ${model.name} starts empty. Begin the history with the operations that filled the store`,
    );
  }
  if (initialValues !== undefined)
    throw new ArgumentError(
      `${flag}: the model ${model.name} takes one total: --initial-value 100`,
    );
  const objection = initialValue === undefined ? null : model.objectionToInitial?.(initialValue);
  if (objection) throw new ArgumentError(`${flag}: ${objection} (model ${model.name})`);
  return model;
}

/**
 * Returns the consistency that the transactions in a file must have.
 *
 * @throws ArgumentError if the model has no transactions, or if initial values differ by key
 */
export function chooseConsistency(file: string, settings: CheckSettings): Consistency | 'all' {
  const { model = RW_REGISTER, consistency, isInitialUnknown, initialValues } = settings;
  if (isInitialUnknown === true || initialValues !== undefined) {
    const flag = isInitialUnknown === true ? '--initial-value any' : '--initial-values';
    throw new ArgumentError(
      `${flag} is not for transactions. Pass one --initial-value for all keys, or begin the history with a transaction that writes each key`,
    );
  }
  if (![RW_REGISTER, 'list-append', 'register', DEFAULT_MODEL].includes(model)) {
    throw new ArgumentError(
      `--consistency is for transactions and registers; leave it out, or leave out --model ${model}`,
    );
  }
  return consistency ?? settings.findConsistency?.(file) ?? DEFAULT_CONSISTENCY;
}
