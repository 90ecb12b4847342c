import { requireProcessGroups } from '../../../base/process-groups.ts';
import type { Settings } from '../../../contract/system.ts';
import type { StoreDefinition } from '../definition.ts';
import { chooseSettings } from '../settings.ts';
import { CommandClient } from './command/command-client.ts';
import { installTranslation } from './driver/names.ts';
import { UserClientFactory } from './factory.ts';
import { loadModuleClient } from './module-client.ts';
import type { UserClient } from './user-client.ts';

export { withKeyPrefix } from './key-prefix.ts';
export type { UserClient } from './user-client.ts';

/**
 * Loads the client that a system's definition names.
 *
 * @throws UsageError if its module cannot be loaded, or this system cannot stop its command
 */
export async function loadClient({
  client,
  folder,
  timeouts,
}: StoreDefinition): Promise<UserClient> {
  if ('module' in client) {
    installTranslation();
    return await loadModuleClient(client.module);
  }
  requireProcessGroups(
    `the client '${client.command}'`,
    "write the client as a module and name it under 'client'",
  );
  return new CommandClient({ ...client, folder, timeouts });
}

/** Connects one cluster with the user's client. */
export function makeClientFactory(
  definition: StoreDefinition,
  client: UserClient,
  chosen: Settings,
): UserClientFactory {
  return new UserClientFactory(client, chooseSettings(definition, chosen), definition);
}
