import { relative } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { findOverrideFile } from '../../runtimes/containers/description/own-copy.ts';
import { inline, type NewStore, writeNewStore } from '../own-store/new-store.ts';
import { readServices } from './compose-services.ts';
import { type Guess, guessNodes } from './guess-nodes.ts';

/**
 * Describes the store of a compose file in a new folder.
 *
 * @throws UsageError if one of the files exists, or the compose file cannot be read
 */
export function initSystem(folder: string, composeFile: string): NewStore & Guess {
  // `docker compose up` merges this file, so the user's store has it.
  const files = [composeFile, findOverrideFile(composeFile) ?? []].flat();
  const services = readServices(files);
  if (services === null) {
    throw new UsageError(
      `${composeFile} includes other files. Merge them into one first: docker compose config > all.yaml`,
    );
  }
  const guess = guessNodes(services);
  return {
    ...writeNewStore(
      folder,
      formatNodes(
        files.map((file) => relative(folder, file)),
        guess,
      ),
    ),
    ...guess,
  };
}

function formatNodes(compose: readonly string[], { nodes, port, roles }: Guess): string {
  return `# Your compose file. It is never changed: each run starts its own containers, networks and volumes.
compose: ${inline(compose.length > 1 ? compose : compose[0])}

# The services under test. All other services start too, but faults do not affect them.
nodes: ${inline(nodes)}
# The port on which a node serves clients, inside its container.
port: ${port ?? ''}

${formatRoles(roles)}`;
}

function formatRoles(roles: Guess['roles']): string {
  const keys = 'A role can have its own port, no clients, or no disk. Scenarios can name it.';
  const lines = Object.entries(roles).map(([name, role]) => `  ${name}: ${inline(role)}`);
  if (lines.length > 0) {
    return [`# Guessed from the compose file: please check. ${keys}`, 'roles:', ...lines].join(
      '\n',
    );
  }
  return `# Optional: nodes that differ. ${keys}
# roles:
#   proxies: {nodes: [proxy], port: 6432, disk: false}`;
}
