import { basename, resolve } from 'node:path';
import { z } from 'zod';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { RUN_OPTIONS } from '../../contract/run-options.ts';
import { listServiceNames } from '../../runtimes/containers/description/read-written-project.ts';
import {
  countField,
  ofStore,
  parseDefinition,
  SHARED_FIELDS,
  textField,
} from '../../systems/definition-file.ts';
import { definitionFile, isFile } from '../../systems/find-definition.ts';
import { defineStore, STORE_FIELDS } from '../common/read-definition.ts';
import type { SystemDefinition } from './definition.ts';

const { name, ...sharedFields } = SHARED_FIELDS;

const COMPOSE = 'the path of a compose file, such as compose.yaml, or a list of them';

export const KEYS = {
  name,
  compose: ofStore(
    z.union([textField(COMPOSE), z.array(textField(COMPOSE), COMPOSE).min(1, COMPOSE)], COMPOSE),
  ),
  ...STORE_FIELDS,
  ...sharedFields,
  speed: countField(RUN_OPTIONS.speed).optional(),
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
  const store = defineStore(yaml, keys);
  const files = [keys.compose].flat().map((name, i) => {
    const file = resolve(store.folder, name);
    if (isFile(file)) return file;
    throw yaml.error(['compose', i], `compose: ${name} does not exist.`);
  });
  checkNodes(yaml, store.nodes, files);
  const [composeFile = '', ...overrideFiles] = files;
  return {
    ...store,
    composeFile,
    ...(overrideFiles.length > 0 && { overrideFiles }),
    ...(keys.speed !== undefined && { speed: Number(keys.speed) }),
  };
}

function checkNodes(yaml: YamlFile, nodes: readonly string[], files: readonly string[]): void {
  const services = listServiceNames(files);
  for (const [i, node] of nodes.entries()) {
    if (services === null || services.includes(node)) continue;
    const names = files.map((file) => basename(file)).join(' with ');
    throw yaml.error(
      ['nodes', i],
      `nodes: ${names} has no service '${node}'. It has: ${services.join(', ')}`,
    );
  }
}
