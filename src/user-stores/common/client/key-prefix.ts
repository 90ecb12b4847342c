import type { Json } from '../../../../checker/core/history/event.ts';
import type { TransactionStep } from '../../../../checker/core/history/steps.ts';
import { findMethod, KEYED_METHODS } from './methods.ts';
import { isAsyncIterable } from './session/watch.ts';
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
  const keyed = KEYED_METHODS.map(
    (name) =>
      [
        name,
        (key: string, ...values: unknown[]) =>
          findMethod(connection, name)?.(prefix + key, ...values),
      ] as const,
  );
  const others: Partial<Connection> = {
    transact: async (steps) => {
      const prefixed = (steps as readonly TransactionStep[]).map(([f, key, value]) => [
        f,
        prefix + key,
        value,
      ]);
      const answer = await connection.transact?.(prefixed as Json);
      return Array.isArray(answer) ? answer.map((step) => removePrefix(step, prefix)) : answer;
    },
    watch: async (start, options) => {
      const items = await connection.watch?.(prefix + start, options);
      return isAsyncIterable(items) ? removePrefixes(items, prefix) : items;
    },
    perform: async ({ key = '', ...rest }) => connection.perform?.({ ...rest, key: prefix + key }),
    close: () => connection.close?.(),
  };
  const offered = [...keyed, ...Object.entries(others)].filter(([name]) =>
    findMethod(connection, name),
  );
  return Object.fromEntries(offered) as unknown as Connection;
}

/** Leaves a malformed step as it is, for the session to report. */
function removePrefix(step: unknown, prefix: string): unknown {
  if (!Array.isArray(step) || !String(step[1]).startsWith(prefix)) return step;
  return step.with(1, String(step[1]).slice(prefix.length));
}

/** The same for the events of a watch. */
async function* removePrefixes(
  items: AsyncIterable<unknown>,
  prefix: string,
): AsyncIterable<unknown> {
  const shorten = (event: unknown) => {
    const { key, value, position } = Object(event);
    return typeof key === 'string' && key.startsWith(prefix)
      ? { key: key.slice(prefix.length), value, position }
      : event;
  };
  for await (const item of items) yield Array.isArray(item) ? item.map(shorten) : item;
}
