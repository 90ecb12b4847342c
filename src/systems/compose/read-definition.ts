import { basename, dirname, resolve } from 'node:path';
import { z } from 'zod';
import { durationMsOf } from '../../base/duration.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { definitionFile, isFile, problemIn, SHARED_FIELDS, textField } from '../definition-file.ts';
import { serviceNames } from './compose-services.ts';
import { OPTIONAL_MESSAGES, type SystemDefinition } from './definition.ts';

const MAX_PORT = 65_535;
const isPort = (text: string): boolean =>
  /^\d+$/.test(text) && Number(text) > 0 && Number(text) <= MAX_PORT;

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  compose: 'the path of a compose file, such as compose.yaml',
  nodes: 'a list of services in the compose file, such as [etcd1, etcd2, etcd3]',
  port: 'the port on which a node serves clients, such as 2379',
  client: 'the path of a client module, such as client.js',
  command: 'a command that starts a client, such as: python3 client.py',
  offers: `the optional messages that the command answers, some of [${OPTIONAL_MESSAGES.join(', ')}]`,
} as const;

const { name, ...sharedFields } = SHARED_FIELDS;

const file = z.strictObject({
  name,
  compose: textField(EXPECTED.compose),
  nodes: z.array(textField(EXPECTED.nodes), EXPECTED.nodes).min(1, EXPECTED.nodes),
  port: textField(EXPECTED.port, isPort),
  client: textField(EXPECTED.client).optional(),
  command: textField(EXPECTED.command).optional(),
  offers: z.array(z.enum(OPTIONAL_MESSAGES, EXPECTED.offers), EXPECTED.offers).optional(),
  ...sharedFields,
});

/**
 * Reads and checks the `splitbrain.yaml` of a system.
 *
 * @param path the system's folder, or the file itself
 * @throws UsageError that names the file, the line and the fix
 */
export function readDefinition(path: string): SystemDefinition {
  const yaml = new YamlFile(definitionFile(path));
  const parsed = file.safeParse(yaml.text, { reportInput: true });
  if (!parsed.success) throw problemIn(yaml, parsed.error, Object.keys(file.shape));
  const { name, compose, nodes, port, electionTimeout, consistency, settings = {} } = parsed.data;
  const folder = resolve(dirname(yaml.path));
  const composeFile = resolve(folder, compose);
  if (!isFile(composeFile)) throw yaml.error(['compose'], `compose: ${compose} does not exist.`);
  checkNodes(yaml, nodes, composeFile);
  const client = clientOf(yaml, folder, parsed.data);
  const electionTimeoutMs = durationMsOf(electionTimeout) ?? 0;
  return {
    ...{ name, folder, composeFile, nodes, client, electionTimeoutMs, consistency, settings },
    port: Number(port),
  };
}

function checkNodes(yaml: YamlFile, nodes: readonly string[], composeFile: string): void {
  const services = serviceNames(composeFile);
  for (const [i, node] of nodes.entries()) {
    if (nodes.indexOf(node) < i) {
      throw yaml.error(['nodes', i], `nodes: '${node}' is listed twice. Remove one.`);
    }
    if (services === null || services.includes(node)) continue;
    throw yaml.error(
      ['nodes', i],
      `nodes: ${basename(composeFile)} has no service '${node}'. It has: ${services.join(', ')}`,
    );
  }
}

function clientOf(
  yaml: YamlFile,
  folder: string,
  { client, command, offers }: z.infer<typeof file>,
): SystemDefinition['client'] {
  if (client !== undefined && command !== undefined) {
    throw yaml.error(['command'], "there is both 'client' and 'command'. Remove one.");
  }
  if (command !== undefined) return { command, offers: offers ?? [] };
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
