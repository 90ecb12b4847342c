import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { stringify } from 'yaml';
import { UsageError } from '../../base/errors.ts';
import { DEFINITION_FILE, findDefinitionIn } from '../../systems/find-definition.ts';

/**
 * Ends in `.mjs`, because in many projects, such as those of `npm init`, Node treats `.js` files as
 * CommonJS.
 */
const CLIENT_FILE = 'client.mjs';

/** The files that `init` wrote, and what it guessed. */
export interface NewStore {
  readonly definitionFile: string;
  readonly clientFile: string;
  readonly nodes: readonly string[];
  /** Null if the user has to fill it in. */
  readonly port: number | null;
}

/**
 * Writes the `splitbrain.yaml` of a new store, and a client module for the user to complete.
 *
 * @param nodesText the keys that say where the nodes run, with their comments
 * @throws UsageError if one of the files exists
 */
export function writeNewStore(
  folder: string,
  nodesText: string,
): Pick<NewStore, 'definitionFile' | 'clientFile'> {
  const definitionFile = findDefinitionIn(folder) ?? join(folder, DEFINITION_FILE);
  const clientFile = join(folder, CLIENT_FILE);
  const existing = [definitionFile, clientFile].find((file) => existsSync(file));
  if (existing !== undefined) {
    throw new UsageError(`${existing} already exists. Choose another folder, or remove the file.`);
  }
  const name = basename(resolve(folder)).replaceAll(/[^\w.-]/g, '-');
  mkdirSync(folder, { recursive: true });
  writeFileSync(definitionFile, formatDefinition(name, nodesText));
  writeFileSync(clientFile, formatClientTemplate());
  return { definitionFile, clientFile };
}

/** A value as YAML on one line. */
export function inline(value: unknown): string {
  const options = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const;
  return stringify(value, options).trim();
}

function formatDefinition(name: string, nodesText: string): string {
  return `name: ${inline(name)}
${nodesText}

# The module that reads and writes values.
client: ${CLIENT_FILE}

# All that a run may reach beyond itself, such as [auth.example.com:443]. Everything else is refused.
outside: []

# Optional: how long nodes wait before they replace a lost leader. Faults last several times as long.
# electionTimeout: 1s

# Optional: settings that are passed to the client. The first value is the default. To choose another one, use
# --set reads=local.
# settings:
#   reads: [quorum, local]

# Optional: what your store promises, for the command nightly.
# claims:
#   - name: Quorum reads
#     set: { reads: quorum }
#     evidence: { operations: 2000, time: 2m, faults: { partition: 2, crash: 2 } }
#   - name: Local reads
#     set: { reads: local }
#     expect: violation
`;
}

/** A client module with comments, for the user to complete. */
function formatClientTemplate(): string {
  return `/**
 * Connects to one node of your store. Each of splitbrain's clients has its own connections, and opens a new one after
 * an error.
 *
 * You can trust the verdict only if this client handles errors correctly:
 * - Do not catch them. An error means that the write may or may not have happened.
 * - Look for errors in each answer, and throw them. Some stores report them with status 200.
 * - If the store certainly refused a write, say so: throw Object.assign(new Error('…'), { definite: true })
 * - Turn off automatic retries. A write that is sent twice can undo a later one.
 */
export function connect({ host, port, settings }) {
  return {
    /** Returns the value of a key, or null if it has none. */
    async read(key) {
      throw new Error('fill in read');
    },

    /** Writes a value, which is a number. Returns when the store has confirmed it. */
    async write(key, value) {
      throw new Error('fill in write');
    },

    /**
     * Compare-and-set: writes \`to\` if the value is \`from\`, in one atomic step, and returns whether it did.
     * \`from\` is null for a key without a value. Remove this method if your store has no such operation.
     */
    async cas(key, from, to) {
      throw new Error('fill in cas');
    },

    /** Closes the connection. */
    async close() {},
  };
}

/** Optional: creates what the client needs, such as a table. Called before the first \`connect\`. */
// export async function setup({ host, port, settings }) {}

/** Optional: returns whether a node is the leader, so that faults can be aimed at it. */
// export async function leads({ host, port }) {}

/** Optional: faults of your own, such as a compaction. List their names under 'faults' in splitbrain.yaml. */
// export const faults = {
//   compact: { async inject({ host, port, exec }) {}, async effect({ host, port, exec }, result) {} },
// };
`;
}
