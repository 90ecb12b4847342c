import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { packageFolder } from '../../../../base/package-folder.ts';
import { scopes } from './scope.ts';

/** One function for each run with a client module. It takes the errors that have no scope. */
export const suspects: Set<(error: unknown) => void> = new Set();

/**
 * Passes the uncaught exceptions and unhandled rejections of clients to their scopes, so that they
 * do not end the process. All others still do.
 */
export function catchStrayErrors(): void {
  if (!process.listeners('uncaughtException').includes(onError)) {
    process.on('uncaughtException', onError);
  }
}

function onError(error: unknown): void {
  const scope = scopes.getStore();
  if (scope !== undefined) scope.noteError(error);
  else if (process.listenerCount('uncaughtException') === 1) {
    process.off('uncaughtException', onError);
    process.nextTick(() => {
      throw error;
    });
  }
}

/**
 * Whether a client takes the blame for an uncaught error. Call it from a listener, and only in a
 * process that runs nothing but splitbrain and the user's files: callbacks of native drivers have
 * no scope, so this also blames the client if the stack has no line of ours.
 */
export function blameClient(error: unknown): boolean {
  if (scopes.getStore() !== undefined) return true;
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const ours = pathToFileURL(join(packageFolder(), 'dist')).href;
  if (suspects.size === 0 || stack.includes(ours)) return false;
  for (const blame of suspects) blame(error);
  return true;
}
