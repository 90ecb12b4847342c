import { existsSync, mkdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { stringify } from 'yaml';
import { z } from 'zod';
import {
  type Consistency,
  isForSingleOperations,
} from '../../../checker/other-criteria/transactions/consistency.ts';
import { splitWords } from '../../base/command-line.ts';
import { durationMsOf } from '../../base/duration.ts';
import { UsageError } from '../../base/errors.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { FIELDS, type RaftNames } from '../../invariants/sources/message-fields.ts';
import {
  ofStore,
  parseDefinition,
  readLimits,
  SHARED_FIELDS,
  type StatedLimits,
  textField,
} from '../../systems/definition-file.ts';
import {
  DEFINITION_FILE,
  definitionFile,
  findDefinitionIn,
} from '../../systems/find-definition.ts';
import { LOG_FIELDS, type LogPatterns, readLogPatterns } from '../common/log-patterns.ts';
import { TIMEOUTS_FIELD } from '../common/timeouts.ts';

/** A program that runs as a node, as a user describes it. */
export interface ProgramDefinition extends StatedLimits, LogPatterns {
  readonly name: string;
  /**
   * How to start it: a command for the shell, or the path of a WebAssembly program with its
   * arguments.
   */
  readonly command: string;
  /** The folder in which the command runs. */
  readonly folder: string;
  readonly nodeCount: number;
  /** Whether the user left the number of nodes open. */
  readonly isNodeCountFree?: boolean;
  /** The shortest time after which nodes replace a lost leader. */
  readonly electionTimeoutMs: number;
  /** How long a client waits for an answer. Default: 1000 */
  readonly operationTimeoutMs?: number | undefined;
  /** How much longer than usual each message between nodes takes. Default: 0 */
  readonly latencyMs?: number | undefined;
  /** The values that each setting can have; the first is the default. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
  /** What it promises about transactions. */
  readonly consistency?: Consistency | undefined;
  /** Whether any majority of the nodes must serve. Default: only those of a recognised Raft */
  readonly servesWithMajority?: boolean;
  /** Its names for the fields of Raft's messages. Null if Raft's rules must not be checked. */
  readonly raftNames?: RaftNames | null;
}

export const NODE_COUNT = 3;
/** A run has at most 100 clients, and needs two for each node to use all nodes. */
export const MAX_NODE_COUNT = 50;
export const ELECTION_TIMEOUT_MS = 1000;

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  node: 'a command that starts one node, such as ./my-raft, or a .wasm, .js or .ts file',
  nodes: `the number of nodes, from 1 to ${MAX_NODE_COUNT}`,
  workload: 'what the nodes do, if they are not a key-value store, such as broadcast',
  latency: 'the delay of each message between nodes, such as 100ms',
  quorum: 'majority if any majority of the nodes must serve, or other',
  timeouts: 'how long a client waits for an answer, such as { operation: 5s }',
  raft: `off, or the program's names for some of ${FIELDS.join(', ')}, also under a type of message, or group, ignore or strict: true`,
} as const;

const isNodeCount = (text: string): boolean => {
  return /^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_NODE_COUNT;
};

const { name, ...sharedFields } = SHARED_FIELDS;

const raftText = textField(EXPECTED.raft);
const fieldNames = Object.fromEntries(FIELDS.map((field) => [field, raftText.optional()]));
const raftNames = z
  .object({
    ...fieldNames,
    group: raftText.optional(),
    strict: textField(EXPECTED.raft, (text) => /^(true|false)$/i.test(text)).optional(),
    ignore: z.union([raftText, z.array(raftText)], EXPECTED.raft).optional(),
  })
  .catchall(z.partialRecord(z.enum(FIELDS), raftText, EXPECTED.raft));

/** Every key that is no field is a type of message. */
function toRaftNames({
  group,
  strict,
  ignore = [],
  ...rest
}: z.infer<typeof raftNames>): RaftNames {
  const pick = (type: string) => Object.entries(rest).filter(([, value]) => typeof value === type);
  const types = Object.fromEntries(pick('object')) as NonNullable<RaftNames['types']>;
  const settings = { group, ignore: [ignore].flat(), strict: strict?.toLowerCase() === 'true' };
  return { ...Object.fromEntries(pick('string')), ...settings, types };
}

export const KEYS = {
  name,
  node: ofStore(textField(EXPECTED.node)),
  nodes: ofStore(textField(EXPECTED.nodes, isNodeCount).optional()),
  workload: textField(EXPECTED.workload).optional(),
  latency: textField(EXPECTED.latency, (text) => (durationMsOf(text) ?? 0) > 0).optional(),
  quorum: z.enum(['majority', 'other'], EXPECTED.quorum).optional(),
  raft: z.union([z.literal('off'), raftNames], EXPECTED.raft).optional(),
  timeouts: z
    .strictObject({ operation: TIMEOUTS_FIELD.shape.operation }, EXPECTED.timeouts)
    .optional(),
  ...LOG_FIELDS,
  ...sharedFields,
};

/**
 * Reads and checks a `splitbrain.yaml` that has `node`.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function readProgramDefinition(
  path: string,
): ProgramDefinition & { readonly workload?: string } {
  const yaml = new YamlFile(path);
  const keys = parseDefinition(yaml, KEYS);
  const { name, node, nodes, latency, consistency, electionTimeout, settings = {} } = keys;
  const implied = isForSingleOperations(consistency) ? undefined : consistency && 'transactions';
  const { workload = implied, raft = {}, quorum, timeouts } = keys;
  return {
    name,
    command: node,
    nodeCount: Number(nodes ?? NODE_COUNT),
    consistency,
    settings,
    isNodeCountFree: nodes === undefined,
    folder: resolve(dirname(path)),
    raftNames: raft === 'off' ? null : toRaftNames(raft),
    electionTimeoutMs: durationMsOf(electionTimeout) ?? 0,
    ...readLimits(keys),
    ...readLogPatterns(yaml, keys),
    ...(timeouts?.operation && { operationTimeoutMs: durationMsOf(timeouts.operation) ?? 0 }),
    ...(latency !== undefined && { latencyMs: durationMsOf(latency) }),
    ...(workload !== undefined && { workload }),
    ...(quorum !== undefined && { servesWithMajority: quorum === 'majority' }),
  };
}

/** The words of `node` in the `splitbrain.yaml` of a folder. Empty for a store in containers. */
export function readProgramWords(folder: string): readonly string[] {
  const content = new YamlFile(definitionFile(folder)).text;
  return splitWords(z.object({ node: z.string() }).safeParse(content).data?.node ?? '');
}

/**
 * Writes the `splitbrain.yaml` of a program that runs as a node.
 *
 * @returns its path
 * @throws UsageError if it exists
 */
export function initProgram(folder: string, command: string): string {
  const file = findDefinitionIn(folder) ?? join(folder, DEFINITION_FILE);
  if (existsSync(file)) {
    throw new UsageError(`${file} already exists. Choose another folder, or remove the file.`);
  }
  mkdirSync(folder, { recursive: true });
  const name = basename(resolve(folder)).replaceAll(/[^\w.-]/g, '-');
  writeFileSync(file, formatDefinition(name, rebaseCommand(folder, command)));
  return file;
}

/** The command runs in the new folder, so the paths of its files change. */
function rebaseCommand(folder: string, command: string): string {
  return splitWords(command).reduce((text, word) => {
    if (word.startsWith('/') || !existsSync(word)) return text;
    const path = relative(folder, word);
    return text.replace(word, path.startsWith('.') ? path : `./${path}`);
  }, command);
}

function formatDefinition(name: string, command: string): string {
  const inline = (value: string) => stringify(value, { lineWidth: 0 }).trim();
  return `name: ${inline(name)}
# Starts one node, in this folder. A .wasm, .js or .ts file runs in the simulator, where each seed repeats exactly.
node: ${inline(command)}
# nodes: 3

# Optional: what the nodes do, if they are not a key-value store.
# workload: broadcast

# Optional: how long nodes wait before they replace a lost leader. Faults last several times as long.
# electionTimeout: 1s

# Optional: any majority of the nodes must serve without the others. That is the default for a recognised Raft.
# quorum: majority

# Optional: settings for the program, as environment variables. The first value is the default. To choose another one,
# use --set reads=local, and the program gets SPLITBRAIN_SET_READS=local.
# settings:
#   reads: [quorum, local]

# Optional: what your store promises, for the command nightly.
# claims:
#   - name: Quorum reads
#     set: { reads: quorum }
#     evidence: { operations: 2000, time: 2m, faults: { partition: 3 } }
`;
}

export function isWebAssembly(command: string): boolean {
  return extname(splitWords(command)[0] ?? '') === '.wasm';
}

/** The path of the program: the first word that is a file. Null if there is none. */
function programFile(command: string, folder: string): string | null {
  const paths = splitWords(command).map((word) => resolve(folder, word));
  return paths.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile()) ?? null;
}

/** `my-raft` for `./my-raft`, and `raft` for `python3 raft.py`. */
export function deriveProgramName(command: string, folder: string): string {
  const name = basename(programFile(command, folder) ?? splitWords(command)[0] ?? 'node');
  return basename(name, extname(name)).replaceAll(/[^\w.-]/g, '-') || 'node';
}

/**
 * What programs call nodes 1, 2, and so on. The last one is n0, because Maelstrom counts from
 * there, and in many programs n0 leads. The others keep their number.
 */
export function listNodeNames(nodeCount: number): readonly string[] {
  return Array.from({ length: nodeCount }, (_, i) => `n${(i + 1) % nodeCount}`);
}

/** Sorts the names of nodes as Maelstrom lists them: n2 comes before n10. */
export function sortNodeNames(names: Iterable<string>): readonly string[] {
  return [...names].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}
