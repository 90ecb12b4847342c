import type { Json } from '../../../../checker/core/history/event.ts';
import type {
  Completion,
  Invocation,
  Session,
  SessionOptions,
} from '../../../../workloads/workload.ts';
import type { StoreAnswer } from './answer.ts';
import { type SessionCommand, StoreSession } from './session.ts';
import type { StoreClient } from './store-client.ts';

/** Opens a session that executes the operations of workloads. */
export function openSession(client: StoreClient, options: SessionOptions): Session {
  const session = new StoreSession(client, options);
  return {
    invoke: async (operation) => outcomeOf(operation, await session.execute(commandOf(operation))),
  };
}

/**
 * @throws Error if the store has no such operation: a new workload then needs a new command here
 */
function commandOf(operation: Invocation): SessionCommand {
  const { f, value } = operation;
  const key = operation.key ?? '';
  if (f === 'read' || f === 'get') return { op: 'get', key };
  if (f === 'write' || f === 'put') return { op: 'put', key, value };
  if (f === 'delete') return { op: 'delete', key };
  if (f === 'append') return { op: 'append', key, value };
  if (f === 'cas') {
    const [from, to] = value as readonly [Json, Json];
    return { op: 'cas', key, from, to };
  }
  throw new Error(`the store has no operation '${f}'`);
}

/**
 * The history shows the value that a read returned. For other operations it shows the requested
 * value.
 */
function outcomeOf(operation: Invocation, answer: StoreAnswer): Completion {
  const isRead = ['read', 'get'].includes(operation.f);
  if (answer.type === 'ok' && isRead) return answer;
  // If reads go through the log, a follower refuses them all.
  const isRefused = isRead && answer.type === 'fail' && answer.error === 'not_leader';
  return { ...answer, value: operation.value, ...(isRefused && { isRefused }) };
}
