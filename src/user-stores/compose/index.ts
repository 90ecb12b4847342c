import { rmSync } from 'node:fs';
import { messageOf } from '../../base/errors.ts';
import type { Ability, Cluster, ClusterConfig, System } from '../../contract/system.ts';
import {
  announce,
  type ClientFinding,
  checkStore,
  prepareCheck,
  type StoreCheck,
} from '../common/check-client/check-system.ts';
import { requireFirstWrite } from '../common/client/first-write.ts';
import { makeClientFactory, type UserClient } from '../common/client/index.ts';
import { usesTransactions } from '../common/definition.ts';
import { LogEvents } from '../common/log-events.ts';
import { chooseSettings } from '../common/settings.ts';
import { type Capabilities, describeStore } from '../common/system.ts';
import { canReplace, checkReplacement } from './check-replacement.ts';
import { checkSyncs } from './check-syncs.ts';
import type { SystemDefinition } from './definition.ts';
import { type ComposeEngine, DOCKER } from './engine.ts';
import { readDefinition } from './read-definition.ts';
import { adviseTiming, judgeFailover } from './timing/advise-timing.ts';
import { tryFutureDate } from './timing/future-date.ts';
import { type Failover, measureFailover } from './timing/measure-failover.ts';

export { describeGuess, listQuestions } from './init/wording.ts';
export { initSystem } from './init-system.ts';

/** No check can see it, because such a program still asks the C library for the date. */
const ARM_CLOCKS =
  "On ARM, some programs take their timers from the processor's counter, as new versions of Redis do. Those timers follow neither a speed nor a skewed rate";

/**
 * A user's own store, which `splitbrain.yaml` describes.
 *
 * @param path the system's folder, or the file itself
 * @throws UsageError that names the file, the line and the fix
 */
export async function loadComposeSystem(
  path: string,
  engine: ComposeEngine = DOCKER,
): Promise<System> {
  const loaded = await loadStore(path, engine);
  const { definition, client } = loaded;
  const store = await describeStore(definition, client, CONTAINER_CAPABILITIES);
  return {
    ...CONTAINER_CAPABILITIES,
    ...store,
    ...(canReplace(client) && { abilities: new Set<Ability>([...store.abilities, 'replace']) }),
    canUpgrade: true,
    cluster: 'docker',
    machine: engine.machine,
    engineObstacles: engine.engineObstacles,
    speed: definition.speed,
    ...(process.arch === 'arm64' && { risks: { skew: ARM_CLOCKS, speed: ARM_CLOCKS } }),
    uncertainAbilities: new Set<Ability>(['power-cut', 'skew-wall', 'skew-rate', 'crash-points']),
    checkFiles: (settings) => engine.checkFiles(definition, settings),
    version: (settings, releases = []) =>
      engine.describeVersion(definition, [settings, ...releases]),
    makeCluster: (config) => makeWritableCluster(config, loaded),
  };
}

/**
 * Starts a user's store, checks its client, measures a failover, and tries a replacement and a
 * speed.
 *
 * @param path the system's folder, or its `splitbrain.yaml`
 * @throws UsageError if the definition of the system is wrong
 * @throws HarnessError if it does not start
 */
export async function checkComposeSystem(
  path: string,
  check: StoreCheck,
  engine: ComposeEngine = DOCKER,
): Promise<readonly ClientFinding[]> {
  const loaded = await loadStore(path, engine);
  const { definition, client } = loaded;
  let failover: Failover | undefined;
  let syncs: readonly ClientFinding[] = [];
  let replacement: readonly ClientFinding[] = [];
  const needs = canReplace(client) && { faults: ['replace-node'], areFaultsDrawn: true };
  // Not every store starts with the listener, so it gets one only if its runs do.
  const listens = definition.faultList?.kinds.includes('ambush') && {
    crashPoints: true,
    areFaultsDrawn: true,
  };
  const findings = await checkStore(definition, client, check, {
    makeCluster: (config, clients) =>
      engine.makeCluster({ ...config, ...needs, ...listens }, definition, clients),
    mayInjectFaults: true,
    onPassed: async (cluster) => {
      check.onDelay('measuring a failover');
      failover = await measureFailover(cluster, definition, knowsLeader(client)).catch(toObstacle);
      announce(check, judgeFailover(definition, failover));
      if (listens) syncs = announce(check, ...(await checkSyncs(cluster, definition)));
      if (needs) check.onDelay('replacing a node');
      replacement = announce(check, ...(await checkReplacement(cluster, definition, client)));
    },
  });
  if (failover === undefined) return findings;
  const measureAt = (speed: number) => trySpeed(loaded, check, speed);
  const timing = await adviseTiming(definition, failover, measureAt);
  const arm = { name: 'timers may ignore our clocks', problem: `${ARM_CLOCKS}.`, isWarning: true };
  const isAtRisk = process.arch === 'arm64' && (definition.speed ?? 1) > 1;
  return [...findings, ...syncs, ...replacement, ...timing, ...(isAtRisk ? [arm] : [])];
}

/** Starts the store on a fast clock, as a run would, and tries a failover and a future date. */
async function trySpeed(
  loaded: LoadedStore,
  { settings, onCluster, onDelay }: StoreCheck,
  speed: number,
): Promise<Failover> {
  const { definition, client } = loaded;
  onDelay(`starting the store again at speed ${speed}`);
  const { folder, config } = prepareCheck(
    definition,
    chooseSettings(definition, settings),
    onDelay,
  );
  const workload =
    definition.workload ?? (usesTransactions(definition) ? 'transactions' : 'register');
  const cluster = makeWritableCluster({ ...config, workload, speed }, loaded);
  try {
    onCluster(cluster);
    await cluster.start();
    const failover = await measureFailover(cluster, definition, knowsLeader(client));
    if (failover.ms === null) return failover;
    onDelay('trying the date that a run reaches');
    return (await tryFutureDate(cluster, definition)) ?? failover;
  } catch (error) {
    return toObstacle(error);
  } finally {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function knowsLeader({ leads, status }: UserClient): boolean {
  return (leads ?? status) !== undefined;
}

function toObstacle(error: unknown): Failover {
  const [reason = ''] = messageOf(error).split('\n');
  return { ms: null, obstacle: reason.replace(/[.:]$/, '') };
}

/** A user's store, with what runs it. */
interface LoadedStore {
  readonly definition: SystemDefinition;
  readonly client: UserClient;
  readonly engine: ComposeEngine;
}

async function loadStore(path: string, engine: ComposeEngine): Promise<LoadedStore> {
  const definition = { ...readDefinition(path), machine: engine.machine };
  return { definition, engine, client: await engine.loadClient(definition) };
}

/**
 * A cluster whose `start` also waits until the user's client can write to it, and whose `stop` also
 * saves the events of Raft that the client finds in the nodes' logs.
 */
function makeWritableCluster(
  config: ClusterConfig,
  { definition, client, engine }: LoadedStore,
): Cluster {
  const clients = makeClientFactory(definition, client, config.settings);
  const logEvents = new LogEvents(client, definition.nodes, config);
  const cluster = engine.makeCluster(logEvents.config, definition, clients);
  const [start, stop] = [cluster.start.bind(cluster), cluster.stop.bind(cluster)];
  return Object.assign(cluster, {
    start: async () => {
      await start();
      const { refusals } = clients.guard.addresses;
      await cluster.checkFiles(() => requireFirstWrite(cluster, definition, config, refusals));
      await cluster.checkClocks();
    },
    stop: async () => {
      await stop();
      logEvents.save();
    },
  });
}

/** What containers offer for every store. */
export const CONTAINER_CAPABILITIES: Capabilities = {
  abilities: new Set([
    'block',
    'slow',
    'hold',
    'packet-loss',
    'connection-reset',
    'crash',
    'restart',
    'pause',
    'power-cut',
    'damage',
    'skew-wall',
    'skew-rate',
    'crash-points',
  ]),
  abilitiesOnRequest: new Set(['packet-loss']),
  evidence: new Set(['clocks']),
};
