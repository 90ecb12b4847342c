import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { QUEUE_GUARANTEES } from '../../../workloads/collections/queues.ts';
import { OPTIONAL_METHODS } from '../../../workloads/workload.ts';
import { durationMsOf } from '../../base/duration.ts';
import type { YamlFile } from '../../base/yaml/yaml-file.ts';
import { parseAllowedAddress } from '../../contract/outside.ts';
import {
  isPort,
  ofStore,
  readLimits,
  type SHARED_FIELDS,
  textField,
} from '../../systems/definition-file.ts';
import { isFile } from '../../systems/find-definition.ts';
import { isFaultName, OPTIONAL_MESSAGES, type StoreDefinition } from './definition.ts';
import { LOG_FIELDS, readLogPatterns } from './log-patterns.ts';
import { defineRoles, ROLES_FIELD } from './roles.ts';
import { deriveTimeouts, TIMEOUTS_FIELD } from './timeouts.ts';

const OFFERS = [...OPTIONAL_MESSAGES, ...OPTIONAL_METHODS] as const;
/**
 * A value begins with its number. All clients may have one of the largest size in memory at once.
 */
const VALUE_BYTES = { min: 16, max: 16 * 2 ** 20 };

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  nodes: 'a list of services or pods, such as [etcd1, etcd2, etcd3]',
  port: 'the port on which a node serves clients, such as 2379',
  client: 'the path of a client module, such as client.js',
  command: 'a command that starts a client, such as: python3 client.py',
  offers: `the optional messages that the command answers, some of [${OFFERS.join(', ')}]`,
  offersFaults:
    'a list of the faults that the command offers, in lower case with dashes, such as [compact]',
  faults:
    'a list of the kinds of fault that random runs may use, such as [partition, crash, ambush]',
  quorum: 'majority if any majority of the nodes must serve, or other',
  raft: 'off, so that no rule of Raft is checked',
  maxValueSize: 'the size of the largest value, from 16B to 16MiB, such as 100kB',
  operations: 'the path of a module with a generator and a model, such as operations.mjs',
  workload: `no-lost-writes; or ${QUEUE_GUARANTEES.join(' or ')}, for a client with enqueue, dequeue and drain`,
  outside:
    'a list of what a run may reach beyond itself, such as [10.0.0.5:443, auth.example.com], or []',
} as const;

/** The keys that a store has in containers and on Kubernetes, besides `SHARED_FIELDS`. */
export const STORE_FIELDS = {
  nodes: ofStore(z.array(textField(EXPECTED.nodes), EXPECTED.nodes).min(1, EXPECTED.nodes)),
  port: ofStore(textField(EXPECTED.port, isPort)),
  roles: ofStore(ROLES_FIELD.optional()),
  client: ofStore(textField(EXPECTED.client).optional()),
  command: ofStore(textField(EXPECTED.command).optional()),
  offers: z.array(z.enum(OFFERS, EXPECTED.offers), EXPECTED.offers).optional(),
  offersFaults: z
    .array(textField(EXPECTED.offersFaults, isFaultName), EXPECTED.offersFaults)
    .optional(),
  faults: z.array(textField(EXPECTED.faults), EXPECTED.faults).min(1, EXPECTED.faults).optional(),
  quorum: z.enum(['majority', 'other'], EXPECTED.quorum).optional(),
  raft: z.literal('off', EXPECTED.raft).optional(),
  maxValueSize: textField(
    EXPECTED.maxValueSize,
    (text) => parseValueSize(text) !== undefined,
  ).optional(),
  operations: textField(EXPECTED.operations).optional(),
  workload: z.enum([...QUEUE_GUARANTEES, 'no-lost-writes'], EXPECTED.workload).optional(),
  ...LOG_FIELDS,
  timeouts: TIMEOUTS_FIELD.optional(),
  outside: z
    .array(
      textField(EXPECTED.outside, (text) => parseAllowedAddress(text) !== null),
      EXPECTED.outside,
    )
    .optional(),
};

type StoreKeys = z.infer<z.ZodObject<typeof STORE_FIELDS & typeof SHARED_FIELDS>>;

/**
 * Checks what the schema cannot, and adds the defaults.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function defineStore(yaml: YamlFile, keys: StoreKeys): StoreDefinition {
  const { name, nodes, workload, consistency, settings = {} } = keys;
  const folder = resolve(dirname(yaml.path));
  const twice = nodes.findIndex((node, i) => nodes.indexOf(node) < i);
  if (twice >= 0) {
    throw yaml.error(['nodes', twice], `nodes: '${nodes[twice]}' is listed twice. Remove one.`);
  }
  const operations = keys.operations && resolve(folder, keys.operations);
  if (operations !== undefined && !isFile(operations)) {
    throw yaml.error(['operations'], `operations: ${keys.operations} does not exist.`);
  }
  if (workload !== undefined && consistency !== undefined) {
    throw yaml.error(['workload'], "both 'workload' and 'consistency' are set. Remove one.");
  }
  const logPatterns = readLogPatterns(yaml, keys);
  const electionTimeoutMs = durationMsOf(keys.electionTimeout) ?? 0;
  return {
    name,
    folder,
    nodes,
    operations,
    workload,
    electionTimeoutMs,
    consistency,
    settings,
    port: Number(keys.port),
    roles: keys.roles && defineRoles(yaml, nodes, keys.roles),
    client: clientOf(yaml, folder, keys),
    faultList: keys.faults && {
      kinds: keys.faults,
      error: (index, message) => yaml.error(['faults', index], message),
    },
    servesWithMajority: keys.quorum && keys.quorum === 'majority',
    ...(keys.raft && { isRaftOff: true }),
    ...readLimits(keys),
    maxValueBytes: parseValueSize(keys.maxValueSize ?? ''),
    outside: keys.outside?.flatMap((text) => parseAllowedAddress(text) ?? []),
    ...logPatterns,
    timeouts: deriveTimeouts(electionTimeoutMs, keys.timeouts),
  };
}

/** In bytes. Undefined if the text is no size, or out of range. */
function parseValueSize(text: string): number | undefined {
  const [, number, prefix = '', binary] =
    /^(\d+(?:\.\d+)?) ?(?:([km])(i)?)?b?$/.exec(text.toLowerCase()) ?? [];
  const bytes = Math.round(
    Number(number) * (binary ? 1024 : 1000) ** ['', 'k', 'm'].indexOf(prefix),
  );
  return bytes >= VALUE_BYTES.min && bytes <= VALUE_BYTES.max ? bytes : undefined;
}

function clientOf(
  yaml: YamlFile,
  folder: string,
  { client, command, offers, offersFaults }: StoreKeys,
): StoreDefinition['client'] {
  if (client !== undefined && command !== undefined) {
    throw yaml.error(['command'], "both 'client' and 'command' are set. Remove one.");
  }
  if (command !== undefined) {
    const isOffered = (name: (typeof OFFERS)[number]) => offers?.includes(name);
    const methods = OPTIONAL_METHODS.filter(isOffered);
    return {
      command,
      offers: OPTIONAL_MESSAGES.filter(isOffered),
      ...(methods.length > 0 && { methods }),
      faults: offersFaults,
    };
  }
  if (offersFaults !== undefined) {
    const fix = "A module exports 'faults' instead. Remove this line.";
    throw yaml.error(['offersFaults'], `'offersFaults' is only for a command. ${fix}`);
  }
  if (offers !== undefined) {
    const fix = 'A module exports functions with these names instead. Remove this line.';
    throw yaml.error(['offers'], `'offers' is only for a command. ${fix}`);
  }
  if (client === undefined) {
    throw yaml.error([], `'client' is missing. Add ${EXPECTED.client}, or 'command'.`);
  }
  const module = resolve(folder, client);
  if (!isFile(module)) throw yaml.error(['client'], `client: ${client} does not exist.`);
  return { module };
}
