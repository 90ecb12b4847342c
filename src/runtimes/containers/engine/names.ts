import { randomBytes, randomUUID } from 'node:crypto';
import { type ClientHost, MAX_CLIENT_HOSTS, type NodeId } from '../../../base/network.ts';
import { type ProcessIdentity, thisProcess } from '../../../base/process-identity.ts';

/**
 * The names and labels of everything that a run creates in Docker. They are known before anything
 * exists.
 */

export const RUN_LABEL = 'splitbrain.run';
/** Marks everything that splitbrain creates, in every run. */
export const OWN_LABEL = 'splitbrain=1';
/** The process that started the run, as JSON. While it is alive, `clean` does not touch the run. */
export const HARNESS_LABEL = 'splitbrain.harness';
/** The run's results folder. `clean` saves the traces of a killed run there. */
export const FOLDER_LABEL = 'splitbrain.folder';
/** Labels a node's volume with the path of the trace file in the container. */
export const TRACE_LABEL = 'splitbrain.trace';

/**
 * The variable of Toxiproxy's container that lists what logs must not show, so that `clean` knows
 * it too. A label would not do, because monitoring tools export labels.
 */
export const SECRETS_VARIABLE = 'SPLITBRAIN_SECRETS';

export const TOXIPROXY_API_PORT = 8474;

/** The nodes and client hosts of a run, from which all its names in Docker derive. */
export interface RunLayout {
  readonly runId: string;
  readonly project: string;
  readonly nodes: readonly NodeId[];
  readonly clientHosts: readonly ClientHost[];
}

/**
 * Decides which client hosts a run gets, and the name of its compose project.
 *
 * @param clients number of client processes; they share the client hosts
 */
export function planLayout(runId: string, nodes: readonly NodeId[], clients: number): RunLayout {
  const hosts = Math.min(MAX_CLIENT_HOSTS, Math.max(1, clients));
  const clientHosts = Array.from({ length: hosts }, (_, i): ClientHost => `c${i + 1}`);
  return { runId, project: projectName(runId), nodes, clientHosts };
}

/** The proxy for connections that `from` opens to `to`. */
export function proxyName(from: NodeId | ClientHost, to: NodeId): string {
  return `${typeof from === 'number' ? nodeName(from) : from}-${nodeName(to)}`;
}

/** The proxy that the harness uses to control a node. No fault affects it. */
export function controlProxyName(node: NodeId): string {
  return `control-${nodeName(node)}`;
}

export function nodeName(node: NodeId): string {
  return `n${node}`;
}

/** The container that runs a node's process. It stops when the process dies. */
export function nodeContainer({ project }: RunLayout, node: NodeId): string {
  return `${project}-${nodeName(node)}`;
}

/**
 * The service that holds a node's network and keeps running when the node dies. So connections to a
 * dead node are refused at once, as on a machine whose process has died. If the address disappeared
 * too, Toxiproxy would hang while connecting (measured: 72 s) and block the whole link.
 */
export function networkService(node: NodeId): string {
  return `${nodeName(node)}-net`;
}

export function networkContainer({ project }: RunLayout, node: NodeId): string {
  return `${project}-${networkService(node)}`;
}

export function toxiproxyContainer({ project }: RunLayout): string {
  return `${project}-toxiproxy`;
}

/**
 * Makes the name of a new run's containers, networks and volumes. A run's id is unique only in its
 * results folder, and any number of those may share an engine. The name has at most 29 characters,
 * because Docker's DNS fails if the name of a container or a network has more than 63.
 */
export function makeEngineId({ system }: { readonly system: { readonly name: string } }): string {
  return `${system.name.slice(0, 16)}-${randomBytes(6).toString('hex')}`;
}

function projectName(runId: string): string {
  return `splitbrain-${runId.toLowerCase().replaceAll(/[^a-z0-9_-]+/g, '-')}`;
}

/** What the labels of a run's containers say about who created them. */
interface RunOwner {
  readonly runId: string;
  readonly harness: ProcessIdentity;
  /** The run's results folder on this machine. */
  readonly runFolder: string;
}

/** The labels of everything that a run creates. `clean` uses them to find killed runs. */
export function makeLabels({ runId, harness, runFolder }: RunOwner): Record<string, string> {
  const [own = OWN_LABEL, value = ''] = OWN_LABEL.split('=');
  return {
    [RUN_LABEL]: runId,
    [own]: value,
    [HARNESS_LABEL]: JSON.stringify(harness),
    [FOLDER_LABEL]: runFolder,
  };
}

/** Labels as options of `docker`. */
export function formatLabels(labels: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(labels).flatMap(([label, value]) => ['--label', `${label}=${value}`]);
}

/** The same for a container that only tries the engine. To `clean`, it is a run of its own. */
export function labelTrial(): readonly string[] {
  const runId = `trial-${randomUUID()}`;
  return formatLabels(makeLabels({ runId, harness: thisProcess(), runFolder: '' }));
}

/** The labels of `makeLabels`, for a compose file. */
export function makeComposeLabels(owner: RunOwner): Record<string, string> {
  return Object.fromEntries(
    Object.entries(makeLabels(owner)).map(([name, value]) => [name, escapeDollars(value)]),
  );
}

/** Escapes dollar signs, which start a variable in a compose file. */
export function escapeDollars(text: string): string {
  return text.replaceAll('$', '$$$$');
}

/** The compose tool prints `$` as `$$`, so that its output is a compose file again. */
export function unescapeDollars(text: string): string {
  return text.replaceAll('$$', '$$');
}
