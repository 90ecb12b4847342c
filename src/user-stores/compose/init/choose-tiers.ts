import { haveSameImage, type Tier, uses } from './find-tiers.ts';
import { type LeftOut, listNames, type NotNodeReason, type ServiceQuestion } from './guess.ts';
import { APPLICATION, type StoreKind, VOTER } from './known-programs.ts';

/** A tier of the store under test. */
export interface StoreTier extends Tier {
  readonly kind: StoreKind;
}

/** Which tiers make up the store. */
export interface Selection {
  /** The first one is the reason why the others were chosen. */
  readonly members: readonly Tier[];
  readonly leftOut: readonly LeftOut[];
  readonly questions: readonly ServiceQuestion[];
}

/** What each tier of the store does. */
export interface TierLayout {
  readonly tiers: readonly StoreTier[];
  /** The one that clients connect to. */
  readonly entry: StoreTier;
  readonly questions: readonly ServiceQuestion[];
}

/** Finds the tier that most likely holds the data, and adds the tiers that work with it. */
export function selectTiers(tiers: readonly Tier[]): Selection {
  const core = findBest(tiers, (tier) => [rankAsCore(tier, tiers), countContainers(tier)]);
  const members = [core];
  for (let size = 0; size < members.length; ) {
    size = members.length;
    members.push(
      ...tiers.filter((tier) => !members.includes(tier) && belongs(tier, members, tiers)),
    );
  }
  const others = tiers.filter((tier) => !members.includes(tier));
  const unlinked = members.slice(1).filter((tier) => isUnlinked(tier, members));
  const doubtful = others.flatMap((tier) => (mayBelong(tier, members) ? tier.services : []));
  return {
    members,
    leftOut: others.map((tier) => ({
      services: listNames(tier.services),
      reason: findReason(tier, members),
    })),
    questions: [
      ...(doubtful.length > 0
        ? [{ about: 'missing', services: listNames(doubtful) } as const]
        : []),
      ...ask('unlinked', unlinked),
    ],
  };
}

/** Decides which tiers of a store hold its data, and which one serves its clients. */
export function arrangeTiers(members: readonly Tier[]): TierLayout {
  const known = members.map((tier, i): StoreTier => {
    const { kind } = tier;
    return { ...tier, kind: i > 0 && kind !== null && isStoreKind(kind) ? kind : 'server' };
  });
  const tiers = known.map((tier) => ({ ...tier, kind: inferKind(tier, known) }));
  const guessed = tiers.filter(
    (tier, i) => tier.kind === 'coordinator' && known[i]?.kind === 'server',
  );
  const fronts = tiers.filter(({ kind }) => kind === 'proxy' || kind === 'gateway');
  const candidates = fronts.length > 0 ? fronts : tiers.filter(({ kind }) => kind === 'server');
  const entry = findBest(candidates, (tier) => [
    -candidates.filter((other) => isAbove(other, tier)).length,
    Number(isPublished(tier)),
    tier.services.length,
  ]);
  // A tier that publishes no port is plainly not meant for clients, if the chosen one does.
  const rivals = candidates.filter(
    (tier) => tier !== entry && (isPublished(tier) || !isPublished(entry)),
  );
  const others = rivals.flatMap(({ services }) => listNames(services));
  const doubt: ServiceQuestion = { about: 'clients', services: listNames(entry.services), others };
  return {
    tiers,
    entry,
    questions: [...(others.length > 0 ? [doubt] : []), ...ask('coordinator', guessed)],
  };
}

/** A replicated server comes first. A coordinator is the store only if nothing better needs it. */
function rankAsCore(tier: Tier, tiers: readonly Tier[]): number {
  const isReplicated = countContainers(tier) > 1;
  if (tier.kind === 'server') {
    const isHelped = tiers.some(
      (other) => (other.kind === 'coordinator' && uses(tier, other)) || other.kind === 'sentinel',
    );
    if (isReplicated) return 8;
    return isHelped ? 6 : 3;
  }
  if (tier.kind === 'coordinator') return isReplicated ? 5 : 1;
  if (tier.kind !== null) return 0;
  if (APPLICATION.test(tier.stem)) return isReplicated ? 4 : 1;
  return isReplicated ? 7 : 2;
}

function belongs(tier: Tier, members: readonly Tier[], tiers: readonly Tier[]): boolean {
  const isUsed = (other: Tier) => members.some((member) => uses(member, other));
  const isUser = members.some((member) => uses(tier, member));
  // Mounted settings may link a helper to the store, so it is enough that nothing speaks against
  // it.
  switch (tier.kind) {
    case 'coordinator': {
      if (isUsed(tier) || isUser || members.some((member) => haveSameImage(member, tier)))
        return true;
      const hasOther = tiers.some((other) => other.kind === 'coordinator' && isUsed(other));
      return !hasOther && !tiers.some((other) => uses(other, tier));
    }
    case 'sentinel':
    case 'proxy':
    case 'gateway':
      return isUsed(tier) || isUser || !tiers.some((other) => uses(tier, other));
    case 'server':
    case null:
      return isFurtherServer(tier, members);
    default:
      return false;
  }
}

function isFurtherServer(tier: Tier, members: readonly Tier[]): boolean {
  const isUser = members.some((member) => uses(tier, member));
  const hasSameImage = members.some((member) => haveSameImage(member, tier));
  const isReplicated = countContainers(tier) > 1;
  if (members.some((member) => uses(member, tier))) {
    return isReplicated || hasSameImage || tier.kind === 'server';
  }
  const isWaiting = isUser || tier.services.some(({ dependencies }) => dependencies.length > 0);
  const mayServe = isReplicated || mayListen(tier) || (isWaiting && hasData(tier));
  if (hasSameImage) return mayServe;
  if (tier.program !== null)
    return mayServe && members.some((member) => member.program === tier.program);
  // What uses a well-known server is an application.
  const isKnown = members.some((member) => member.kind === 'server');
  return isUser && isReplicated && !isKnown && !APPLICATION.test(tier.stem);
}

/**
 * Whether only its name ties a tier to the store. A sentinel or a connection pool can serve nothing
 * else.
 */
function isUnlinked(tier: Tier, members: readonly Tier[]): boolean {
  const isSpecific = tier.kind !== 'coordinator' && (tier.program?.ports.length ?? 0) > 0;
  const isLinked = (other: Tier) =>
    uses(other, tier) || uses(tier, other) || haveSameImage(other, tier);
  return !isSpecific && !members.some((member) => member !== tier && isLinked(member));
}

function findReason(tier: Tier, members: readonly Tier[]): NotNodeReason {
  if (tier.kind !== null && !isStoreKind(tier.kind)) return tier.kind;
  if (members.some((member) => uses(member, tier))) return 'needed';
  if (members.some((member) => haveSameImage(member, tier))) return 'client';
  return members.some((member) => uses(tier, member)) ? 'user' : 'unrelated';
}

/** Whether a tier that was left out could still be a part of the store, or the store itself. */
function mayBelong(tier: Tier, members: readonly Tier[]): boolean {
  const reason = findReason(tier, members);
  if (reason === 'needed' || (reason === 'client' && tier.kind !== 'client')) return true;
  if (reason !== 'user' && reason !== 'unrelated') return false;
  if (countContainers(tier) > 1) return true;
  const mayBeEntry = isPublished(tier) && !members.some(isPublished);
  return reason === 'user' && !APPLICATION.test(tier.stem) && (mayBeEntry || hasData(tier));
}

/**
 * Corrects the kind of a tier by its position: gateways are above the data, and coordinators below.
 */
function inferKind(tier: StoreTier, tiers: readonly StoreTier[]): StoreKind {
  const servers = tiers.filter((other) => other !== tier && other.kind === 'server');
  const above = servers.filter((other) => isAbove(other, tier));
  const below = servers.filter((other) => isAbove(tier, other));
  if (tier.kind === 'coordinator') {
    // Some stores call the tier for clients a coordinator.
    const isOnlyNamed = tier.program?.kind !== 'coordinator' && !VOTER.test(tier.stem);
    return isOnlyNamed && below.length > 0 && above.length === 0 ? 'gateway' : 'coordinator';
  }
  if (tier.kind !== 'server') return tier.kind;
  if (below.length > 0) return isGateway(tier, tiers) ? 'gateway' : 'server';
  const hasCoordinator = tiers.some(({ kind }) => kind === 'coordinator');
  return !hasCoordinator && above.some((other) => !isGateway(other, tiers))
    ? 'coordinator'
    : 'server';
}

/** Whether a tier mounts no data, and uses servers that do. Or it is one service that uses many. */
function isGateway(tier: Tier, tiers: readonly StoreTier[]): boolean {
  const below = tiers.filter((other) => other.kind === 'server' && isAbove(tier, other));
  const isSingle = tier.services.length === 1;
  return (
    !hasData(tier) &&
    below.some((other) => hasData(other) || (isSingle && other.services.length > 1))
  );
}

function isStoreKind(kind: string): kind is StoreKind {
  return ['server', 'coordinator', 'sentinel', 'gateway', 'proxy'].includes(kind);
}

function isAbove(tier: Tier, other: Tier): boolean {
  return uses(tier, other) && !uses(other, tier);
}

function isPublished({ services }: Tier): boolean {
  return services.some(({ publishedPorts }) => publishedPorts.length > 0);
}

function mayListen({ services }: Tier): boolean {
  return services.some(
    (service) =>
      [...service.publishedPorts, ...service.exposedPorts, ...service.namedPorts].length > 0,
  );
}

function hasData({ services }: Tier): boolean {
  return services.some(({ hasDataMount }) => hasDataMount);
}

function countContainers({ services }: Tier): number {
  return services.reduce((sum, { replicas }) => sum + replicas, 0);
}

function ask(about: 'unlinked' | 'coordinator', tiers: readonly Tier[]): ServiceQuestion[] {
  return tiers.map(({ services }) => ({ about, services: listNames(services) }));
}

/**
 * The first item with the highest scores. A later score decides only if the earlier ones are equal.
 */
function findBest<T>(items: readonly T[], score: (item: T) => readonly number[]): T {
  return items.reduce((best, item) => {
    const toBeat = score(best);
    const difference = score(item).map((value, i) => value - (toBeat[i] ?? 0));
    return (difference.find((value) => value !== 0) ?? 0) > 0 ? item : best;
  });
}
