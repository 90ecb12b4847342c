import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { STANDARD_INPUT } from '../../../checker/formats/bytes/standard-input.ts';
import { parseExactJson } from '../../../checker/formats/values/exact-json.ts';
import { isList } from '../../../checker/history/json.ts';
import {
  type Json,
  type Model,
  namedModels,
  withInitialValue,
  withInitialValues,
} from '../../../checker/index.ts';
import {
  CONSISTENCIES,
  type Consistency,
  DEFAULT_CONSISTENCY,
} from '../../../checker/transactions/consistency.ts';
import { messageOf, UsageError } from '../../base/errors.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { oneOf } from '../usage/one-of.ts';

const DEFAULT_MODEL = 'cas-register';
/** Elle's name for transactions on registers. Those on lists share the name `list-append` with a model. */
export const RW_REGISTER = 'rw-register';

/** What a history is checked against. */
export interface ModelOptions {
  /** Default: the model in the `run.json` next to the file, or else cas-register. */
  readonly model?: string;
  /** What every object holds at the start. Default: what its model says. */
  readonly initialValue?: Json;
  /** Whether every object holds an unknown value of its own instead. */
  readonly isInitialUnknown?: boolean;
  /** What single keys hold at the start. */
  readonly initialValues?: Readonly<Record<string, Json>>;
  /** For transactions. Default: that in the `run.json` next to the file, or else strict-serializable. */
  readonly consistency?: Consistency | 'all';
}

/** The names that `--model` accepts. */
export function modelNames(): readonly string[] {
  return [...namedModels.map(({ name }) => name), RW_REGISTER];
}

/** Whether the user chose anything about the model. */
export function hasModelOptions(options: ModelOptions): boolean {
  const { model, consistency, initialValue, isInitialUnknown, initialValues } = options;
  return [model, consistency, initialValue, isInitialUnknown, initialValues].some(
    (one) => one !== undefined,
  );
}

/** Reads `--initial-value` and `--initial-values`. @throws UsageError if the second is not a JSON object */
export function parseInitialValues(
  all: string | undefined,
  byKey: string | undefined,
): ModelOptions {
  const values = byKey === undefined ? undefined : parseInitialValue(byKey);
  if (values !== undefined && (typeof values !== 'object' || values === null || isList(values))) {
    throw new UsageError(
      `--initial-values takes a JSON object such as '{"x":1,"y":2}', not ${byKey}. For unknown values, or the same for all keys, use --initial-value`,
    );
  }
  return {
    ...(all === 'any' && { isInitialUnknown: true }),
    ...(all !== 'any' && all !== undefined && { initialValue: parseInitialValue(all) }),
    ...(values !== undefined && { initialValues: values }),
  };
}

/** Reads the value of `--initial-value`: JSON, or text without quotes. */
export function parseInitialValue(text: string): Json {
  try {
    return parseExactJson(text) as Json;
  } catch {
    return text;
  }
}

/**
 * The model for a history: the given one, or that of the `run.json` next to it.
 *
 * @throws UsageError if there is no such model, or its objects cannot start with the initial value
 */
export function modelFor(
  file: string,
  options: ModelOptions & { readonly stream?: boolean },
): string | Model {
  const { initialValue, isInitialUnknown, initialValues, stream } = options;
  let model: string | Model = nameFor(file, options.model);
  if (isInitialUnknown === true && stream === true) {
    throw new UsageError(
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
    throw new UsageError(`${flag}: ${messageOf(error)}`);
  }
}

/** @throws UsageError if the options name a model that has no transactions, or initial values that differ by key */
export function consistencyFor(
  file: string,
  { model = RW_REGISTER, consistency, isInitialUnknown, initialValues }: ModelOptions,
): Consistency | 'all' {
  if (isInitialUnknown === true || initialValues !== undefined) {
    const flag = isInitialUnknown === true ? '--initial-value any' : '--initial-values';
    throw new UsageError(
      `${flag} is not for transactions. Pass one --initial-value for all keys, or begin the history with a transaction that writes each key`,
    );
  }
  if (model !== RW_REGISTER && model !== 'list-append') {
    throw new UsageError(
      `--consistency is for transactions; leave it out, or leave out --model ${model}`,
    );
  }
  const ofRun = runBeside(file)?.config?.consistency;
  return consistency ?? CONSISTENCIES.find((name) => name === ofRun) ?? DEFAULT_CONSISTENCY;
}

function nameFor(file: string, given: string | undefined): string {
  if (given !== undefined) return oneOf('--model', given, modelNames());
  const run = runBeside(file);
  if (run === null) return DEFAULT_MODEL;
  const { path, model } = run;
  if (typeof model !== 'string')
    throw new UsageError(`${path} names no model. Choose one with --model.`);
  return oneOf(`the model in ${path}`, model, modelNames());
}

/** What the `run.json` next to a history says; null if there is none. */
function runBeside(file: string): {
  readonly path: string;
  readonly model?: unknown;
  readonly config?: { readonly consistency?: unknown };
} | null {
  const path = join(dirname(file), RUN_FILES.run);
  if (file === STANDARD_INPUT || !existsSync(path)) return null;
  try {
    return { ...JSON.parse(readFileSync(path, 'utf8')), path };
  } catch {
    return { path };
  }
}
