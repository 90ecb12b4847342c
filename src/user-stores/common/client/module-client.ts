import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { importUserModule } from '../../../../checker/faster/workers/import-module.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import { OPTIONAL_MESSAGES } from '../definition.ts';
import { readModuleFaults } from './module-faults.ts';
import type { UserClient } from './user-client.ts';

let isLoaded = false;

/**
 * Whether a client module was loaded. It may leave timers and connections that keep the process
 * alive.
 */
export function hasLoadedClient(): boolean {
  return isLoaded;
}

type Exports = Readonly<Record<string, unknown>>;

/**
 * Loads a client module.
 *
 * @param path absolute
 * @throws UsageError if it cannot be loaded, or exports neither `connect` nor `connectCluster`
 */
export async function loadModuleClient(path: string): Promise<UserClient> {
  const name = basename(path);
  const exports = await load(path);
  const offered = ['connect', 'connectCluster', ...OPTIONAL_MESSAGES, 'raftEvent'].filter(
    (member) => typeof exports[member] === 'function',
  );
  if (!offered.includes('connect') && !offered.includes('connectCluster')) {
    throw new UsageError(
      `${path} exports no function 'connect'. Add: export function connect({ host, port }) { … }`,
    );
  }
  const functions = Object.fromEntries(offered.map((member) => [member, exports[member]]));
  return { name, close: () => {}, ...functions, ...readModuleFaults(path, exports.faults) };
}

async function load(path: string): Promise<Exports> {
  const isTypeScript = /^\.[mc]?ts$/.test(extname(path));
  // Node 20 and the type definitions do not have this property.
  const { typescript } = process.features as { readonly typescript?: unknown };
  if (isTypeScript && !typescript) {
    throw new UsageError(
      `${path}: Node ${process.versions.node} cannot run TypeScript. Use Node 22.18 or later, or write ` +
        'the client in JavaScript.',
    );
  }
  isLoaded = true;
  try {
    const exports = await importUserModule(pathToFileURL(path));
    // A CommonJS module may have all its exports in `default`.
    return { ...(exports.default as Exports | undefined), ...exports };
  } catch (error) {
    throw new UsageError(
      `${placeOf(error, path)}: ${maskKnownSecrets(messageOf(error))}${fixOf(error)}`,
    );
  }
}

/** The line of the module where the error is, as in `client.js:12`, if the stack names it. */
function placeOf(error: unknown, path: string): string {
  const stack = error instanceof SyntaxError ? syntaxCheck(path) : (error as Error | null)?.stack;
  // Node follows symbolic links, and names an ES module by its URL.
  const real = existsSync(path) ? realpathSync(path) : path;
  const withPaths = (stack ?? '').replaceAll(pathToFileURL(real).href, () => real);
  const [, line] = withPaths.split(real)[1]?.match(/^:(\d+)/) ?? [];
  return line === undefined ? path : `${path}:${line}`;
}

/** A syntax error that was caught does not say where it is, but `node --check` does. */
function syntaxCheck(path: string): string {
  return spawnSync(process.execPath, ['--check', path], { encoding: 'utf8' }).stderr;
}

function fixOf(error: unknown): string {
  const isModule = /Unexpected token 'export'|import statement outside a module/;
  if (!(error instanceof SyntaxError && isModule.test(error.message))) return '';
  return ". Node treats the file as CommonJS: rename the file to end in '.mjs'.";
}
