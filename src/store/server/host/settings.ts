import { MISTAKE_NAMES, type MistakeName } from '../mistakes.ts';
import { READ_MODES, type ReadMode, type ServerConfig } from '../protocol.ts';
import type { Address } from './network/peer-link.ts';

/** The environment variable with a node's settings, as JSON. */
export const SETTINGS_VARIABLE = 'SPLITBRAIN_NODE';

/** The settings of a node. */
export interface NodeSettings {
  readonly server: ServerConfig;
  /** Addresses of the other nodes by id: members, and nodes that may become members. */
  readonly peers: ReadonlyMap<number, Address>;
  readonly ports: { readonly peer: number; readonly client: number; readonly http: number };
  /** The address to listen on. */
  readonly host: string;
  /** The folder for the server's files, and nothing else. */
  readonly dataFolder: string;
  /** File for the trace, as JSON lines; `-` is the standard output, null disables the trace. */
  readonly traceFile: string | null;
  /** A rule that the server breaks on purpose, for `--mistake`. Default: none. */
  readonly mistake?: MistakeName;
}

/** The settings are invalid. The message names the field and the expected value. */
export class SettingsError extends Error {
  override readonly name = 'SettingsError';
}

/**
 * Parses a node's settings from the text of the environment variable.
 *
 * @throws SettingsError if it is missing or invalid
 */
export function parseSettings(text: string | undefined): NodeSettings {
  if (text === undefined) fail('', 'is not set; it must contain the settings of the node as JSON');
  const json = object(parseJson(text), '');
  const ports = object(json.ports, 'ports');
  const peers = addresses(json.peers);
  const server = serverConfig(json.server);
  return {
    // Every node with an address here may become a member.
    server: { ...server, nodes: [...new Set([...server.members, server.id, ...peers.keys()])] },
    peers,
    ports: {
      peer: integer(ports.peer, 'ports.peer', 0, 65535),
      client: integer(ports.client, 'ports.client', 0, 65535),
      http: integer(ports.http, 'ports.http', 0, 65535),
    },
    host: json.host === undefined ? '0.0.0.0' : string(json.host, 'host'),
    dataFolder: string(json.dataFolder, 'dataFolder'),
    traceFile: json.traceFile === null ? null : string(json.traceFile, 'traceFile'),
    ...(json.mistake !== undefined && { mistake: mistakeName(json.mistake) }),
  };
}

function serverConfig(value: unknown): ServerConfig {
  const json = object(value, 'server');
  const members = json.members;
  const reads = readMode(json.reads);
  if (!Array.isArray(members)) fail('server.members', 'must be a list of node ids');
  return {
    id: integer(json.id, 'server.id', 1),
    members: members.map((id, i) => integer(id, `server.members[${i}]`, 1)),
    ...times(json),
    reads,
    ...limits(json),
    ...sessionSettings(json),
    ...switches(json),
    ...leaseSettings(json, reads),
  };
}

/** §5.6: broadcast time ≪ election timeout. One lost heartbeat must not start an election. */
function times(
  json: Record<string, unknown>,
): Pick<ServerConfig, 'electionTimeoutMs' | 'heartbeatMs'> {
  const electionTimeoutMs = integer(json.electionTimeoutMs, 'server.electionTimeoutMs', 1);
  const heartbeatMs = integer(json.heartbeatMs, 'server.heartbeatMs', 1);
  const max = electionTimeoutMs / 2;
  if (heartbeatMs > max) {
    const limit = 'must be at most half of server.electionTimeoutMs';
    fail('server.heartbeatMs', `${limit}; ${heartbeatMs} is more than ${max}`);
  }
  return { electionTimeoutMs, heartbeatMs };
}

/**
 * Reads by lease need two settings: the read mode and the limit of clock drift. So nobody enables
 * them without stating a limit.
 */
function leaseSettings(json: Record<string, unknown>, reads: ReadMode): Partial<ServerConfig> {
  if (reads !== 'lease') return {};
  if (json.leaderStickiness === false) {
    fail('server.leaderStickiness', 'cannot be off with lease reads');
  }
  const name = 'server.maxClockDriftPpm';
  return { maxClockDriftPpm: integer(json.maxClockDriftPpm, name, 0, 999_999) };
}

/** The least value of each limit. */
const LIMITS = {
  snapshotEveryEntries: 0,
  snapshotEveryWalBytes: 0,
  entriesPerApplySlice: 1,
  entriesPerRequest: 1,
  requestLength: 1,
  inflightRequests: 1,
  inflightLength: 1,
  uncommittedLength: 1,
  laggingLength: 0,
  snapshotPartLength: 2,
  segmentBytes: 1,
} as const satisfies Partial<Record<keyof ServerConfig, number>>;

/** Limits that are not given keep the server's default. */
function limits(json: Record<string, unknown>): Partial<ServerConfig> {
  const set = Object.entries(LIMITS).filter(([name]) => json[name] !== undefined);
  return Object.fromEntries(
    set.map(([name, least]) => [name, integer(json[name], `server.${name}`, least)]),
  );
}

function sessionSettings({ sessionTimeoutMs }: Record<string, unknown>): Partial<ServerConfig> {
  if (sessionTimeoutMs === undefined) return {};
  return { sessionTimeoutMs: integer(sessionTimeoutMs, 'server.sessionTimeoutMs', 1) };
}

/** Settings that are not given keep the server's default. */
function switches(json: Record<string, unknown>): Partial<ServerConfig> {
  const names = ['preVote', 'checkQuorum', 'leaderStickiness'] as const;
  const set = names.filter((name) => json[name] !== undefined);
  return Object.fromEntries(set.map((name) => [name, boolean(json[name], `server.${name}`)]));
}

function addresses(value: unknown): ReadonlyMap<number, Address> {
  const result = new Map<number, Address>();
  for (const [id, address] of Object.entries(object(value, 'peers'))) {
    const name = `peers.${id}`;
    const text = string(address, name);
    const colon = text.lastIndexOf(':');
    if (colon < 1) fail(name, `must be host:port, not '${text}'`);
    const port = integer(Number(text.slice(colon + 1)), name, 1, 65535);
    result.set(integer(Number(id), name, 1), { host: text.slice(0, colon), port });
  }
  return result;
}

function readMode(value: unknown): ReadMode {
  const mode = READ_MODES.find((known) => known === value);
  return mode ?? fail('server.reads', `must be one of ${READ_MODES.join(', ')}`);
}

function mistakeName(value: unknown): MistakeName {
  const name = MISTAKE_NAMES.find((known) => known === value);
  return name ?? fail('mistake', `must be one of ${MISTAKE_NAMES.join(', ')}`);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return fail('', 'is not JSON');
  }
}

function object(value: unknown, name: string): Record<string, unknown> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    return value as Record<string, unknown>;
  }
  return fail(name, 'must be a JSON object');
}

function string(value: unknown, name: string): string {
  if (typeof value === 'string' && value !== '') return value;
  return fail(name, 'must be a non-empty string');
}

function boolean(value: unknown, name: string): boolean {
  if (typeof value === 'boolean') return value;
  return fail(name, 'must be true or false');
}

function integer(value: unknown, name: string, min: number, max = 2 ** 31): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) {
    return value;
  }
  return fail(name, `must be an integer from ${min} to ${max}`);
}

function fail(field: string, what: string): never {
  throw new SettingsError(`${[SETTINGS_VARIABLE, field].filter(Boolean).join(': ')} ${what}`);
}
