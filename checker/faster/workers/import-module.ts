import * as nodeModule from 'node:module';
import { pathToFileURL } from 'node:url';

/** Matches `splitbrain` and `splitbrain/…`. */
export const OWN_PACKAGE: RegExp = /^splitbrain(\/|$)/;

type Resolve = (
  specifier: string,
  context: object,
  next: (...args: unknown[]) => unknown,
) => unknown;

/** Node 22.15 added this. Node 26 warns about the older `register`. */
const { registerHooks } = nodeModule as { registerHooks?: (hooks: { resolve: Resolve }) => void };

/** The hook for `register`, which runs it in a thread of its own. */
const HOOK_SOURCE = `export const resolve = (specifier, context, next) =>
  next(specifier, ${OWN_PACKAGE}.test(specifier) ? { ...context, parentURL: ${JSON.stringify(import.meta.url)} } : context);`;

let hasHook = false;

/** The file of the running copy of splitbrain for a name such as `splitbrain/checker`. */
export function resolveOwnPackage(specifier: string): string {
  return nodeModule.createRequire(import.meta.url).resolve(specifier);
}

/**
 * Imports a user's module. It gets `splitbrain/…` from the running copy, so it needs none
 * installed.
 */
export async function importUserModule(module: URL): Promise<Readonly<Record<string, unknown>>> {
  if (!hasHook && !findsRunningCopy(module)) {
    hasHook = true;
    if (registerHooks === undefined) {
      nodeModule.register(`data:text/javascript,${encodeURIComponent(HOOK_SOURCE)}`);
    } else {
      registerHooks({ resolve });
    }
  }
  return await import(module.href);
}

const resolve: Resolve = (specifier, context, next) => {
  // `resolveOwnPackage` comes through this hook too.
  const isOurs = (context as { parentURL?: string }).parentURL === import.meta.url;
  if (isOurs || !OWN_PACKAGE.test(specifier)) return next(specifier, context);
  return { url: pathToFileURL(resolveOwnPackage(specifier)).href, shortCircuit: true };
};

/** A hook slows down every later import, so it is added only where Node needs it. */
function findsRunningCopy(module: URL): boolean {
  const file = 'splitbrain/package.json';
  try {
    return nodeModule.createRequire(module).resolve(file) === resolveOwnPackage(file);
  } catch {
    return false;
  }
}
