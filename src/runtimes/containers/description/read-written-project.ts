import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { YamlFile } from '../../../base/yaml/yaml-file.ts';
import type { Mount, PortMapping, Project, Service } from '../project/read-project.ts';
import { readEnvFile } from '../project/secrets.ts';

type Keys = Readonly<Record<string, unknown>>;
type Variables = Readonly<Record<string, string | undefined>>;

/** `$$`, `$NAME`, `${NAME}`, or `${NAME:-default}` and its relatives. */
const VARIABLE = /\$(?:\$|(\w+)|\{(\w+)(?:(:?[-?+])((?:[^{}]|\{[^{}]*\})*))?\})/g;
/** Ends a cycle of `extends`. */
const MAX_EXTENDS = 10;

/**
 * The names of the services in compose files, whatever their profiles.
 *
 * @returns null if other files or documents add services
 * @throws UsageError if a file is not YAML, or there are no services
 */
export function listServiceNames(files: readonly string[]): readonly string[] | null {
  const opened = files.map((file) => new YamlFile(file, 'other'));
  if (opened.some((yaml) => asMap(yaml.text).include !== undefined || yaml.hasMore)) return null;
  const names = opened.flatMap((yaml) => Object.keys(asMap(asMap(yaml.text).services)));
  const last = opened.at(-1);
  if (names.length > 0 || last === undefined) return [...new Set(names)];
  throw last.error(['services'], 'the compose file has no services.');
}

/**
 * Reads compose files without the compose tool. It resolves variables and `extends`, but neither
 * `include` nor `env_file`, and skips what it does not understand. That is enough to describe a
 * project, but never to run it.
 *
 * @throws UsageError if a file is not YAML
 */
export function readWrittenProject(files: readonly string[]): Project {
  const folder = resolve(dirname(files[0] ?? '.'));
  const variables = readVariables(folder);
  const services = new Map<string, Service>();
  for (const file of files) {
    const written = readServiceKeys(file, variables);
    for (const [name, keys] of Object.entries(written)) {
      const service = extend(asMap(keys), written, folder, variables);
      services.set(name, merge(services.get(name) ?? {}, service));
    }
  }
  return { services: Object.fromEntries(services), volumes: {}, networks: {} };
}

/** The variables that the compose files in a folder can use. */
export function readVariables(folder: string): Variables {
  return { ...readEnvFile(join(folder, '.env')), ...process.env };
}

function readServiceKeys(file: string, variables: Variables): Keys {
  const { services } = asMap(new YamlFile(file, 'other').text);
  const replace = (_key: string, value: unknown) =>
    typeof value === 'string' ? interpolate(value, variables) : value;
  return JSON.parse(JSON.stringify(asMap(services), replace));
}

/** Replaces variables as the compose tool does. */
export function interpolate(text: string, variables: Variables): string {
  return text.replaceAll(VARIABLE, (all, bare, braced, operator = '', other = '') => {
    if (all === '$$') return all;
    const value = variables[bare ?? braced];
    const isSet = operator.startsWith(':') ? Boolean(value) : value !== undefined;
    if (operator.endsWith('+')) return isSet ? interpolate(other, variables) : '';
    return !isSet && operator.endsWith('-') ? interpolate(other, variables) : (value ?? '');
  });
}

function extend(
  keys: Keys,
  others: Keys,
  folder: string,
  variables: Variables,
  depth = 0,
): Service {
  const own = toService(keys, folder);
  const { service = keys.extends, file } = asMap(keys.extends);
  if (typeof service !== 'string' || depth === MAX_EXTENDS) return own;
  const path = typeof file === 'string' ? resolve(folder, file) : null;
  if (path !== null && !existsSync(path)) return own;
  const services = path === null ? others : readServiceKeys(path, variables);
  const base = path === null ? folder : dirname(path);
  return merge(extend(asMap(services[service]), services, base, variables, depth + 1), own);
}

function merge(base: Service, more: Service): Service {
  return {
    ...base,
    ...Object.fromEntries(Object.entries(more).filter(([, value]) => value !== undefined)),
    environment: { ...base.environment, ...more.environment },
    depends_on: { ...base.depends_on, ...more.depends_on },
    ports: [...(base.ports ?? []), ...(more.ports ?? [])],
    expose: [...asList(base.expose), ...asList(more.expose)],
    volumes: [...(base.volumes ?? []), ...(more.volumes ?? [])],
  };
}

/** Gives the keys that describe a service the form that the compose tool would. */
function toService(keys: Keys, folder: string): Service {
  const replicas = asText(asMap(keys.deploy).replicas ?? keys.scale) ?? '';
  const { context = asText(keys.build) ?? '.', ...build } = asMap(keys.build);
  const attached = Object.entries(toMap(keys.networks)).map(([name, how]) => {
    const { aliases, ipv4_address: address } = asMap(how);
    return [name, { aliases: asTexts(aliases), ipv4_address: asText(address) }];
  });
  return {
    image: asText(keys.image),
    build: keys.build ? { ...build, context: resolve(folder, String(context)) } : undefined,
    entrypoint: asText(keys.entrypoint) ?? asTexts(keys.entrypoint),
    command: asText(keys.command) ?? asTexts(keys.command),
    container_name: asText(keys.container_name),
    hostname: asText(keys.hostname),
    network_mode: asText(keys.network_mode),
    networks: attached.length > 0 ? Object.fromEntries(attached) : undefined,
    links: asTexts(keys.links),
    profiles: asTexts(keys.profiles),
    scale: /^\d+$/.test(replicas) ? Number(replicas) : undefined,
    healthcheck: keys.healthcheck,
    environment: toMap(keys.environment),
    depends_on: toMap(keys.depends_on),
    ports: asList(keys.ports).map(toPortMapping),
    expose: asTexts(keys.expose),
    volumes: asList(keys.volumes).map((mount) => toMount(mount, folder)),
  };
}

function toPortMapping(port: unknown): PortMapping {
  const { target, protocol } = asMap(port);
  return asText(port) ?? { target: asText(target), protocol: asText(protocol) };
}

function toMount(mount: unknown, folder: string): Mount {
  const locate = (source: string) => (source.startsWith('.') ? resolve(folder, source) : source);
  if (typeof mount === 'string') return mount.replace(/^[^:]*/, locate);
  const { type, source, target, read_only: isReadOnly } = asMap(mount);
  return {
    type: asText(type) ?? 'volume',
    source: locate(asText(source) ?? ''),
    target: asText(target),
    read_only: isReadOnly === 'true',
  };
}

/** From a map, or from a list of `name` or `name=value`. */
export function toMap(value: unknown): Keys {
  const entries = asTexts(value)?.map((text) => /^([^=]*)=?(.*)$/s.exec(text)?.slice(1) ?? []);
  return entries === undefined ? asMap(value) : Object.fromEntries(entries);
}

/** Empty if the value is no map. */
export function asMap(value: unknown): Keys {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Keys)
    : {};
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function asText(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

function asTexts(value: unknown): readonly string[] | undefined {
  return Array.isArray(value) ? value.map(String) : undefined;
}
