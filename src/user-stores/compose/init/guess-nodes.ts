import { RESERVED_NAME } from '../../../base/roles.ts';
import { choosePorts, findCommonest, type PortChoice } from './choose-ports.ts';
import { arrangeTiers, type StoreTier, selectTiers, type TierLayout } from './choose-tiers.ts';
import { findTiers, isJob, STANDBY, type Tier } from './find-tiers.ts';
import {
  type ClusterGuess,
  type GuessedRole,
  type InspectedService,
  type LeftOut,
  listNames,
  type ServiceQuestion,
} from './guess.ts';
import type { StoreKind } from './known-programs.ts';

type Services = readonly InspectedService[];
type Ports = ReadonlyMap<string, PortChoice>;
type NamedRole = readonly [name: string, role: GuessedRole];

const ROLE_NAMES: Readonly<Record<StoreKind, string>> = {
  coordinator: 'coordinators',
  server: 'servers',
  sentinel: 'sentinels',
  gateway: 'gateways',
  proxy: 'proxies',
};

/** What keeps a service from being a node, even if it is a part of the store. */
const OBSTACLES = ['profile', 'network', 'replicas'] as const;
type Obstacle = (typeof OBSTACLES)[number];

/**
 * Guesses the nodes of the store, their roles and their ports. Every service ends up as a node, or
 * is left out with a reason. The order of the services decides only the order of the names in the
 * result.
 *
 * @param services at least one
 */
export function guessNodes(services: Services): ClusterGuess {
  const active = preferSome(services, ({ isActive }) => isActive);
  const lasting = preferSome(active, (service) => !isJob(service, active));
  const tiers = findTiers(lasting);
  const selection = selectTiers(tiers);
  const members = dropUnfit(selection.members);
  const layout = arrangeTiers(members);
  const jobs = findTiers(active.filter((service) => !lasting.includes(service)));
  const ports = chooseAllPorts(layout, [...tiers, ...jobs]);
  const port = chooseStorePort(layout, ports);
  const order = (names: readonly string[]) =>
    listNames(services).filter((name) => names.includes(name));
  const nodes = order(members.flatMap((tier) => listNames(tier.services)));
  const unfit = findUnfit(selection.members.flatMap((tier) => tier.services));
  const leftOut: readonly LeftOut[] = [
    {
      reason: 'profile',
      services: listNames(services.filter((service) => !active.includes(service))),
    },
    { reason: 'job', services: jobs.flatMap((tier) => listNames(tier.services)) },
    ...selection.leftOut,
    ...unfit.map(({ about, services }) => ({
      reason: about,
      services: services.filter((name) => !nodes.includes(name)),
    })),
  ];
  const questions = [
    ...unfit,
    ...selection.questions,
    ...layout.questions,
    ...layout.tiers.flatMap((tier) => askAboutTier(tier, layout, ports)),
  ];
  const roles = nameRoles(listRoles(layout, ports, port), nodes);
  return {
    nodes,
    port,
    roles: Object.fromEntries(
      roles.map(([name, role]) => [name, { ...role, nodes: order(role.nodes) }]),
    ),
    leftOut: [...new Set(leftOut.map(({ reason }) => reason))]
      .map((reason) => {
        const names = leftOut.flatMap((group) => (group.reason === reason ? group.services : []));
        return { reason, services: order(names) };
      })
      .filter((group) => group.services.length > 0),
    questions: questions.map((question) => ({ ...question, services: order(question.services) })),
  };
}

/** The services that pass a test. If none does, all of them, because a store needs a node. */
function preferSome(services: Services, test: (service: InspectedService) => boolean): Services {
  return services.some(test) ? services.filter(test) : services;
}

function findObstacle({ isActive, hasOwnNetwork, replicas }: InspectedService): Obstacle | null {
  if (!isActive) return 'profile';
  if (!hasOwnNetwork) return 'network';
  return replicas === 1 ? null : 'replicas';
}

function findUnfit(
  services: Services,
): readonly { about: Obstacle; services: readonly string[] }[] {
  return OBSTACLES.flatMap((about) => {
    const unfit = services.filter((service) => findObstacle(service) === about);
    return unfit.length > 0 ? [{ about, services: listNames(unfit) }] : [];
  });
}

/**
 * Removes the services that cannot be nodes. The first tier stays, because there is no store
 * without it.
 */
function dropUnfit(tiers: readonly Tier[]): readonly Tier[] {
  const isFit = (service: InspectedService) => findObstacle(service) === null;
  return tiers
    .map(({ services, ...rest }, i) => ({
      ...rest,
      services: i === 0 ? preferSome(services, isFit) : services.filter(isFit),
    }))
    .filter(({ services }) => services.length > 0);
}

function chooseAllPorts({ tiers }: TierLayout, all: readonly Tier[]): Ports {
  const choose = (tier: Tier, serverPorts?: readonly number[]) => {
    const others = all.filter(
      ({ services }) => !services.some((service) => tier.services.includes(service)),
    );
    return [...choosePorts(tier, others, serverPorts)];
  };
  const servers = tiers.filter(({ kind }) => kind === 'server').flatMap((tier) => choose(tier));
  const serverPorts = servers.flatMap(([, { port }]) => port ?? []).slice(0, 1);
  const others = tiers
    .filter(({ kind }) => kind !== 'server')
    .flatMap((tier) => choose(tier, tier.kind === 'proxy' ? serverPorts : []));
  return new Map([...servers, ...others]);
}

function findUsualPort({ services }: Tier, ports: Ports): number | null {
  return findCommonest(services.flatMap(({ name }) => ports.get(name)?.port ?? [])) ?? null;
}

/**
 * The port for clients. Behind a proxy, it is that of the servers, and the proxy's role has its
 * own.
 */
function chooseStorePort({ tiers, entry }: TierLayout, ports: Ports): number | null {
  const port = findUsualPort(entry, ports);
  const servers = tiers.find(({ kind }) => kind === 'server');
  if (port === null || entry.kind !== 'proxy' || servers === undefined) return port;
  return findUsualPort(servers, ports) ?? port;
}

function askAboutTier(
  tier: StoreTier,
  { entry }: TierLayout,
  ports: Ports,
): readonly ServiceQuestion[] {
  // The other tiers only have to listen on their port.
  if (tier !== entry && tier.kind !== 'server') return [];
  const doubts = tier.services.flatMap(({ name }) => {
    const choice = ports.get(name);
    return choice === undefined || choice.isCertain ? [] : [{ name, ...choice }];
  });
  const questions = [...new Set(doubts.map(({ port }) => port))].map((port): ServiceQuestion => {
    const same = doubts.filter((doubt) => doubt.port === port);
    const services = same.map(({ name }) => name);
    const collect = (key: 'others' | 'rejected') => [
      ...new Set(same.flatMap((choice) => choice[key])),
    ];
    if (port !== null) return { about: 'port', services, port, others: collect('others') };
    const about = tier === entry ? 'no-port' : 'no-server-port';
    return { about, services, rejected: collect('rejected') };
  });
  const diskless = listDiskless(tier);
  return diskless.length > 0
    ? [...questions, { about: 'diskless', services: diskless }]
    : questions;
}

/** The servers that mount no data, although others of their tier do. */
function listDiskless({ kind, services }: StoreTier): readonly string[] {
  const diskless = services.filter(({ hasDataMount }) => !hasDataMount);
  return kind === 'server' && diskless.length < services.length ? listNames(diskless) : [];
}

/** A role for each tier, and further ones for the nodes that differ from the rest of their tier. */
function listRoles(
  layout: TierLayout,
  ports: Ports,
  storePort: number | null,
): readonly NamedRole[] {
  const order = Object.keys(ROLE_NAMES);
  const tiers = layout.tiers.toSorted((a, b) => order.indexOf(a.kind) - order.indexOf(b.kind));
  return tiers.flatMap((tier) => {
    const nodes = listNames(tier.services);
    const isEntry = tier === layout.entry;
    const findPort = (node: string): number | 'none' | null =>
      ports.get(node)?.port ?? (isEntry ? storePort : 'none');
    const all = [...new Set(nodes.map(findPort))];
    const own = all.flatMap((port) => (port === null || port === storePort ? [] : [port]));
    const [shared] = all.length === 1 ? own : [];
    const isOnlyOfKind = tiers.filter(({ kind }) => kind === tier.kind).length === 1;
    const name = isOnlyOfKind ? ROLE_NAMES[tier.kind] : tier.stem || ROLE_NAMES[tier.kind];
    const role = { nodes, ...(shared && { port: shared }), ...describeDuties(tier, isEntry) };
    const standbys = tier.kind === 'server' ? nodes.filter((node) => STANDBY.test(node)) : [];
    const roles: readonly NamedRole[] = [
      [name, tiers.length > 1 ? role : { nodes: [] }],
      ['standbys', { nodes: standbys.length < nodes.length ? standbys : [] }],
      ['diskless', { nodes: listDiskless(tier), disk: false }],
      ...(shared === undefined ? own : []).map((port): NamedRole => {
        return [`port-${port}`, { nodes: nodes.filter((node) => findPort(node) === port), port }];
      }),
    ];
    return roles.filter(([, guessed]) => guessed.nodes.length > 0);
  });
}

function describeDuties({ kind, services }: StoreTier, isEntry: boolean): Partial<GuessedRole> {
  const hasData = services.some(({ hasDataMount }) => hasDataMount);
  const hasDisk = kind === 'server' || (kind === 'coordinator' && hasData);
  return {
    ...(!isEntry && { clients: false }),
    ...(kind === 'coordinator' && { replica: false }),
    ...(!hasDisk && { disk: false }),
  };
}

/** Changes the names that a node, another role or a word of scenarios already has. */
function nameRoles(roles: readonly NamedRole[], nodes: readonly string[]): readonly NamedRole[] {
  const taken = new Set(nodes);
  return roles.map(([wanted, role]) => {
    let name = wanted;
    for (let i = 1; taken.has(name) || RESERVED_NAME.test(name); i++) {
      name = i === 1 ? `all-${wanted}` : `${wanted}-${i}`;
    }
    taken.add(name);
    return [name, role];
  });
}
