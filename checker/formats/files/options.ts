import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Operation } from '../../core/history/operation.ts';
import { areSteps, isTransaction } from '../../core/history/steps.ts';
import { namedModels } from '../../core/models/index.ts';
import { ArgumentError, type Criterion, chooseCriterion, RW_REGISTER } from '../../criteria.ts';
import { loadModel } from '../../faster/workers/load-model.ts';
import type { Json, Model } from '../../index.ts';
import { guaranteeModels } from '../../other-criteria/guarantees/index.ts';
import {
  type Consistency,
  DEFAULT_CONSISTENCY,
  isForSingleOperations,
} from '../../other-criteria/transactions/consistency.ts';
import type { EventStreamOptions, HistoryFileOptions } from '../event-stream.ts';
import { ETCD, etcdModel } from '../records/json/etcd-model.ts';

/**
 * How many operations show whether a history has transactions. One is not enough, because a test
 * may begin with plain setup operations.
 */
export const SAMPLED_OPERATIONS = 100;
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
  /**
   * The consistency to check. Default: `strict-serializable` for transactions, or else
   * linearizability.
   */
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

/** The public options with `fields` parsed, plus the callbacks that `splitbrain check` passes. */
export interface CheckSettings
  extends Omit<CheckFilesOptions, 'fields'>,
    Pick<EventStreamOptions, 'beforeParse' | 'fields' | 'reading'> {
  /** Looks up the model of a file if the `model` option is not set. Transactions need none. */
  readonly findModel?: (file: string, hasTransactions: boolean) => Promise<string | undefined>;
  /** Looks up the consistency of a file if the `consistency` option is not set. */
  readonly findConsistency?: (file: string) => Promise<Consistency | undefined>;
}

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
 * Refuses options that no history could satisfy, without reading one.
 *
 * @throws ArgumentError if they contradict each other, or `model` names no module with a model
 */
export async function refuseOptions(settings: CheckSettings): Promise<void> {
  const { model, consistency, stream = false, isInitialUnknown = false, maxLatenessMs } = settings;
  // The history decides what checks these: it may have transactions.
  const isOpen = consistency === undefined && (model === undefined || model === 'list-append');
  await findOwnModel(model ?? '');
  if (!isOpen) await findCriterion('', settings, []);
  else
    chooseCriterion({
      stream,
      isInitialUnknown,
      ...(maxLatenessMs !== undefined && { maxLatenessMs }),
    });
}

/**
 * Chooses the check for a file: by the options, or else by what its test recorded and by its first
 * operations.
 *
 * @throws ArgumentError if an option cannot apply to that check
 */
export async function findCriterion(
  file: string,
  settings: CheckSettings,
  sample: readonly Pick<Operation, 'f' | 'input'>[],
): Promise<Criterion> {
  const { model, consistency, findConsistency, findModel } = settings;
  if (consistency !== undefined) return chooseCriterion(settings);
  // Jepsen's long-fork test names its transactions `read` and `write`, so look at the values too.
  const hasTransactions =
    sample.some(({ f }) => isTransaction(f)) ||
    (sample.length > 0 && sample.every(({ input }) => areSteps(input)));
  const name = model ?? (await findModel?.(file, hasTransactions));
  const isOfLevel =
    name === RW_REGISTER ||
    (hasTransactions && (name === undefined || name === 'list-append')) ||
    (model === undefined && isForSingleOperations(await findConsistency?.(file)));
  return chooseCriterion({
    ...settings,
    model: name && ((await findOwnModel(name)) ?? name),
    consistency: isOfLevel ? ((await findConsistency?.(file)) ?? DEFAULT_CONSISTENCY) : undefined,
  });
}
