import type { Json } from '../../../../checker/history/event.ts';
import type { TransactionStep } from '../../../../checker/history/steps.ts';
import type { Connection, UserClient } from './user-client.ts';

/**
 * A client whose keys all begin with this prefix in the store, but not in the history. An operation
 * without a key gets the prefix as its key.
 */
export function withKeyPrefix(client: UserClient, prefix: string): UserClient {
  const { connect, connectCluster } = client;
  return {
    ...client,
    ...(connect && { connect: async (options) => prefixKeys(await connect(options), prefix) }),
    ...(connectCluster && {
      connectCluster: async (options) => prefixKeys(await connectCluster(options), prefix),
    }),
    close: () => client.close(),
  };
}

function prefixKeys(connection: Connection, prefix: string): Connection {
  const methods: Required<Connection> = {
    read: (key) => connection.read(prefix + key),
    write: (key, value) => connection.write(prefix + key, value),
    cas: async (key, from, to) => (await connection.cas?.(prefix + key, from, to)) as boolean,
    transact: async (steps) => {
      const prefixed = (steps as readonly TransactionStep[]).map(([f, key, value]) => [
        f,
        prefix + key,
        value,
      ]);
      const answer = await connection.transact?.(prefixed as Json);
      return Array.isArray(answer) ? answer.map((step) => removePrefix(step, prefix)) : answer;
    },
    enqueue: async (key, value) => connection.enqueue?.(prefix + key, value),
    dequeue: async (key) => connection.dequeue?.(prefix + key),
    drain: async (key) => (await connection.drain?.(prefix + key)) as readonly Json[],
    perform: async ({ key = '', ...rest }) => connection.perform?.({ ...rest, key: prefix + key }),
    close: () => connection.close?.(),
  };
  const offered = Object.entries(methods).filter(
    ([name]) => typeof connection?.[name as keyof Connection] === 'function',
  );
  return Object.fromEntries(offered) as unknown as Connection;
}

/** Leaves a malformed step as it is, for the session to report. */
function removePrefix(step: unknown, prefix: string): unknown {
  if (!Array.isArray(step) || !String(step[1]).startsWith(prefix)) return step;
  return step.with(1, String(step[1]).slice(prefix.length));
}
