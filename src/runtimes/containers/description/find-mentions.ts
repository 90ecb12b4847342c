import type { KnownService } from '../../../contract/cluster-description.ts';
import type { Service } from '../project/read-project.ts';

/** The services and ports that a service names in its command, environment and health check. */
export interface Mentions {
  /** The ports that it names without a host, or with a name of its own. */
  readonly namedPorts: readonly NamedPort[];
  /** The other services that it names. */
  readonly references: readonly Reference[];
}

/** A port on which a service may listen. */
export interface NamedPort {
  readonly port: number;
  /**
   * Says what the port is for: the flag or variable in lower case, and the scheme if it is in a
   * URL.
   */
  readonly label: string;
}

/** A place where a service names another one. */
interface Reference {
  readonly service: string;
  readonly port: number | null;
}

type Setting = readonly [label: string, value: string];

/** `[scheme://][user@]host:port`, where the host may be empty. */
const ADDRESS = /(?<![\w.-])(?:(\w+):\/\/)?(?:[\w.:%-]+@)?([\w.-]*):(\d{2,5})(?![\w.])/g;
const OWN_HOSTS = ['', '0.0.0.0', '127.0.0.1', 'localhost'];
const PORT_LABEL = /(?<!sup|re|ex|im|trans)port([-_]?num(ber)?)?$|(^| )-p$/;
/** Elsewhere, a word such as `postgres` may be the name of a service only by chance. */
const HOST_LABEL =
  /(host|addr|address|node|server|peer|join|seed|ur[il]|endpoint|master|primary|member|connect|backend|upstream|replicaof|slaveof)(s|es|name)?$/;

/** Finds the ports and the other services that the service `name` mentions. */
export function findMentions(
  name: string,
  service: Service,
  known: readonly KnownService[],
): Mentions {
  const findOwners = (host: string) =>
    known
      .filter((candidate) =>
        [...candidate.names, ...candidate.addresses].some((each) => each.toLowerCase() === host),
      )
      .map((candidate) => candidate.name);
  const namedPorts: NamedPort[] = [];
  const references: Reference[] = [];
  const settings = listSettings(service);
  for (const [label, value] of settings) {
    if (PORT_LABEL.test(label) && /^\d+$/.test(value)) {
      const port = Number(value);
      const other = findOwners(findHost(label, settings)).find((owner) => owner !== name);
      if (other === undefined) namedPorts.push({ port, label });
      else references.push({ service: other, port });
    }
    const addresses = [...value.matchAll(ADDRESS)].map(([, scheme = '', host = '', port]) => {
      const owners = OWN_HOSTS.includes(host) ? [name] : findOwners(host);
      return { scheme, owners, port: Number(port) };
    });
    const isPeerList = addresses.some(({ owners }) => owners.length > 0 && !owners.includes(name));
    for (const { scheme, owners, port } of addresses) {
      const words = `${label} ${isPeerList ? 'peers' : scheme}`.trim();
      if (owners.includes(name)) namedPorts.push({ port, label: words });
      else references.push(...owners.map((owner) => ({ service: owner, port })));
    }
    if (addresses.length > 0 || !HOST_LABEL.test(label)) continue;
    const others = value.split(/[^\w.-]+/).flatMap(findOwners);
    for (const other of others) if (other !== name) references.push({ service: other, port: null });
  }
  return { namedPorts: namedPorts.filter(({ port }) => port > 0 && port < 65_536), references };
}

/** The value of `DB_HOST` for `DB_PORT`, or of `-h` for `-p`. Empty if there is none. */
function findHost(portLabel: string, settings: readonly Setting[]): string {
  const wanted = portLabel.replace(/port([-_]?num(ber)?)?$/, 'host').replace(/-p$/, '-h');
  return settings.find(([label]) => label === wanted)?.[1] ?? '';
}

/**
 * The words of a service's entrypoint and command, also those of a script that it passes to a
 * shell.
 */
export function splitCommand({ entrypoint, command }: Service): readonly string[] {
  return splitWords([entrypoint, command]);
}

function splitWords(parts: readonly unknown[]): readonly string[] {
  const text = parts.flat().join(' ');
  return text
    .replaceAll(/["'\\]/g, '')
    .split(/\s+/)
    .filter((word) => word !== '');
}

/** Each value with the variable or the word before it, in lower case. */
function listSettings(service: Service): readonly Setting[] {
  const variables = Object.entries(service.environment ?? {}).flatMap(([name, value]) => {
    const text = String(value ?? '');
    // A variable may hold further flags.
    return /^\s*-/.test(text) ? pairWords(splitWords([text])) : [[name, text] as const];
  });
  const check = pairWords(splitWords([Object(service.healthcheck).test]));
  return [
    ...pairWords(splitCommand(service)),
    ...variables,
    ...check.map(([label, value]): Setting => [`healthcheck ${label}`, value]),
  ].map(([label, value]) => [label.toLowerCase(), value.toLowerCase()]);
}

function pairWords(words: readonly string[]): readonly Setting[] {
  return words.map((word, i) => {
    const [, label, value = word] = /^([\w.-]+)=(.*)$/.exec(word) ?? [];
    const before = words[i - 1] ?? '';
    if (label === undefined) return [/^[\w.-]+$/.test(before) ? before : '', value];
    // As in `--initial-cluster a=http://a:2380`.
    return [
      /^--[\w.-]+$/.test(before) && !word.startsWith('-') ? `${before} ${label}` : label,
      value,
    ];
  });
}
