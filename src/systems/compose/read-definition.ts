import { basename, resolve } from 'node:path';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import {
  definitionFile,
  isFile,
  parseDefinition,
  SHARED_FIELDS,
  textField,
} from '../definition-file.ts';
import { defineStore, STORE_FIELDS } from '../own-store/read-definition.ts';
import { serviceNames } from './compose-services.ts';
import type { SystemDefinition } from './definition.ts';

const { name, ...sharedFields } = SHARED_FIELDS;

const KEYS = {
  name,
  compose: textField('the path of a compose file, such as compose.yaml'),
  ...STORE_FIELDS,
  ...sharedFields,
};

/**
 * Reads and checks the `splitbrain.yaml` of a system.
 *
 * @param path the system's folder, or the file itself
 * @throws UsageError that names the file, the line and the fix
 */
export function readDefinition(path: string): SystemDefinition {
  const yaml = new YamlFile(definitionFile(path));
  const keys = parseDefinition(yaml, KEYS);
  const { compose } = keys;
  const store = defineStore(yaml, keys);
  const composeFile = resolve(store.folder, compose);
  if (!isFile(composeFile)) throw yaml.error(['compose'], `compose: ${compose} does not exist.`);
  checkNodes(yaml, store.nodes, composeFile);
  return { ...store, composeFile };
}

function checkNodes(yaml: YamlFile, nodes: readonly string[], composeFile: string): void {
  const services = serviceNames(composeFile);
  for (const [i, node] of nodes.entries()) {
    if (services === null || services.includes(node)) continue;
    throw yaml.error(
      ['nodes', i],
      `nodes: ${basename(composeFile)} has no service '${node}'. It has: ${services.join(', ')}`,
    );
  }
}
