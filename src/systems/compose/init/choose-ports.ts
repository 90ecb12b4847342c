import { type Tier, uses } from './find-tiers.ts';
import type { InspectedService } from './guess.ts';
import { MANAGEMENT_PORTS } from './known-programs.ts';

/** The port on which a service probably serves its clients. */
export interface PortChoice {
  /** Null if there is no candidate. */
  readonly port: number | null;
  /** False if the user should check it. */
  readonly isCertain: boolean;
  /** The other candidates, the best one first. */
  readonly others: readonly number[];
  /** Ports that seem to be for peers, management or metrics. */
  readonly rejected: readonly number[];
}

/** Flags and variables for ports that clients do not use, or for those of other services. */
const OTHER_LABEL =
  /peer|raft|cluster|gossip|serf|join|seed|bootstrap|elect|quorum|bus|transport|internal|inter[-_.]|controller|repl|master|primary|backend|upstream|route|admin|console|manage|mgmt|metric|prometheus|exporter|jmx|stat(s|us)|monitor|debug|pprof|(^|[^a-z])(web)?ui|dashboard|(?<!^)health|^health(?!check)/;
/** Flags and variables for the main port of a service. */
const MAIN_LABEL =
  /^(-*|pg|mysql_tcp_)(port|p)$|^[a-z]+_port(_number)?$|client|listen|sql[-_.](addr|port)/;
/** A variable with such a name is for a connection to another service. */
const REMOTE_LABEL = /^(db|database)_/;
/** Redis, RabbitMQ and others put their port for peers or management this far above the main one. */
const COMPANION_OFFSETS = [10_000, 20_000];

/** How much each kind of evidence counts for a port. */
const WEIGHTS = {
  mainLabel: 6,
  published: 5,
  exposed: 4,
  /** The program's default. It counts twice if the compose file has it too. */
  usual: 2.5,
  /** Another tier connects to it, or passes it on. */
  used: 2,
  named: 1.5,
  image: 1,
} as const;

/**
 * Chooses a port for each service of a tier. One that says nothing about its ports is like the others.
 *
 * @param tiers all tiers of the project
 * @param serverPorts for a proxy: those of the servers behind it, which it often has too
 */
export function choosePorts(
  tier: Tier,
  tiers: readonly Tier[],
  serverPorts: readonly number[] = [],
): ReadonlyMap<string, PortChoice> {
  const choices = tier.services.map((service) => ({
    service,
    choice: choosePort(service, tier, tiers, serverPorts),
  }));
  const isOwn = ({ service, choice }: (typeof choices)[number]) =>
    listOwnPorts(service).includes(choice.port ?? 0);
  const own = choices.filter(isOwn).map(({ choice }) => choice);
  const port = findCommonest(own.map((choice) => choice.port));
  const usual = own.find((choice) => choice.port === port);
  return new Map(
    choices.map((one) => [one.service.name, isOwn(one) ? one.choice : (usual ?? one.choice)]),
  );
}

/** If several values are equally common, the first one. */
export function findCommonest<T>(values: readonly T[]): T | undefined {
  const count = (value: T) => values.filter((other) => other === value).length;
  return values.toSorted((a, b) => count(b) - count(a))[0];
}

function choosePort(
  service: InspectedService,
  tier: Tier,
  tiers: readonly Tier[],
  serverPorts: readonly number[],
): PortChoice {
  const { publishedPorts, exposedPorts, imagePorts, namedPorts } = service;
  const defaults = tier.program?.ports ?? [];
  const own = listOwnPorts(service);
  const usual = [...defaults, ...serverPorts];
  const used = listUsedPorts(service, tier, tiers);
  const main = namedPorts.filter(({ label }) => isMainLabel(label)).map(({ port }) => port);
  const all = [
    ...new Set([
      ...own
        .filter((port) => usual.includes(port))
        .sort((a, b) => usual.indexOf(a) - usual.indexOf(b)),
      ...own,
      ...usual,
      ...used,
      ...imagePorts,
    ]),
  ];
  const isRejected = (port: number) => {
    if (COMPANION_OFFSETS.some((offset) => own.includes(port - offset)))
      return !usual.includes(port);
    if (main.includes(port) || usual.includes(port)) return false;
    if ([...(tier.program?.otherPorts ?? []), ...MANAGEMENT_PORTS].includes(port)) return true;
    return namedPorts.some((one) => one.port === port && OTHER_LABEL.test(one.label));
  };
  const score = (port: number) => {
    const weigh = (ports: readonly number[], weight: number) => (ports.includes(port) ? weight : 0);
    return (
      Math.max(weigh(publishedPorts, WEIGHTS.published), weigh(exposedPorts, WEIGHTS.exposed)) +
      Math.max(
        weigh(main, WEIGHTS.mainLabel),
        weigh(
          namedPorts.map((one) => one.port),
          WEIGHTS.named,
        ),
      ) +
      weigh(usual, WEIGHTS.usual * (own.includes(port) ? 2 : 1)) +
      weigh(used, WEIGHTS.used) +
      weigh(imagePorts, WEIGHTS.image)
    );
  };
  const [port = null, ...others] = all
    .filter((one) => !isRejected(one))
    .sort((a, b) => score(b) - score(a));
  const rejected = all.filter(isRejected);
  if (port === null) return { port, isCertain: false, others, rejected };
  const isDeclared = [...publishedPorts, ...exposedPorts, ...imagePorts, ...used].includes(port);
  const isCertain =
    defaults.includes(port) ||
    (usual.includes(port) && isDeclared) ||
    (main.includes(port) && !others.some((other) => main.includes(other))) ||
    (isDeclared && others.every((other) => serverPorts.includes(other)));
  return { port, isCertain, others, rejected };
}

function isMainLabel(label: string): boolean {
  return MAIN_LABEL.test(label) && !OTHER_LABEL.test(label) && !REMOTE_LABEL.test(label);
}

function listOwnPorts({ publishedPorts, exposedPorts, namedPorts }: InspectedService): number[] {
  const named = namedPorts.filter(({ label }) => !REMOTE_LABEL.test(label));
  return [...publishedPorts, ...exposedPorts, ...named.map(({ port }) => port)];
}

/** The ports of a service that other tiers name, and those that a web server in front of it publishes. */
function listUsedPorts(service: InspectedService, tier: Tier, tiers: readonly Tier[]): number[] {
  const users = tiers.filter((other) => uses(other, tier));
  const named = users
    .flatMap(({ services }) => services.flatMap(({ references }) => references))
    .flatMap(({ service: name, port }) => (name === service.name ? (port ?? []) : []));
  const passedOn = users
    .filter(({ kind }) => kind === 'web-server' || kind === 'proxy')
    .flatMap(({ services }) => services.flatMap(({ publishedPorts }) => publishedPorts))
    .filter((port) => [...listOwnPorts(service), ...service.imagePorts].includes(port));
  return [...named, ...passedOn].filter((port) => port > 0 && port < 65_536);
}
