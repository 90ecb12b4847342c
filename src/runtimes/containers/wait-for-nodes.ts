import { setTimeout as sleep } from 'node:timers/promises';
import { advise, describeNode, type NodeFacts } from '../../base/diagnosis.ts';
import { HarnessError, UsageError } from '../../base/errors.ts';
import { getPort } from '../../base/roles.ts';
import type { ClientFactory } from '../../contract/client-factory.ts';
import type { NodeId } from '../../contract/system.ts';
import type { Observer } from '../remote/observer.ts';
import type { ComposeProject } from './compose-project.ts';
import type { Containers } from './engine/containers.ts';
import type { PortWatch } from './network/port-watch.ts';
import type { NodeProcesses } from './node-processes.ts';

/**
 * Some stores need a minute to start, and even longer on a busy machine. `timeouts.start` can raise
 * it.
 */
const MIN_START_TIMEOUT_MS = 180_000;
/**
 * How long a node may listen only on 127.0.0.1, or only on other ports, before the start
 * fails. Some stores do so for a while before they serve clients. Both times grow with
 * `timeouts.start`.
 */
const LOCAL_PORT_TIMEOUT_MS = 20_000;
const OTHER_PORT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** After this time, the user is told which nodes have not answered yet. */
const DELAY_MS = 5000;

export interface StartingNodes {
  readonly services: ReadonlyMap<NodeId, string>;
  readonly definition: Pick<ComposeProject, 'port' | 'roles' | 'timeouts'>;
  /** Services that Docker restarts when they exit. Some exit until their peers are reachable. */
  readonly restarting: ReadonlySet<string>;
  readonly processes: NodeProcesses;
  readonly containers: Containers;
  readonly portWatch: PortWatch;
  readonly observer: Observer;
  readonly clients: Pick<ClientFactory, 'leadsError'>;
}

/**
 * Waits until all nodes serve clients, or until they also answer the questions of the user's
 * client, which may need what `setup` creates.
 *
 * @throws UsageError if a node serves clients on another port or address
 * @throws HarnessError with the end of the node's log, if a node exits or does not answer in time
 */
export async function waitForNodes(
  starting: StartingNodes,
  need: 'isServing' | 'isAnswering',
  { signal, onDelay }: { signal: AbortSignal; onDelay: (reason: string) => void },
): Promise<void> {
  const { services, observer } = starting;
  const beganMs = performance.now();
  let isReported = false;
  for (;;) {
    signal.throwIfAborted();
    const answers = await Promise.all([...services.keys()].map((node) => observer.ask(node)));
    const silent = [...services.keys()].filter((_, i) => answers[i]?.[need] !== true);
    const [first] = silent;
    if (first === undefined) return;
    if (!isReported && performance.now() - beganMs > DELAY_MS) {
      onDelay(`waiting, because ${describeSilence(starting, first)}`);
      isReported = true;
    }
    for (const node of silent) await checkNode(starting, node, performance.now() - beganMs);
    await sleep(POLL_MS);
  }
}

export function inspectNode(
  { services, definition, processes, portWatch }: StartingNodes,
  node: NodeId,
): NodeFacts {
  const [name, port] = [services.get(node) ?? '', getPort(definition, node)];
  if (processes.state(node) === 'down')
    return { name, port, exitCode: processes.lastExitCode(node) };
  const { open, local } = portWatch.getPorts(node);
  return { name, port, ports: { open: [...open], local: [...local] } };
}

async function checkNode(starting: StartingNodes, node: NodeId, waitedMs: number): Promise<void> {
  const { definition, restarting, processes, containers, clients } = starting;
  const facts = { ...inspectNode(starting, node), error: clients.leadsError };
  const { name, port, exitCode, ports: { open, local } = { open: [], local: [] } } = facts;
  const advice = advise(facts, 'start');
  if (processes.state(node) === 'down' && !restarting.has(name)) {
    const how = exitCode === undefined ? '' : `, with code ${exitCode}`;
    const log = await containers.describeLog(node);
    throw new HarnessError(`${name} exited while it was starting${how}.${advice} ${log}`);
  }
  const hasWaited = (leastMs: number) =>
    waitedMs > Math.max(leastMs, definition.timeouts?.startMs ?? 0);
  const problem = `after ${Math.floor(waitedMs / 1000)} s, ${describeSilence(starting, node)}.${advice}`;
  if (typeof port === 'number' && !open.includes(port)) {
    if (local.includes(port) && hasWaited(LOCAL_PORT_TIMEOUT_MS)) throw new UsageError(problem);
    if (open.length > 0 && hasWaited(OTHER_PORT_TIMEOUT_MS)) throw new UsageError(problem);
  }
  if (hasWaited(MIN_START_TIMEOUT_MS)) {
    throw new HarnessError(`${problem} ${await containers.describeLog(node)}`);
  }
}

function describeSilence(starting: StartingNodes, node: NodeId): string {
  return describeNode({ ...inspectNode(starting, node), error: starting.clients.leadsError });
}
