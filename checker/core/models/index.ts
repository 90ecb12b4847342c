import type { Json } from '../history/event.ts';
import { counter } from './counter/counter.ts';
import { addRuntimeChecks } from './custom-model.ts';
import { fencedLock } from './fenced-lock/fenced-lock.ts';
import { fifoQueue } from './fifo-queue/fifo-queue.ts';
import { kv } from './kv/kv.ts';
import { listAppend } from './list-append/list-append.ts';
import { lock } from './lock/lock.ts';
import type { Model } from './model.ts';
import { askModel, explainWith } from './phrase.ts';
import { presets } from './presets/presets.ts';
import { reentrantLock } from './reentrant-lock/reentrant-lock.ts';
import { casRegister, register } from './register/registers.ts';
import { revisionKv } from './revision-kv/revision-kv.ts';
import { semaphore } from './semaphore/semaphore.ts';
import { set } from './set/set.ts';
import { OTHER_NAMES, refuseGuarantee, standIns } from './stand-ins.ts';
import { withUnknownInitialValue } from './unknown-start.ts';
import { versionedKv } from './versioned-kv/versioned-kv.ts';

/**
 * The built-in models, such as `register`, `set` and `lock`. `namedModels` also has the models that
 * imitate other checkers, such as `knossos-mutex`.
 */
export const models: readonly Model[] = [
  register,
  casRegister,
  kv,
  versionedKv,
  revisionKv,
  listAppend,
  set,
  fifoQueue,
  lock,
  reentrantLock,
  fencedLock,
  semaphore,
  counter,
];

/** Every model that `--model` accepts: `models`, plus presets that imitate other checkers. */
export const namedModels: readonly Model[] = [...models, ...presets];

/** The models that `withInitialValue` and `withInitialValues` have returned. */
const initialValueVariants = new WeakSet<Model>();

/** True for a built-in model. Compares identity, because a custom model may reuse a name. */
export function isBuiltIn(model: Model): boolean {
  return namedModels.includes(model) || initialValueVariants.has(model);
}

/**
 * Looks up a model by name, or wraps a custom model in runtime checks.
 *
 * @throws RangeError if no model has this name, or it is a guarantee
 */
export function modelOf(given: string | Model): Model {
  const model = typeof given === 'string' ? modelByName(given) : given;
  if (model.guaranteeName !== undefined) refuseGuarantee(model.guaranteeName);
  return isBuiltIn(model) ? model : addRuntimeChecks(model);
}

/**
 * Returns a variant of the model whose objects start with this value. Use it if the store was not
 * empty when the test began.
 *
 * @example
 * check(events, withInitialValue('cas-register', 42));
 *
 * @param model a register, a key-value store or a counter, or its name
 * @throws RangeError if there is no such model, or it cannot start with this value
 */
export function withInitialValue(model: string | Model, value: Json): Model {
  const known = findBaseModel(
    model,
    'objectionToInitial',
    'no initial value to choose. These have one',
  );
  const { name, firstWrong, findImpossibleAnswer, explain } = known;
  const objection = known.objectionToInitial?.(value) ?? null;
  if (objection !== null) throw new RangeError(`${objection} (model ${name})`);
  const { states: _, ...rest } = known;
  return registerVariant({
    ...rest,
    initialValue: value,
    init: () => known.init(value),
    ...(firstWrong !== undefined && { firstWrong: (order) => firstWrong(order, value) }),
    ...(findImpossibleAnswer && {
      findImpossibleAnswer: (culprits) => findImpossibleAnswer(culprits, value),
    }),
    ...(explain !== undefined && {
      explain: explainWith((violation) => askModel(known, { ...violation, initialValue: value })),
    }),
  });
}

/**
 * Returns a variant of the model in which each key has its own initial value.
 *
 * @example
 * check(events, withInitialValues('cas-register', { left: 1, right: 2 }));
 * check(events, withInitialValues('cas-register', 'any'));
 *
 * @param values the initial value of each key; other keys start as usual for `model`. With `'any'`,
 *   every key starts with an unknown value
 * @throws RangeError if there is no such model, or it cannot start with these values
 */
export function withInitialValues(
  model: string | Model,
  values: Readonly<Record<string, Json>> | 'any',
): Model {
  if (values === 'any') {
    const lack = 'no initial value that can be left unknown. These have one';
    return registerVariant(
      withUnknownInitialValue(findBaseModel(model, 'possibleInitialValues', lack)),
    );
  }
  const known = findBaseModel(
    model,
    'objectionToInitial',
    'no initial value to choose. These have one',
  );
  for (const [key, value] of Object.entries(values)) {
    const objection = known.objectionToInitial?.(value) ?? null;
    if (objection !== null) throw new RangeError(`key ${key}: ${objection} (model ${known.name})`);
  }
  const others = typeof model === 'string' ? known : model;
  return registerVariant({ ...others, initialValues: { ...others.initialValues, ...values } });
}

/** Returns the model for one key, with that key's own initial value if it has one. */
export function modelOfKey(model: Model, key: string | null): Model {
  const { initialValues: values } = model;
  if (values === undefined || key === null || !Object.hasOwn(values, key)) return model;
  return withInitialValue(model, values[key] as Json);
}

/**
 * Returns the built-in model that `model` is based on, with its default initial value.
 *
 * @param needed the optional property that the model must have, such as `objectionToInitial`
 * @param lack what is missing, for the error message: `model 'x' has <lack>`
 * @throws RangeError if the model is not built in, or lacks that property
 */
function findBaseModel(model: string | Model, needed: keyof Model, lack: string): Model {
  const known = typeof model === 'string' ? modelByName(model) : model;
  if (isBuiltIn(known) && known[needed] !== undefined) return modelByName(known.name);
  const names = namedModels
    .filter((candidate) => candidate[needed] !== undefined)
    .map((candidate) => candidate.name);
  throw new RangeError(
    `model '${known.name}' has ${lack}: ${names.join(', ')}. For other models, begin the history with the operations that filled the object`,
  );
}

function registerVariant(model: Model): Model {
  initialValueVariants.add(model);
  return model;
}

/**
 * Returns the built-in model with this name. A weaker guarantee, such as `total-queue`, works as
 * the default export of a module of operations, but not as an argument of `check`.
 *
 * @throws RangeError if there is none. The message lists all models, the most similar name first
 */
export function modelByName(name: string): Model {
  const all = [...namedModels, ...standIns];
  const found = all.find((model) => model.name === name);
  if (found !== undefined) return found;
  const fix = OTHER_NAMES.get(name);
  if (fix !== undefined) throw new RangeError(`'${name}' is not a model of one key: ${fix}`);
  const names = all.map((model) => model.name);
  const nearest = names.toSorted((a, b) => editDistance(name, a) - editDistance(name, b));
  throw new RangeError(
    `there is no model '${name}'; did you mean '${nearest[0]}'? Models: ${nearest.join(', ')}`,
  );
}

/** The Levenshtein distance between two names. */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (const [i, letter] of [...a].entries()) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++) {
      const replaced = (row[j] ?? 0) + (letter === b[j] ? 0 : 1);
      next.push(Math.min(replaced, (row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1));
    }
    row = next;
  }
  return row[b.length] ?? 0;
}
