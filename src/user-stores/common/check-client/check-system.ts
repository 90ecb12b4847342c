import { randomUUID } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { visible } from '../../../../checker/core/history/visible.ts';
import type { SessionOptions } from '../../../../workloads/workload.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { listLinkEnds } from '../../../base/network.ts';
import { Random } from '../../../base/random.ts';
import { listNodesWithClients, listReplicas } from '../../../base/roles.ts';
import type { ClientFactory, NodeAddress, RuntimeFacts } from '../../../contract/client-factory.ts';
import type { ClusterAccess } from '../../../contract/cluster-description.ts';
import type {
  Cluster,
  ClusterConfig,
  ClusterSession,
  Link,
  NodeId,
  Settings,
} from '../../../contract/system.ts';
import { listClusterNodes } from '../client/driver/cluster-nodes.ts';
import { withNames } from '../client/driver/names.ts';
import { UserClientFactory } from '../client/factory.ts';
import { anyWrite, waitForFirstWrite } from '../client/first-write.ts';
import { MethodTrial } from '../client/try-methods.ts';
import type { ConnectOptions, UserClient } from '../client/user-client.ts';
import { getQueueGuarantee, type StoreDefinition, usesTransactions } from '../definition.ts';
import { checkOperations } from '../operations/check-operations.ts';
import { chooseSettings } from '../settings.ts';
import {
  type ClientFinding,
  checkClient,
  checkRefusals,
  type TrialFinding,
} from './check-client.ts';
import { addGuardFindings } from './check-guard.ts';
import { checkMethods } from './check-methods.ts';
import { checkAddresses, Detours } from './check-names.ts';
import { checkConnect, checkLeads, checkState } from './check-nodes.ts';

const LOG_LINES = 5;
const MAX_LINE_LENGTH = 200;
/** The runtime adds it to each line. */
const TIMESTAMP = /^\d{4}-\S+Z /;

export type { ClientFinding };

/** The checks wait so many times as long as a run, because one timeout makes a check fail. */
const PATIENCE = 2;

/** What the user asked `doctor` for. */
export interface StoreCheck {
  /** Values for some of the store's settings. */
  readonly settings: Settings;
  /** Called with the cluster before it starts. At the end, the cluster is always stopped. */
  onCluster(cluster: Cluster): void;
  /** Called with a message that says what a slow start is waiting for. */
  onDelay(reason: string): void;
  /**
   * Called with findings as soon as they are certain, perhaps more than once. The result has all of
   * them.
   */
  onFinding?(finding: ClientFinding): void;
}

/** Where the store's nodes run. */
export interface CheckedRuntime {
  makeCluster(config: ClusterConfig, clients: ClientFactory): Cluster;
  /** False for a cluster that others use too. Checks that need a fault are then left out. */
  readonly mayInjectFaults: boolean;
  /** Called before the cluster stops, if no check has failed. Its links may still be cut. */
  onPassed?(cluster: Cluster): Promise<void>;
}

/**
 * Starts a cluster of a user's store and checks its client.
 *
 * @throws HarnessError if it does not start
 */
export async function checkStore(
  definition: StoreDefinition,
  client: UserClient,
  check: StoreCheck,
  runtime: CheckedRuntime,
): Promise<readonly ClientFinding[]> {
  const { settings: chosen, onCluster, onDelay } = check;
  const settings = chooseSettings(definition, chosen);
  const finder = new AddressFinder(client, settings, definition);
  const { folder, config } = prepareCheck(definition, settings, onDelay);
  const { nodesFolder } = config;
  const cluster = runtime.makeCluster(config, finder);
  const judgeNames = (errors: readonly string[]) =>
    checkAddresses(client, definition, finder.guard.addresses, errors, finder.access?.services) ??
    [];
  try {
    onCluster(cluster);
    const failure = await findStartFailure(cluster, finder, definition);
    if (failure === null) {
      const store = { definition, client: finder.guard.protect(client), settings, cluster, finder };
      const findings = await checkRunningStore({ ...store, check }, runtime.mayInjectFaults);
      finder.guard.addresses.forgetUnlisted();
      const names = judgeNames(findings.flatMap(({ problem }) => problem ?? []));
      const warnings = (definition.warnings ?? []).map((problem) => ({
        name: 'splitbrain.yaml may have a mistake',
        problem,
        isWarning: true,
      }));
      const all = addGuardFindings(findings, finder.guard, definition).concat(names, warnings);
      announce(check, ...all);
      if (all.every(({ problem, isWarning }) => problem === null || isWarning))
        await runtime.onPassed?.(cluster);
      return all;
    }
    // Without operations, a pass of these would mean nothing.
    const guarded = addGuardFindings([], finder.guard, definition).filter(
      (finding) => finding.problem !== null || finding.detail !== undefined,
    );
    // The cluster saves the logs when it stops.
    await cluster.stop();
    const logs = `${describeLogs(nodesFolder, definition.nodes)}${keepLogs(nodesFolder, '\n')}`;
    const problem = `${failure.problem}${logs}`;
    return [{ ...failure, problem }, guarded, judgeNames([failure.problem])].flat();
  } catch (error) {
    await cluster.stop();
    // A UsageError is printed as one line. Other errors may end with a log.
    const separator = error instanceof UsageError ? ' ' : '\n';
    if (error instanceof Error) error.message += keepLogs(nodesFolder, separator);
    throw error;
  } finally {
    await cluster.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Shows the findings of checks that have ended, and returns them. One that rests on the client's
 * own links must wait until the guard has judged these.
 */
export function announce<Finding extends TrialFinding>(
  { onFinding }: Pick<StoreCheck, 'onFinding'>,
  ...found: readonly (Finding | null)[]
): readonly Finding[] {
  const findings = found.filter((finding) => finding !== null);
  for (const finding of findings) if (!finding.needsOwnLinks) onFinding?.(finding);
  return findings;
}

/** A cluster for `doctor`, and its temporary folder, which the caller must remove. */
export function prepareCheck(
  definition: StoreDefinition,
  settings: Settings,
  onDelay: StoreCheck['onDelay'],
): { readonly folder: string; readonly config: ClusterConfig } {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-doctor-'));
  const nodesFolder = join(folder, 'nodes');
  mkdirSync(nodesFolder);
  const config = {
    runId: `doctor-${randomUUID().slice(0, 8)}`,
    seed: 1,
    nodes: definition.nodes.map((_, i) => i + 1),
    clients: 1,
    settings,
    clockProfiles: {},
    powerCuts: false,
    nodesFolder,
    onDelay,
  };
  return { folder, config };
}

/** Starts the cluster. Null if the client can write to it. */
async function findStartFailure(
  cluster: Cluster,
  finder: AddressFinder,
  definition: StoreDefinition,
): Promise<(ClientFinding & { readonly problem: string }) | null> {
  try {
    await cluster.start();
  } catch (error) {
    if (error !== finder.setupError) throw error;
    return { name: 'setup succeeds', problem: messageOf(error) };
  }
  const transacts = usesTransactions(definition);
  const enqueues = getQueueGuarantee(definition) !== undefined;
  const problem = await waitForFirstWrite(cluster, { ...definition, transacts, enqueues });
  return problem === null ? null : { name: 'a node accepts writes', problem };
}

/** A user's store that `doctor` has started, with its client. */
interface RunningStore {
  readonly definition: StoreDefinition;
  readonly client: UserClient;
  readonly settings: ConnectOptions['settings'];
  readonly cluster: Cluster;
  readonly finder: AddressFinder;
  readonly check: StoreCheck;
}

async function checkRunningStore(
  store: RunningStore,
  mayInjectFaults: boolean,
): Promise<readonly TrialFinding[]> {
  const { definition, client, settings, cluster, finder, check } = store;
  const { timeouts, machine } = definition;
  const toOptions = (ids: readonly NodeId[]) =>
    finder.addresses
      .filter((_, i) => ids.includes(i + 1))
      .map((address) => ({ ...address, settings }));
  const served = listNodesWithClients(definition, cluster.nodes);
  const replicas = toOptions(listReplicas(definition, cluster.nodes));
  const leads = announce(check, await checkLeads(finder, replicas, timeouts.startMs / 2, machine));
  const state = announce(check, await checkState(finder, replicas, timeouts.startMs / 2, machine));
  const findings = (await knowsWrites(cluster, definition))
    ? await checkConnections(store, toOptions(served))
    : [];
  // With fewer findings, reads or writes do not work.
  const hasRegisters =
    findings.length > 1 && !usesTransactions(definition) && !getQueueGuarantee(definition);
  const methods = hasRegisters
    ? await checkMethods(new MethodTrial(cluster, definition), definition.maxValueBytes)
    : [];
  announce(check, ...methods);
  const own = announce(check, await checkOperations(cluster, definition));
  const cutOff = (i: number) => isolate(cluster, served[i] ?? 1);
  const connect =
    mayInjectFaults && client.connect !== undefined
      ? await withNames(
          [],
          () => checkConnect(client, toOptions(served), cutOff, PATIENCE * timeouts.connectMs),
          finder.access,
        )
      : null;
  return [findings, methods, own, connect ?? [], leads, state].flat();
}

/** Checks each way in which the client connects. */
async function checkConnections(
  { definition, client, settings, finder, check }: RunningStore,
  addresses: readonly ConnectOptions[],
): Promise<readonly TrialFinding[]> {
  const { operationMs, connectMs } = definition.timeouts;
  const patience = { operationMs: PATIENCE * operationMs, connectMs: PATIENCE * connectMs };
  const transacts = usesTransactions(definition);
  const queue = getQueueGuarantee(definition);
  const findings: TrialFinding[] = [];
  const { access } = finder;
  if (client.connect !== undefined) {
    const detours = new Detours(definition);
    const nodes = addresses.map((node) => ({ ...node, access: detours.watch(node.name, access) }));
    const show = (finding: TrialFinding) => announce(check, finding);
    findings.push(...(await checkClient(client, nodes, patience, transacts, queue, show)));
    // If reads fail everywhere, that has been reported.
    if (findings.length > 1)
      findings.push(await checkRefusals(client, nodes, patience, transacts, queue !== undefined));
    findings.push(...detours.judge());
    announce(check, ...findings);
  }
  if (client.connectCluster === undefined) return findings;
  const cluster = {
    nodes: listClusterNodes(definition, addresses, access?.services),
    settings,
    access,
  };
  const prefix = client.connect === undefined ? '' : 'connectCluster: ';
  const rename = (finding: TrialFinding) => ({ ...finding, name: `${prefix}${finding.name}` });
  const show = (finding: TrialFinding) => announce(check, rename(finding));
  const ofDriver = await checkClient(client, [cluster], patience, transacts, queue, show);
  return [...findings, ...ofDriver.map(rename)];
}

/**
 * Notes what a cluster tells only its clients: the addresses of its nodes, and why `setup` failed.
 */
class AddressFinder extends UserClientFactory {
  addresses: readonly NodeAddress[] = [];
  access: ClusterAccess | undefined;
  setupError: unknown = null;

  override async setUpStore(
    controls: readonly NodeAddress[],
    signal: AbortSignal,
    runtime?: RuntimeFacts,
  ): Promise<void> {
    this.addresses = controls;
    try {
      await super.setUpStore(controls, signal, runtime);
    } catch (error) {
      if (error instanceof UsageError) this.setupError = error;
      throw error;
    }
  }

  /** The checks go on, and the error becomes a finding. */
  protected override failAtStrayError(): void {}

  override session(
    addresses: readonly NodeAddress[],
    options: SessionOptions,
    onRequest: (node: NodeId) => void,
    access?: ClusterAccess,
  ): ClusterSession {
    this.addresses = addresses;
    this.access = access;
    return super.session(addresses, options, onRequest, access);
  }
}

/** False if the client has only the user's own operations, whose meaning `doctor` cannot know. */
export async function knowsWrites(cluster: Cluster, definition: StoreDefinition): Promise<boolean> {
  if (definition.operations === undefined || usesTransactions(definition)) return true;
  if (definition.workload !== undefined) return true;
  const timeoutMs = definition.timeouts.operationMs;
  for (const home of listNodesWithClients(definition, cluster.nodes)) {
    const session = cluster.session(0, { home, timeoutMs, random: new Random(1) });
    const { type, value } = await session.invoke(anyWrite(definition));
    if (type === 'ok') return value === true;
  }
  return true;
}

/** Cuts all links between a node and the other services. */
export async function isolate(cluster: Cluster, node: NodeId): Promise<void> {
  const others = listLinkEnds(cluster).filter((other) => other !== node);
  const links = others.flatMap((other): Link[] => [
    { from: node, to: other, carries: 'both' },
    { from: other, to: node, carries: 'both' },
  ]);
  await cluster.block(links);
}

/** The last lines of each log that a stopped cluster has saved, each on a new line. */
function describeLogs(nodesFolder: string, nodes: readonly string[]): string {
  const logs = nodes.flatMap((name, i) => {
    const file = join(nodesFolder, `${i + 1}.log`);
    if (!existsSync(file)) return [];
    const log = readFileSync(file, 'utf8').trim();
    if (log === '') return [`${name} printed nothing.`];
    const lines = log
      .split('\n')
      .slice(-LOG_LINES)
      .map((line) => line.replace(TIMESTAMP, ''));
    const shown = lines.map((line) => `  ${visible(line.slice(0, MAX_LINE_LENGTH))}`);
    return [`The end of ${name}'s log:`, ...shown];
  });
  return logs.map((line) => `\n${line}`).join('');
}

/** Copies the logs to a folder that stays. Returns a sentence that names it, if there are any. */
function keepLogs(nodesFolder: string, separator: string): string {
  const logs = readdirSync(nodesFolder).filter((file) => file.endsWith('.log'));
  if (logs.length === 0) return '';
  const kept = mkdtempSync(join(tmpdir(), 'splitbrain-logs-'));
  for (const file of logs) copyFileSync(join(nodesFolder, file), join(kept, file));
  return `${separator}The nodes' logs are in ${kept}.`;
}
