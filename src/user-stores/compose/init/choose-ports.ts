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
/**
 * Redis, RabbitMQ and others put their port for peers or management this far above the main one.
 */
const COMPANION_OFFSETS = [10_000, 20_000];

/** How much each kind of evidence counts for a port. */
const WEIGHTS = {
  /** A flag or variable such as `--port` names it. */
  main: 6,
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
 * Chooses a port for each service of a tier. One that says nothing about its ports is like the
 * others.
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
  const any = choices.find(({ choice }) => choice.port !== null)?.choice;
  const inherit = (choice: PortChoice) => usual ?? (choice.port === null ? any : null) ?? choice;
  return new Map(
    choices.map((choice) => [
      choice.service.name,
      isOwn(choice) ? choice.choice : inherit(choice.choice),
    ]),
  );
}

/** If several values are equally common, the first one. */
export function findCommonest<T>(values: readonly T[]): T | undefined {
  const count = (value: T) => values.filter((other) => other === value).length;
  return values.toSorted((a, b) => count(b) - count(a))[0];
}

/** The ports of one service, by the kind of evidence for them. */
type Evidence = Readonly<Record<keyof typeof WEIGHTS | 'own' | 'other', readonly number[]>>;

function choosePort(
  service: InspectedService,
  tier: Tier,
  tiers: readonly Tier[],
  serverPorts: readonly number[],
): PortChoice {
  const { ports: defaults = [], otherPorts = [] } = tier.program ?? {};
  const known = [...otherPorts, ...MANAGEMENT_PORTS];
  const listNamed = (test: (label: string) => boolean) =>
    service.namedPorts.filter(({ label }) => test(label)).map(({ port }) => port);
  const evidence: Evidence = {
    own: listOwnPorts(service),
    main: listNamed(isMainLabel),
    published: service.publishedPorts,
    exposed: service.exposedPorts,
    usual: [...defaults, ...serverPorts],
    used: listUsedPorts(service, tier, tiers),
    named: listNamed(() => true),
    image: service.imagePorts,
    other: [...known, ...listNamed((label) => OTHER_LABEL.test(label))],
  };
  const { own, main, published, exposed, usual, used, image } = evidence;
  const all = [...new Set([...usual, ...own, ...used, ...image])];
  const rejected = all.filter((port) => isRejected(port, evidence));
  const [port = null, ...others] = all
    .filter((port) => !rejected.includes(port))
    .sort((a, b) => score(b, evidence) - score(a, evidence));
  if (port === null) {
    // Clients need some port. A flag for peers may also name theirs, and then it is published.
    const isForOthers = (other: number) => !published.includes(other) || known.includes(other);
    return { port, isCertain: false, others, rejected: rejected.filter(isForOthers) };
  }
  const isDeclared = [...published, ...exposed, ...image, ...used].includes(port);
  const isCertain =
    defaults.includes(port) ||
    (main.includes(port) && !others.some((other) => main.includes(other))) ||
    (isDeclared && (usual.includes(port) || others.every((other) => serverPorts.includes(other))));
  return { port, isCertain, others, rejected };
}

/** Whether a port seems to be for peers, management or metrics. */
function isRejected(port: number, { own, main, usual, other }: Evidence): boolean {
  if (usual.includes(port)) return false;
  if (COMPANION_OFFSETS.some((offset) => own.includes(port - offset))) return true;
  return other.includes(port) && !main.includes(port);
}

function score(port: number, evidence: Evidence): number {
  const weigh = (kind: keyof typeof WEIGHTS) => (evidence[kind].includes(port) ? WEIGHTS[kind] : 0);
  return (
    Math.max(weigh('published'), weigh('exposed')) +
    Math.max(weigh('main'), weigh('named')) +
    weigh('usual') * (evidence.own.includes(port) ? 2 : 1) +
    weigh('used') +
    weigh('image')
  );
}

function isMainLabel(label: string): boolean {
  return MAIN_LABEL.test(label) && !OTHER_LABEL.test(label) && !REMOTE_LABEL.test(label);
}

function listOwnPorts({ publishedPorts, exposedPorts, namedPorts }: InspectedService): number[] {
  const named = namedPorts.filter(({ label }) => !REMOTE_LABEL.test(label));
  return [...publishedPorts, ...exposedPorts, ...named.map(({ port }) => port)];
}

/**
 * The ports of a service that other tiers name, and those that a web server in front of it
 * publishes.
 */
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
