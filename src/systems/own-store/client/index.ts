import { requireProcessGroups } from '../../../base/process-groups.ts';
import type { SystemDefinition } from '../../compose/definition.ts';
import { CommandClient } from './command-client.ts';
import { loadModuleClient } from './module-client.ts';
import type { UserClient } from './user-client.ts';

export { UserClientFactory } from './factory.ts';
export type { Connection, UserClient } from './user-client.ts';

/**
 * Loads the client that a system's definition names.
 *
 * @throws UsageError if its module cannot be loaded, or this system cannot stop its command
 */
export async function loadClient({ client, folder }: SystemDefinition): Promise<UserClient> {
  if ('module' in client) return await loadModuleClient(client.module);
  requireProcessGroups(
    `the client '${client.command}'`,
    "write the client as a module and name it under 'client'",
  );
  return new CommandClient({ ...client, folder });
}
