import type { Json } from '../history/event.ts';
import { counter } from './counter/counter.ts';
import { checkedModel } from './custom-model.ts';
import { fencedLock } from './fenced-lock/fenced-lock.ts';
import { fifoQueue } from './fifo-queue/fifo-queue.ts';
import { kv } from './kv/kv.ts';
import { listAppend } from './list-append/list-append.ts';
import { lock } from './lock/lock.ts';
import type { Model } from './model.ts';
import { presets } from './presets/presets.ts';
import { reentrantLock } from './reentrant-lock/reentrant-lock.ts';
import { casRegister, register } from './register/registers.ts';
import { revisionKv } from './revision-kv/revision-kv.ts';
import { semaphore } from './semaphore/semaphore.ts';
import { set } from './set/set.ts';
import { startAnywhere } from './unknown-start.ts';
import { versionedKv } from './versioned-kv/versioned-kv.ts';

/** Every model that has a name. A new model is one folder here and one entry in this list. */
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

/** The models and the presets: whatever `--model` takes. */
export const namedModels: readonly Model[] = [...models, ...presets];

/** Those that `withInitialValue` and `withInitialValues` made. */
const startedElsewhere = new WeakSet<Model>();

/** Whether the model is one of this package, not a user's own, which may have the same name. */
export function isBuiltIn(model: Model): boolean {
  return namedModels.includes(model) || startedElsewhere.has(model);
}

/**
 * The model of a name, or the user's own, which is checked while it is used.
 *
 * @throws RangeError if there is no model of the name
 */
export function modelOf(model: string | Model): Model {
  if (typeof model === 'string') return modelByName(model);
  return isBuiltIn(model) ? model : checkedModel(model);
}

/**
 * A model whose objects start with this value, for a store that was not empty when the test began.
 *
 * @example
 * check(events, withInitialValue('cas-register', 42));
 *
 * @param model a register, a key-value store or a counter, or its name
 * @throws RangeError if there is no such model, or it cannot start with this value
 */
export function withInitialValue(model: string | Model, value: Json): Model {
  const known = modelToStart(
    model,
    'objectionToInitial',
    'no initial value to choose. These have one',
  );
  const { name, firstWrong, explain } = known;
  const objection = known.objectionToInitial?.(value) ?? null;
  if (objection !== null) throw new RangeError(`${objection} (model ${name})`);
  const { states: _, ...rest } = known;
  return markStarted({
    ...rest,
    initialValue: value,
    init: () => known.init(value),
    ...(firstWrong === undefined ? {} : { firstWrong: (order) => firstWrong(order, value) }),
    ...(explain === undefined
      ? {}
      : { explain: (violation) => explain({ ...violation, initialValue: value }) }),
  });
}

/**
 * A model whose keys each start with a value of their own.
 *
 * @example
 * check(events, withInitialValues('cas-register', { left: 1, right: 2 }));
 * check(events, withInitialValues('cas-register', 'any'));
 *
 * @param values by key; other keys start as `model` says. With `'any'`, each key starts with one unknown value,
 *   whatever `model` says
 * @throws RangeError if there is no such model, or it cannot start with these values
 */
export function withInitialValues(
  model: string | Model,
  values: Readonly<Record<string, Json>> | 'any',
): Model {
  if (values === 'any') {
    const lack = 'no initial value that can be left unknown. These have one';
    return markStarted(startAnywhere(modelToStart(model, 'possibleInitialValues', lack)));
  }
  const known = modelToStart(
    model,
    'objectionToInitial',
    'no initial value to choose. These have one',
  );
  for (const [key, value] of Object.entries(values)) {
    const objection = known.objectionToInitial?.(value) ?? null;
    if (objection !== null) throw new RangeError(`key ${key}: ${objection} (model ${known.name})`);
  }
  const others = typeof model === 'string' ? known : model;
  return markStarted({ ...others, initialValues: { ...others.initialValues, ...values } });
}

/** The model of one object. */
export function modelOfKey(model: Model, key: string | null): Model {
  const { initialValues: values } = model;
  if (values === undefined || key === null || !Object.hasOwn(values, key)) return model;
  return withInitialValue(model, values[key] as Json);
}

/** The built-in model, without any initial value that was chosen for it before. */
function modelToStart(model: string | Model, needed: keyof Model, lack: string): Model {
  const known = typeof model === 'string' ? modelByName(model) : model;
  if (isBuiltIn(known) && known[needed] !== undefined) return modelByName(known.name);
  const names = namedModels.filter((one) => one[needed] !== undefined).map((one) => one.name);
  throw new RangeError(
    `model '${known.name}' has ${lack}: ${names.join(', ')}. For other models, begin the history with the operations that filled the object`,
  );
}

function markStarted(model: Model): Model {
  startedElsewhere.add(model);
  return model;
}

/**
 * The built-in model of this name.
 *
 * @throws RangeError if there is none; it lists all models, the nearest name first
 */
export function modelByName(name: string): Model {
  const found = namedModels.find((model) => model.name === name);
  if (found !== undefined) return found;
  const names = namedModels.map((model) => model.name);
  const nearest = names.toSorted((a, b) => editDistance(name, a) - editDistance(name, b));
  throw new RangeError(
    `no model is called '${name}'; did you mean '${nearest[0]}'? Models: ${nearest.join(', ')}`,
  );
}

/** How many letters must be added, removed or replaced to turn one name into the other. */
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
