import { YamlFile } from '../../base/yaml/yaml-file.ts';

/** What a compose file says about one service. */
export interface ComposeService {
  readonly name: string;
  /** Its image, or how the image is built. Nodes of one store have the same source. */
  readonly source: string;
  /** Ports inside the container, published ones first. */
  readonly ports: readonly number[];
  /** Whether it mounts anything that it can write to. */
  readonly hasVolume: boolean;
  /** False if it uses the network of another service or of the machine. Then it cannot be a node. */
  readonly hasOwnNetwork: boolean;
  /** The services that must start before it. */
  readonly dependencies: readonly string[];
  /** Whether another service waits for it to exit. */
  readonly isAwaited: boolean;
}

/**
 * Reads the services of compose files, in the same order. The keys of a later file replace others.
 *
 * @returns null if other files or documents add services to it
 * @throws UsageError if the file is not YAML
 */
export function readServices(files: readonly string[]): readonly ComposeService[] | null {
  const services: Record<string, Record<string, unknown>> = {};
  for (const [i, file] of files.entries()) {
    const yaml = new YamlFile(file, 'other');
    const content = asMap(yaml.text);
    if (content.include !== undefined || yaml.hasMore) return null;
    for (const [name, keys] of Object.entries(asMap(content.services))) {
      services[name] = { ...services[name], ...asMap(keys) };
    }
    if (i === files.length - 1 && Object.keys(services).length === 0) {
      throw yaml.error(['services'], 'the compose file has no services.');
    }
  }
  const awaited = Object.values(services)
    .flatMap((service) => Object.entries(asMap(asMap(service).depends_on)))
    .filter(([, how]) => asMap(how).condition === 'service_completed_successfully')
    .map(([name]) => name);
  return Object.entries(services).map(([name, service]) => {
    const { image, build, ports, expose, volumes, network_mode: mode = 'bridge' } = asMap(service);
    const needs = asMap(service).depends_on;
    const numbers = [...asList(ports), ...asList(expose)].map(containerPort);
    return {
      name,
      source: JSON.stringify(image ?? build ?? null),
      ports: [...new Set(numbers.filter((port) => port > 0))],
      hasVolume: asList(volumes).some(isWritable),
      hasOwnNetwork: mode === 'bridge',
      dependencies: [...asList(needs).map(String), ...Object.keys(asMap(needs))],
      isAwaited: awaited.includes(name),
    };
  });
}

/** From `127.0.0.1:8080:80/tcp` or `{target: 80}`. NaN if it is neither. */
function containerPort(port: unknown): number {
  const text = typeof port === 'string' ? port : String(asMap(port).target);
  return Number.parseInt(text.split(':').at(-1) ?? '', 10);
}

function isWritable(mount: unknown): boolean {
  if (typeof mount !== 'string') return asMap(mount).read_only !== 'true';
  return !(mount.split(':')[2] ?? '').split(',').includes('ro');
}

function asMap(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as Record<string, unknown>)
    : {};
}

function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}
