import { readFileSync } from 'node:fs';
import type { UsageError } from '../../../base/errors.ts';
import { YamlFile } from '../../../base/yaml/yaml-file.ts';
import { attachments, countReplicas, type Project, type Service } from './read-project.ts';

/** The user's compose files, as they were written. */
export interface ComposeFile {
  /** An error that names the line of this key. */
  error(path: readonly PropertyKey[], message: string): UsageError;
  /** The value of a key, before variables were resolved. */
  find?(path: readonly PropertyKey[]): unknown;
}

/**
 * Opens compose files that are merged in this order. For each key, the last file that has it
 * counts.
 *
 * @throws UsageError if one is not YAML
 */
export function openComposeFiles(paths: readonly string[]): ComposeFile & { text: string } {
  const files = paths.map((path) => new YamlFile(path, 'other'));
  const read = (file: YamlFile, path: readonly PropertyKey[]) =>
    path.reduce<unknown>((value, key) => Reflect.get(Object(value), key), file.text);
  const choose = (path: readonly PropertyKey[]) =>
    files.findLast((file) => read(file, path) !== undefined) ?? (files[0] as YamlFile);
  return {
    error: (path, message) => choose(path).error(path, message),
    find: (path) => read(choose(path), path),
    text: paths.map((path) => readFileSync(path, 'utf8')).join('\n'),
  };
}

/**
 * Refuses projects whose nodes cannot be identified or cut off one by one.
 *
 * @throws UsageError with line and fix
 */
export function checkServices(project: Project, nodes: readonly string[], file: ComposeFile): void {
  for (const node of nodes) {
    const service = project.services[node];
    if (service === undefined) throw explainMissing(project, node, file);
    checkNode(node, service, file);
  }
  const networks = networksWithFixedAddresses(project);
  if (networks.length > 1) {
    const message =
      `services have fixed addresses in the networks ${networks.join(' and ')}, but a run has only one ` +
      'network. Use the names of services instead of addresses.';
    throw file.error(['networks'], message);
  }
}

function explainMissing({ services }: Project, node: string, file: ComposeFile): UsageError {
  const path = ['services', node, 'profiles'];
  const [profile] = [file.find?.(path) ?? []].flat();
  if (profile === undefined) {
    const names = Object.keys(services).join(', ');
    return file.error(['services'], `there is no service '${node}'. The services are: ${names}.`);
  }
  const fix = `Set COMPOSE_PROFILES=${profile} in the environment, or in the .env beside this file`;
  return file.error(path, `${node} is in a profile that is not active. ${fix}.`);
}

function checkNode(name: string, service: Service, file: ComposeFile): void {
  const { network_mode: mode = 'bridge' } = service;
  if (mode !== 'bridge') {
    const message = `${name} has no network of its own. Remove 'network_mode: ${mode}'.`;
    throw file.error(['services', name, 'network_mode'], message);
  }
  const replicas = countReplicas(service);
  if (replicas === 1) return;
  const message = `${name} has ${replicas} replicas. Give each node its own service.`;
  throw file.error(['services', name], message);
}

export function networksWithFixedAddresses({ services }: Project): readonly string[] {
  const attached = Object.values(services).flatMap(attachments);
  const fixed = attached.filter(([, { ipv4_address: address }]) => address !== undefined);
  return [...new Set(fixed.map(([network]) => network))];
}
