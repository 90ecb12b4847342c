import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError, UsageError } from '../base/errors.ts';
import { getPort } from '../base/roles.ts';
import type { ClientFactory } from '../contract/client-factory.ts';
import type { NodeId } from '../contract/system.ts';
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
 * How long a node may listen only on 127.0.0.1, or only on other ports, before this counts as a
 * mistake. Some stores do so for a while before they serve clients. Both times grow with
 * `timeouts.start`.
 */
const LOCAL_PORT_TIMEOUT_MS = 20_000;
const OTHER_PORT_TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** After this time, the user is told which nodes have not answered yet. */
const DELAY_MS = 5000;

export interface StartingNodes {
  /** Service names by node. */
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
  const { services, definition, observer } = starting;
  const beganMs = performance.now();
  let isReported = false;
  for (;;) {
    signal.throwIfAborted();
    const answers = await Promise.all([...services.keys()].map((node) => observer.ask(node)));
    const silent = [...services.keys()].filter((_, i) => answers[i]?.[need] !== true);
    const [first] = silent;
    if (first === undefined) return;
    if (!isReported && performance.now() - beganMs > DELAY_MS) {
      const port = getPort(definition, first);
      const alike = silent.filter((node) => getPort(definition, node) === port);
      const names = alike.map((node) => services.get(node)).join(', ');
      onDelay(`waiting for ${names} to ${describeGoal(port)}${explainSilence(starting, first)}`);
      isReported = true;
    }
    for (const node of silent) await checkNode(starting, node, performance.now() - beganMs);
    await sleep(POLL_MS);
  }
}

/** Throws an error if the node will never answer. */
async function checkNode(starting: StartingNodes, node: NodeId, waitedMs: number): Promise<void> {
  const { services, definition, restarting, processes, containers, portWatch } = starting;
  const name = services.get(node) ?? '';
  if (processes.state(node) === 'down' && !restarting.has(name)) {
    const code = processes.lastExitCode(node);
    const how = code === undefined ? '' : `, with code ${code}`;
    const fix =
      code === 0 ? " If it is a one-shot job, remove it from 'nodes' in splitbrain.yaml." : '';
    throw new HarnessError(
      `${name} exited while it was starting${how}.${fix} ${await containers.describeLog(node)}`,
    );
  }
  const port = getPort(definition, node);
  const hasWaited = (leastMs: number) =>
    waitedMs > Math.max(leastMs, definition.timeouts?.startMs ?? 0);
  const { open, local } = portWatch.getPorts(node);
  if (port !== null && hasWaited(LOCAL_PORT_TIMEOUT_MS) && local.has(port)) {
    throw new UsageError(
      `${name} listens on port ${port} only at 127.0.0.1, where nobody else can reach it. ` +
        'Configure it to listen on 0.0.0.0.',
    );
  }
  if (port !== null && hasWaited(OTHER_PORT_TIMEOUT_MS) && open.size > 0 && !open.has(port)) {
    throw new UsageError(
      `${name} does not listen on port ${port}, but on ${[...open].join(', ')}. ` +
        "Correct 'port' in splitbrain.yaml, or give the node a role with its own port.",
    );
  }
  if (hasWaited(MIN_START_TIMEOUT_MS)) {
    const what = `${name} did not ${describeGoal(port)} within ${Math.floor(waitedMs / 1000)} s`;
    const fix = 'If it needs longer, raise timeouts.start in splitbrain.yaml';
    const log = await containers.describeLog(node);
    throw new HarnessError(`${what}${explainSilence(starting, node)}. ${fix}. ${log}`);
  }
}

function describeGoal(port: number | null): string {
  return port === null ? 'start' : `answer on port ${port}`;
}

function explainSilence(
  { services, definition, portWatch, clients }: StartingNodes,
  node: NodeId,
): string {
  const port = getPort(definition, node);
  if (port === null) return '';
  const { open } = portWatch.getPorts(node);
  return whySilent(services.get(node) ?? '', port, open, clients.leadsError ?? null);
}

/**
 * Why a node does not answer although its port is open: the port is not the one for clients, or the
 * client has a bug. It continues a sentence, and is empty if nothing is known.
 *
 * @param open all ports on which the node listens
 * @param leadsError why the client's `leads` failed
 */
export function whySilent(
  name: string,
  port: number,
  open: ReadonlySet<number>,
  leadsError: string | null,
): string {
  if (!open.has(port) || leadsError === null) return '';
  const others = [...open].filter((other) => other !== port).sort((a, b) => a - b);
  const hint = `. If ${name} serves clients on ${others.join(' or ')}, correct 'port' in splitbrain.yaml`;
  return `, because the client's leads failed: ${leadsError}${others.length === 0 ? '' : hint}`;
}
