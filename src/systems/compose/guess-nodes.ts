import type { ComposeService } from './compose-services.ts';

/** A role as `splitbrain.yaml` has it. */
interface GuessedRole {
  readonly nodes: readonly string[];
  readonly port?: number;
  readonly clients?: false;
  readonly disk?: false;
}

/** Which services are probably the nodes of the store, and where clients connect. */
export interface Guess {
  readonly nodes: readonly string[];
  /** Null if the compose file names no port. */
  readonly port: number | null;
  /** Empty if all nodes seem to be alike. */
  readonly roles: Readonly<Record<string, GuessedRole>>;
}

type Services = readonly ComposeService[];

const PROXY = /bouncer|pgpool|pgcat|odyssey|maxscale|mongos\b|router|(?<!toxi)proxy/i;
const STANDBY = /(standby|replica|secondary|slave|follower)[-_]?\d*$/i;
const SENTINEL = /sentinel[-_]?\d*$/i;
const JOB = /(^|[-_.])(init|setup|create|creator|bootstrap|migrate|migrations?|seed|job)([-_.]|$)/i;

/**
 * Assumes that the nodes are the largest group of services with the same image, and those whose
 * names say that they are standbys, sentinels or proxies. One-shot jobs are no nodes.
 */
export function guessNodes(services: Services): Guess {
  const usable = services.filter((each) => each.hasOwnNetwork && !isJob(each, services));
  const proxies = usable.filter(isProxy);
  const sentinels = usable.filter(({ name }) => SENTINEL.test(name));
  const others = usable.filter((each) => !proxies.includes(each) && !sentinels.includes(each));
  const source = findCommonest(others.map((each) => each.source));
  const servers = others.filter((each) => each.source === source || STANDBY.test(each.name));
  // The names have misled us.
  if (servers.length === 0) return { ...describeNodes(services, services), roles: {} };
  const nodes = usable.filter((each) => !others.includes(each) || servers.includes(each));
  const guess = describeNodes(nodes, servers);
  const standbys = servers.filter(({ name }) => STANDBY.test(name));
  const hasData = servers.some(({ hasVolume }) => hasVolume);
  const groups: readonly Group[] = [
    ['servers', proxies.length > 0 ? servers : [], { clients: false }],
    ['standbys', standbys.length < servers.length ? standbys : [], {}],
    ['sentinels', sentinels, { clients: false, disk: false }],
    ['proxies', proxies, { disk: false }],
    ['diskless', servers.filter(({ hasVolume }) => hasData && !hasVolume), { disk: false }],
  ];
  const roles = withPorts(groups, nodes, guess.port)
    .filter(([, members]) => members.length > 0)
    .map(([name, members, keys]) => {
      const isTaken = guess.nodes.includes(name);
      return [isTaken ? `all-${name}` : name, { nodes: listNames(members), ...keys }];
    });
  return { ...guess, roles: Object.fromEntries(roles) };
}

/** `bouncer, on port 6432, no disk`. */
export function describeRole({ nodes, port, clients, disk }: GuessedRole): string {
  return [
    ...nodes,
    ...(port === undefined ? [] : [`on port ${port}`]),
    ...(clients === false ? ['no clients'] : []),
    ...(disk === false ? ['no disk'] : []),
  ].join(', ');
}

type Group = readonly [name: string, members: Services, keys: Omit<GuessedRole, 'nodes'>];

/** Gives each other port to the group whose nodes have it, or to a new group. */
function withPorts(groups: readonly Group[], nodes: Services, usual: number | null): Group[] {
  const findOwn = ({ ports }: ComposeService) =>
    ports.includes(usual ?? 0) ? undefined : ports[0];
  const result = [...groups];
  for (const port of new Set(nodes.flatMap((node) => findOwn(node) ?? []))) {
    const users = nodes.filter((node) => findOwn(node) === port);
    const same = groups.find(([, members]) => `${listNames(members)}` === `${listNames(users)}`);
    if (same === undefined) result.push([`port-${port}`, users, { port }]);
    else result[groups.indexOf(same)] = [same[0], users, { port, ...same[2] }];
  }
  return result;
}

function describeNodes(nodes: Services, servers: Services): Omit<Guess, 'roles'> {
  const port = findCommonest(servers.flatMap(({ ports }) => ports.slice(0, 1))) ?? null;
  return { nodes: listNames(nodes), port };
}

/** Whether a service probably does one task, such as creating the cluster, and then exits. */
function isJob(service: ComposeService, services: Services): boolean {
  const { name, source, ports, dependencies, isAwaited } = service;
  if (isAwaited) return true;
  if (ports.length > 0 || dependencies.length === 0) return false;
  if (STANDBY.test(name) || SENTINEL.test(name) || isProxy(service)) return false;
  if (JOB.test(name)) return true;
  // A replica may also have neither ports nor volumes. But it waits for one node, or for its like.
  const isEquipped = (each: ComposeService) => each.ports.length > 0 || each.hasVolume;
  const nodes = services.filter((each) => each.source === source && isEquipped(each));
  const waitsForAll = nodes.every((node) => dependencies.includes(node.name));
  return !service.hasVolume && nodes.length > 1 && waitsForAll;
}

/** Ignores the registry and the owner of the image. */
function isProxy({ name, source }: ComposeService): boolean {
  return PROXY.test(name) || PROXY.test(source.split('/').at(-1) ?? '');
}

function listNames(services: Services): readonly string[] {
  return services.map(({ name }) => name);
}

/** If several values are equally common, the first one. */
function findCommonest<T>(values: readonly T[]): T | undefined {
  const count = (value: T) => values.filter((other) => other === value).length;
  return values.toSorted((a, b) => count(b) - count(a))[0];
}
