import { isAbsolute, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyProperties } from '../../core/models/custom-model.ts';
import { defineModel } from '../../core/models/define-model.ts';
import type { Model } from '../../core/models/model.ts';
import { importUserModule } from './import-module.ts';

/** The module of each model that `loadModel` has returned. Threads import it again. */
const modules = new WeakMap<Model, URL>();

/**
 * Imports a model from a module whose default export is a model, or the argument of `defineModel`.
 *
 * @throws RangeError if the module cannot be imported, or exports no model
 */
export async function loadModel(module: URL): Promise<Model> {
  const exported: unknown = await importUserModule(module).then(
    ({ default: value }) => (value as { default?: unknown } | undefined)?.default ?? value,
    (error: unknown) => {
      throw new RangeError(`${describeModule(module, error)}: ${describeError(error)}`);
    },
  );
  const missing = findMissingPart(exported);
  if (missing !== null) {
    const fix = 'Write: export default defineModel({ name, init, step })';
    throw new RangeError(`${describeModule(module)} exports ${missing}. ${fix}`);
  }
  const model = defineModel(copyProperties(exported as Model));
  modules.set(model, module);
  return model;
}

export function findModule(model: Model): URL | undefined {
  return modules.get(model);
}

function findMissingPart(exported: unknown): string | null {
  if (typeof exported !== 'object' || exported === null) return 'no model as its default';
  const { name, init, step, nextStates } = exported as Record<string, unknown>;
  if (typeof name !== 'string') return 'a model without a name';
  if (typeof init !== 'function') return 'a model without the function init';
  return typeof (step ?? nextStates) === 'function' ? null : 'a model without the function step';
}

/** Names the module's file, with the line of the error if the stack has it. */
function describeModule(module: URL, error?: unknown): string {
  if (module.protocol !== 'file:') return module.href;
  const path = fileURLToPath(module);
  const short = relative('', path);
  const name = short.startsWith('..') || isAbsolute(short) ? path : short;
  const line = (error as Error | undefined)?.stack?.split(module.href)[1]?.match(/^:\d+/)?.[0];
  return `${name}${line ?? ''}`;
}

function describeError(error: unknown): string {
  const { code, message = String(error) } = (error ?? {}) as NodeJS.ErrnoException;
  if (code === 'ERR_UNKNOWN_FILE_EXTENSION') {
    return `Node ${process.versions.node} cannot run this file. Write the model in a .mjs file, or use Node 22.18 or later for TypeScript`;
  }
  if (code === 'MODULE_NOT_FOUND' && /^Cannot find module 'splitbrain['/]/.test(message)) {
    return `Node ${process.versions.node} cannot require splitbrain here. Use import, in a .mjs file`;
  }
  return message;
}
