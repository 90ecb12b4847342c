import { relative } from 'node:path';
import { findOverrideFile } from '../../runtimes/containers/description/own-copy.ts';
import { inline, type NewStore, writeNewStore } from '../common/new-store.ts';
import type { ClusterGuess } from './init/guess.ts';
import { guessNodes } from './init/guess-nodes.ts';
import { readServices } from './init/read-services.ts';
import { describeLeftOut, listQuestions } from './init/wording.ts';

/**
 * Describes the store of a compose file in a new folder.
 *
 * @param faults the kinds that its random runs may use
 * @param warn is told if the compose file had to be read without the compose tool
 * @throws UsageError if one of the files exists, or the compose file cannot be read
 */
export async function initSystem(
  folder: string,
  compose: string | readonly string[],
  faults: readonly string[],
  warn: (warning: string) => void,
): Promise<NewStore & ClusterGuess> {
  // `docker compose up` merges the override file, unless the user lists the files.
  const files =
    typeof compose === 'string' ? [compose, findOverrideFile(compose) ?? []].flat() : compose;
  return writeGuess(folder, files, guessNodes(await readServices(files, warn)), faults);
}

/**
 * Writes the files of a new store whose nodes were guessed from these compose files.
 *
 * @throws UsageError if one of the files exists
 */
export function writeGuess(
  folder: string,
  files: readonly string[],
  guess: ClusterGuess,
  faults: readonly string[],
): NewStore & ClusterGuess {
  const paths = files.map((file) => relative(folder, file));
  return { ...writeNewStore(folder, formatNodes(paths, guess, faults)), ...guess };
}

function formatNodes(
  compose: readonly string[],
  guess: ClusterGuess,
  faults: readonly string[],
): string {
  const questions = formatComments(listQuestions(guess));
  const leftOut = formatComments(
    guess.leftOut.map((group) => `Left out: ${describeLeftOut(group)}`),
  );
  return `${questions && `\n${questions}\n`}# Your compose file. It is never changed: each run starts its own containers, networks and volumes.
compose: ${inline(compose.length > 1 ? compose : compose[0])}

# The services under test. All other services start too. They are never crashed or paused, and in a partition they
# stay on the side of the majority.
${leftOut}nodes: ${inline(guess.nodes)}
# The port on which a node serves clients, inside its container.
port: ${guess.port ?? ''}

${formatRoles(guess.roles)}

# The kinds of fault that random runs may use. Remove those that your store does not promise to survive: with power-cut, it must
# sync each write before it answers. Add the names of the faults that your client exports.
faults: ${inline(faults)}

# Optional: any majority of the nodes must be able to serve without the others. If a node may need each of its peers, write: other
# quorum: majority`;
}

function formatComments(lines: readonly string[]): string {
  return lines.map((line) => `# ${line}\n`).join('');
}

function formatRoles(roles: ClusterGuess['roles']): string {
  const keys =
    'A role can have its own port, no clients, no copy of the data,\n# or no disk. Scenarios can name it.';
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
