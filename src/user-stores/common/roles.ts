import { z } from 'zod';
import {
  hasClients,
  listReplicas,
  RESERVED_NAME,
  type Role,
  type Roles,
} from '../../base/roles.ts';
import type { YamlFile } from '../../base/yaml/yaml-file.ts';
import { isPort, textField } from '../../systems/definition-file.ts';

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  roles: 'a name for each group of nodes, such as standbys: { nodes: [db2], clients: false }',
  role: 'nodes and some of port, clients, disk and replica, such as { nodes: [proxy], disk: false }',
  nodes: 'the nodes that have this role, such as [db2, db3]',
  port: 'the port on which these nodes listen, such as 6432, or none',
  flag: 'true or false',
} as const;

type ChosenRoles = z.output<typeof ROLES_FIELD>;
type RoleKeys = ChosenRoles[string];

const flag = z.enum(['true', 'false'], EXPECTED.flag).optional();

export const ROLES_FIELD = z.record(
  z.string(),
  z.strictObject(
    {
      nodes: z.array(textField(EXPECTED.nodes), EXPECTED.nodes).min(1, EXPECTED.nodes),
      port: textField(EXPECTED.port, (text) => text === 'none' || isPort(text)).optional(),
      clients: flag,
      disk: flag,
      replica: flag,
    },
    EXPECTED.role,
  ),
  EXPECTED.roles,
);

/**
 * Checks what the schema cannot, and numbers the nodes.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function defineRoles(yaml: YamlFile, nodes: readonly string[], chosen: ChosenRoles): Roles {
  const roles: Record<string, Role> = {};
  for (const [name, keys] of Object.entries(chosen)) {
    checkRole(yaml, nodes, name, keys);
    const { port, clients, disk, replica } = keys;
    roles[name] = {
      nodes: nodes.flatMap((node, i) => (keys.nodes.includes(node) ? i + 1 : [])),
      ...(port && { port: port === 'none' ? null : Number(port) }),
      ...(clients && { clients: clients === 'true' }),
      ...(disk && { disk: disk === 'true' }),
      ...(replica && { replica: replica === 'true' }),
    };
  }
  for (const node of nodes) checkAgreement(yaml, node, chosen);
  const numbers = nodes.map((_, i) => i + 1);
  if (!numbers.some((node) => hasClients({ roles }, node))) {
    throw yaml.error(['roles'], 'roles: no node has clients. At least one must serve them.');
  }
  if (listReplicas({ roles }, numbers).length === 0) {
    throw yaml.error(['roles'], 'roles: no node is a replica. At least one must hold the data.');
  }
  return roles;
}

function checkRole(yaml: YamlFile, nodes: readonly string[], name: string, keys: RoleKeys): void {
  const fail = (path: readonly PropertyKey[], problem: string) =>
    yaml.error(['roles', name, ...path], `roles.${name}: ${problem}`);
  if (!/^[a-z][\w-]*$/i.test(name)) {
    throw fail([], 'expected a name of letters, digits and dashes, such as standbys.');
  }
  if (RESERVED_NAME.test(name) || nodes.includes(name)) {
    throw fail([], `'${name}' already has a meaning in scenarios. Choose another name.`);
  }
  const unknown = keys.nodes.findIndex((node) => !nodes.includes(node));
  if (unknown >= 0) {
    const problem = `'${keys.nodes[unknown]}' is not one of the nodes (${nodes.join(', ')}).`;
    throw fail(['nodes', unknown], `${problem} Add it to 'nodes', or correct its name.`);
  }
  if (keys.port === 'none' && keys.clients === 'true') {
    throw fail(['clients'], "nodes without a port cannot have clients. Set 'port'.");
  }
}

/** The roles of one node must not contradict each other. */
function checkAgreement(yaml: YamlFile, node: string, chosen: ChosenRoles): void {
  const own = Object.entries(chosen).filter(([, { nodes }]) => nodes.includes(node));
  for (const key of ['port', 'clients', 'disk', 'replica'] as const) {
    const [first, ...rest] = own.filter(([, role]) => role[key] !== undefined);
    const other = rest.find(([, role]) => role[key] !== first?.[1][key]);
    if (first === undefined || other === undefined) continue;
    throw yaml.error(
      ['roles', other[0], key],
      `roles.${other[0]}: ${node} already has '${key}: ${first[1][key]}' from ${first[0]}. Remove one.`,
    );
  }
}
