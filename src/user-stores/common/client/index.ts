import { bypassProxy } from '../../../base/bypass-proxy.ts';
import { requireProcessGroups } from '../../../base/process-groups.ts';
import type { OwnCopy } from '../../../contract/cluster-description.ts';
import type { Settings } from '../../../contract/system.ts';
import type { StoreDefinition } from '../definition.ts';
import { chooseSettings } from '../settings.ts';
import { CommandClient } from './command/command-client.ts';
import { UserClientFactory } from './factory.ts';
import type { FindOwnCopy } from './guard/address-guard.ts';
import { guardModule } from './guard/client-guard.ts';
import { scopes } from './guard/scope.ts';
import { loadModuleClient } from './module-client.ts';
import type { UserClient } from './user-client.ts';

export { withKeyPrefix } from './key-prefix.ts';
export type { UserClient } from './user-client.ts';

/**
 * Loads the client that a system's definition names. It reaches the nodes without a proxy.
 *
 * @param findOwnCopy called only if the module connects somewhere before a cluster has started
 * @throws UsageError if its module cannot be loaded, or this system cannot stop its command
 */
export async function loadClient(
  definition: StoreDefinition,
  findOwnCopy?: FindOwnCopy,
): Promise<UserClient> {
  const { client, folder, timeouts, nodes } = definition;
  bypassProxy(nodes);
  if ('module' in client) return await loadGuarded(client.module, definition, findOwnCopy);
  requireProcessGroups(
    `the client '${client.command}'`,
    "write the client as a module and name it under 'client'",
  );
  return new CommandClient({ ...client, folder, timeouts });
}

async function loadGuarded(
  path: string,
  definition: StoreDefinition,
  findOwnCopy: FindOwnCopy | undefined,
): Promise<UserClient> {
  let found: Promise<OwnCopy> | undefined;
  // The search runs Compose, which is not the client's doing.
  const findOnce = findOwnCopy && (() => (found ??= scopes.run(undefined, findOwnCopy)));
  const guard = guardModule(path, definition, findOnce);
  try {
    return await guard.watch(() => loadModuleClient(path));
  } catch (error) {
    throw guard.addresses.explain(error);
  }
}

/** Connects one cluster with the user's client. */
export function makeClientFactory(
  definition: StoreDefinition,
  client: UserClient,
  chosen: Settings,
): UserClientFactory {
  return new UserClientFactory(client, chooseSettings(definition, chosen), definition);
}
