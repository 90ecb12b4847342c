import { NOT_SUPPORTED } from '../../../../../workloads/workload.ts';
import { messageOf } from '../../../../base/errors.ts';
import { maskKnownSecrets } from '../../../../base/secrets/known-secrets.ts';

const MAX_LENGTH = 200;
/** Checks and reports look for these errors, so they are never masked. */
const RESERVED = ['mismatch', 'timeout', NOT_SUPPORTED];

/** A connection that splitbrain has refused. To a driver, it looks like one to a closed port. */
export class RefusedError extends Error {
  readonly code = 'ECONNREFUSED';
  readonly syscall = 'connect';
}

/** Whether the operation certainly was not done, and will not be. */
export function isDefinite(error: unknown): boolean {
  return (
    typeof error === 'object' && error !== null && 'definite' in error && error.definite === true
  );
}

/**
 * One line for the history: the message, its cause, and the place in the code if the client has a
 * bug. Secrets are masked, so that no file or page of the run can show them.
 */
export function errorText(error: unknown): string {
  const cause = error instanceof Error ? error.cause : undefined;
  // The message of `fetch` is only `fetch failed`. The reason is in the cause.
  const reason = cause instanceof Error ? `: ${codeOf(cause) ?? cause.message}` : '';
  const text = `${messageOf(error)}${reason}`;
  const [line = ''] = maskError(text).split('\n');
  return `${line || 'unknown error'}${placeOf(error)}`.slice(0, MAX_LENGTH);
}

/** Masks the secrets in the error of an operation. */
export function maskError(text: string): string {
  return RESERVED.includes(text) ? text : maskKnownSecrets(text);
}

/** None for a connection that splitbrain has refused: only its message says why. */
function codeOf(error: Error): string | undefined {
  if (error instanceof RefusedError) return undefined;
  return 'code' in error && typeof error.code === 'string' ? error.code : undefined;
}

/** The place of a bug, as in ` (client.js:12)`. Other errors can be understood without it. */
function placeOf(error: unknown): string {
  const isBug = error instanceof ReferenceError || error instanceof TypeError;
  if (!isBug || error.cause !== undefined) return '';
  const [, file, line] = /\/([^/\n]+):(\d+):\d+\)?$/m.exec(error.stack ?? '') ?? [];
  return file === undefined ? '' : ` (${file}:${line})`;
}
