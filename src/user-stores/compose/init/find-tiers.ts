import type { InspectedService } from './guess.ts';
import {
  type Kind,
  type KnownProgram,
  MODE_FLAGS,
  PROGRAMS,
  ROLE_WORDS,
  TOOLS,
} from './known-programs.ts';

/** Services that are alike, such as the three brokers of a cluster. */
export interface Tier {
  /** In the order of their names. */
  readonly services: readonly InspectedService[];
  /** What the names have in common. It may be empty. */
  readonly stem: string;
  /** Null if neither names, images nor commands tell. */
  readonly kind: Kind | null;
  readonly program: KnownProgram | null;
}

export const STANDBY: RegExp = /(standby|replica|secondary|slave|follower)[-_]?\d*$/i;
/** Words that distinguish the members of one tier. */
const MEMBER_WORD =
  /^(standby|replica|secondary|slave|follower|primary|master|leader|main|source|seed|bootstrap|node|one|two|three|four|five|first|second|third|[a-z])$/;
const JOB =
  /(^|-)(\w*init|initiali[sz]er?|initiator|\w*setup|create\w*|creator|configure|configurator|migrate|migrations?|job|certs?)(-|$)/;
/** The name of a job, or of the node that the others join. */
const JOB_OR_FIRST_NODE = /(^|-)(seed|bootstrap)(-|$)/;
const SHELL = /^(\w{0,2}sh|exec|env|tini|gosu|(docker-)?entrypoint(-sh)?)$/;

/** Groups services into tiers. The result does not depend on their order. */
export function findTiers(services: readonly InspectedService[]): readonly Tier[] {
  const sorted = services.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const tiers = mergeAll(mergeAll(sorted.map(recognize), haveSameName), runSameProgram);
  return tiers.map((tier) => ({
    ...tier,
    ...(isNamedAfterOther(tier, tiers) && { kind: null, program: null }),
    services: sorted.filter((service) => tier.services.includes(service)),
  }));
}

/** Whether a service probably does one task, such as creating the cluster, and then exits. */
export function isJob(service: InspectedService, all: readonly InspectedService[]): boolean {
  const { name, source, dependencies, isAwaited, hasDataMount } = service;
  if (isAwaited) return true;
  if (hasPorts(service)) return false;
  const isNamed = all.some(({ references }) =>
    references.some((reference) => reference.service === name),
  );
  if (JOB.test(toWords(name))) return !isNamed;
  if (dependencies.length === 0 || isNamed || STANDBY.test(name)) return false;
  const isNeeded = all.some((other) => other.dependencies.includes(name));
  if (JOB_OR_FIRST_NODE.test(toWords(name))) return !isNeeded;
  if ((recognize(service).kind ?? 'server') !== 'server') return false;
  // A replica may also have neither ports nor volumes. But it waits for one node, or has their
  // name.
  const nodes = all.filter(
    (other) => other.source === source && (hasPorts(other) || other.hasDataMount),
  );
  const isLike = (node: InspectedService) => findStem(node.name) === findStem(name);
  const waitsForAll = nodes.every((node) => dependencies.includes(node.name) && !isLike(node));
  return !hasDataMount && nodes.length > 1 && waitsForAll;
}

/** Whether a service of one tier waits for a service of the other, or names it. */
export function uses(tier: Tier, other: Tier): boolean {
  const names = tier.services.flatMap(({ dependencies, references }) => [
    ...dependencies,
    ...references.map(({ service }) => service),
  ]);
  return tier !== other && other.services.some(({ name }) => names.includes(name));
}

/** Versions may differ, as during an upgrade. */
export function haveSameImage(tier: Tier, other: Tier): boolean {
  const images = tier.services.map(findRepository);
  return other.services.some((service) => images.includes(findRepository(service)));
}

function hasPorts({ publishedPorts, exposedPorts }: InspectedService): boolean {
  return publishedPorts.length + exposedPorts.length > 0;
}

/**
 * An application may have its store in its name, as `redis-shop` has. But it runs another program,
 * which uses that store.
 */
function isNamedAfterOther(tier: Tier, tiers: readonly Tier[]): boolean {
  const runsIt = (service: InspectedService) =>
    [findVerb(service), findImageName(service)].some((text) => tier.program?.pattern.test(text));
  if (
    tier.kind !== 'server' ||
    tier.services.some((service) => runsIt(service) || STANDBY.test(service.name))
  )
    return false;
  return tiers.some(
    (other) => other.program === tier.program && uses(tier, other) && other.services.some(runsIt),
  );
}

/** The tier of a single service, as far as its command, image and name tell. */
function recognize(service: InspectedService): Tier {
  const stem = findStem(service.name);
  const [name, image, verb] = [toWords(service.name), findImageName(service), findVerb(service)];
  const flags = service.command.filter((word) => /^--[a-z]+$/.test(word)).map(toWords);
  // A service with several modes, such as `broker,controller`, is a server.
  const modes = service.modes.map(toWords).filter((mode) => !mode.includes('-'));
  const [tool] = match(TOOLS, [name, image, verb]);
  const [first = null] = [
    ...match(MODE_FLAGS, flags),
    ...match(PROGRAMS, [...modes, verb, image, name]),
  ];
  // The image of a server may hold other programs too, as that of Redis holds Sentinel.
  const named = match(PROGRAMS, [name]).find(({ kind }) => kind !== 'server');
  const program = first?.kind === 'server' ? (named ?? first) : first;
  const isSpecial = program !== null && program.kind !== 'server';
  const [word] = isSpecial ? [] : match(ROLE_WORDS, [stem, image, verb, ...modes]);
  return { services: [service], stem, program, kind: (tool ?? word ?? program)?.kind ?? null };
}

/** The programs that the texts name. Those of an earlier text come first. */
function match(table: readonly KnownProgram[], texts: readonly string[]): readonly KnownProgram[] {
  return texts.flatMap((text) => table.filter(({ pattern }) => pattern.test(text)));
}

function mergeAll(tiers: readonly Tier[], areAlike: (a: Tier, b: Tier) => boolean): Tier[] {
  let groups: (readonly Tier[])[] = [];
  for (const tier of tiers) {
    const alike = groups.filter((group) => group.some((other) => areAlike(other, tier)));
    groups = [...groups.filter((group) => !alike.includes(group)), [...alike.flat(), tier]];
  }
  return groups.map((group) => {
    const largest = group.reduce((a, b) => (b.services.length > a.services.length ? b : a));
    return {
      services: group.flatMap(({ services }) => services),
      stem: largest.stem,
      kind: group.find(({ kind }) => kind !== null)?.kind ?? null,
      program: largest.program ?? group.find(({ program }) => program !== null)?.program ?? null,
    };
  });
}

function haveSameKind(a: Tier, b: Tier): boolean {
  return (a.kind ?? 'server') === (b.kind ?? 'server');
}

/** As `db1` and `db2`, or `db-primary` and `db-standby`. */
function haveSameName(a: Tier, b: Tier): boolean {
  if (a.stem !== b.stem || !haveSameKind(a, b)) return false;
  const names = [...a.services, ...b.services].map(({ name }) => name);
  // Without a stem, `master` and `s3` have nothing in common.
  if (a.stem === '' && new Set(names.map(toWords)).size > 1) {
    return names.some((name) => STANDBY.test(name));
  }
  return haveSameImage(a, b) || a.program === null || b.program === null || a.program === b.program;
}

/**
 * As `east` and `west` with one image and one command. Two numbered groups must also be set up
 * alike.
 */
function runSameProgram(a: Tier, b: Tier): boolean {
  const areServers = [a, b].every(({ kind }) => kind === null || kind === 'server');
  if (!areServers || !haveSameImage(a, b)) return false;
  const verbs = a.services.map(findSubcommand);
  if (!b.services.some((service) => verbs.includes(findSubcommand(service)))) return false;
  if (a.services.length === 1 || b.services.length === 1 || a.program !== null) return true;
  const listVariables = ({ services }: Tier) =>
    [...new Set(services.flatMap(({ variables }) => variables))].sort().join();
  return uses(a, b) === uses(b, a) && listVariables(a) === listVariables(b);
}

/** The program and its subcommand, such as `weed-volume`. Empty for the default command. */
function findVerb({ command }: InspectedService): string {
  const words = command
    .filter((word) => !word.includes('=') && !/^-\w?c$/.test(word))
    .map((word) => (word.startsWith('-') ? '-' : toWords(word.split('/').at(-1) ?? '')))
    .filter((word) => !SHELL.test(word));
  // Only the program may be a path or an address. Later ones are arguments.
  const isArgument = (word: string) =>
    !command.some((argument) => /^[a-z][\w-]*$/i.test(argument) && toWords(argument) === word);
  const [program = '-', next = '-'] = words;
  if (program === '-') return '';
  return next === '-' || isArgument(next) ? program : `${program}-${next}`;
}

/** Like the verb, but empty for a command that only repeats the default of a well-known image. */
function findSubcommand(service: InspectedService): string {
  const verb = findVerb(service);
  const program = PROGRAMS.find(({ pattern }) => pattern.test(findImageName(service)));
  return program?.pattern.test(verb) ? '' : verb;
}

function findRepository({ source }: InspectedService): string {
  return source.replace(/@.*/, '').replace(/:[^/]*$/, '');
}

/** Without registry, owner and tag. For a build, the name of its Dockerfile. */
function findImageName(service: InspectedService): string {
  return toWords(findRepository(service).split('/').at(-1) ?? '');
}

/** `db` for `db-primary` and `DB_2`. */
function findStem(name: string): string {
  const words = toWords(name).split('-');
  return words.filter((word) => !MEMBER_WORD.test(word)).join('-');
}

/** In lower case, without numbers, and joined by dashes. */
function toWords(text: string): string {
  return (text.toLowerCase().match(/[a-z]+/g) ?? []).join('-');
}
