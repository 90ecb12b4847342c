import { onlyReads, TXN } from '../../../../../checker/core/history/steps.ts';
import type { Completion, Invocation, SessionOptions } from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import type { Machine } from '../../../../base/machine.ts';
import { within } from '../../../../base/within.ts';
import { findSpec } from '../methods.ts';
import { type Connection, NoConnectionError } from '../user-client.ts';
import { errorText, isDefinite } from './client-error.ts';

/** How long a client waits for the answer to one operation. */
export type AnswerWaiting = Pick<SessionOptions, 'timeoutMs' | 'keepsWaiting'>;

/** How often a client that has passed its timeout asks whether to wait on. */
const PATIENT_MS = 100;

/**
 * Opens a connection.
 *
 * @throws NoConnectionError if this fails, because then no operation was sent
 * @throws UsageError if the client violates its contract
 */
export async function openConnection(
  connect: () => Connection | Promise<Connection> | undefined,
  timeoutMs: number,
  machine: Machine | undefined,
): Promise<Connection> {
  const connecting = (async () => (await connect()) as Connection)();
  try {
    return await awaitConnection(connecting, timeoutMs, machine);
  } catch (error) {
    connecting.then(closeQuietly, () => {});
    throw error;
  }
}

/** Throws like `openConnection`, but leaves a connection open that comes too late. */
export async function awaitConnection(
  connecting: Promise<Connection>,
  timeoutMs: number,
  machine: Machine | undefined,
): Promise<Connection> {
  try {
    return await within(connecting, timeoutMs, machine);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw isDefinite(error) ? error : new NoConnectionError(errorText(error));
  }
}

/** The timeout of an operation that takes values from a queue. The client may still return them. */
class LateAnswerError extends Error {
  readonly lateAnswer: Promise<Completion | null>;

  constructor(answer: Promise<Completion>) {
    super('timeout');
    this.lateAnswer = answer.catch(() => null);
  }
}

/**
 * Waits for the answer to an operation.
 *
 * @throws the error of the client, or `timeout`. Pass either to `toFailure`
 */
export async function awaitAnswer(
  operation: Invocation,
  answer: Promise<Completion>,
  { timeoutMs, keepsWaiting }: AnswerWaiting,
  machine: Machine | undefined,
): Promise<Completion> {
  const settled = Promise.allSettled([answer]);
  const isLate = (ms: number) =>
    within(settled, ms, machine).then(
      () => false,
      () => true,
    );
  for (let ms = timeoutMs; await isLate(ms); ms = PATIENT_MS) {
    if (keepsWaiting?.()) continue;
    const takesValues = operation.isForQueue && findSpec(operation)?.answer === 'value';
    throw takesValues ? new LateAnswerError(answer) : new Error('timeout');
  }
  return await answer;
}

/** Ignores errors, because they no longer affect the outcome of any operation. */
export async function closeQuietly(connection: Connection): Promise<void> {
  try {
    await connection.close?.();
  } catch {}
}

/**
 * What an error of the user's client means for the history.
 *
 * @throws UsageError if it is one
 */
export function toFailure(operation: Invocation, error: unknown): Completion {
  if (error instanceof UsageError) throw error;
  const { f, value } = operation;
  const isRead = f === TXN ? onlyReads(value) : findSpec(operation)?.isReadOnly;
  const type = isRead || isDefinite(error) ? 'fail' : 'info';
  const isRefused = isDefinite(error) && !(error instanceof NoConnectionError);
  const late = error instanceof LateAnswerError && { lateAnswer: error.lateAnswer };
  return { type, value, error: errorText(error), ...(isRefused && { isRefused }), ...late };
}
