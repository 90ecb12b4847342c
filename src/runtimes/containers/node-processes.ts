import { type ChildProcess, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError } from '../../base/errors.ts';
import { killGroup } from '../../base/process-groups.ts';
import type { NodeId } from '../../contract/system.ts';
import type { ContainerState, Containers } from './engine/containers.ts';
import { nodeContainer, RUN_LABEL } from './engine/names.ts';
import type { ClusterLayout } from './layout.ts';

/**
 * Usually the engine reports an event within milliseconds, but a busy machine may take much longer.
 */
const REPORT_TIMEOUT_MS = 20_000;
const POLL_MS = 5;

/** The exit of a node that nobody stopped. */
export interface Exit {
  readonly node: NodeId;
  readonly exitCode: number;
  readonly isOutOfMemory: boolean;
}

/** What is known about the process of one node. */
interface NodeProcess {
  state: ContainerState;
  starts: number;
  isOutOfMemory: boolean;
  /** Whether `crash` is killing it, so that its exit is expected. */
  isCrashing: boolean;
  lastExitCode?: number;
}

/** Starts, crashes and pauses the nodes' processes, and knows the state of each. */
export class NodeProcesses {
  /** The services that run now, whether they are nodes or not. */
  readonly running: Set<string | undefined> = new Set();
  readonly #containers: Pick<Containers, 'control'>;
  readonly #onExit: (exit: Exit) => void;
  readonly #names: ClusterLayout['services'];
  readonly #byContainer: ReadonlyMap<string, NodeId>;
  readonly #processes: ReadonlyMap<NodeId, NodeProcess>;

  /** @param onExit called for each node that exits unexpectedly */
  constructor(
    layout: ClusterLayout,
    containers: Pick<Containers, 'control'>,
    onExit: (exit: Exit) => void,
  ) {
    this.#containers = containers;
    this.#onExit = onExit;
    this.#names = layout.services;
    this.#byContainer = new Map(layout.nodes.map((node) => [nodeContainer(layout, node), node]));
    this.#processes = new Map(
      layout.nodes.map((node) => [
        node,
        { state: 'down', starts: 0, isOutOfMemory: false, isCrashing: false },
      ]),
    );
  }

  /** Must be called for every event of the run's containers. */
  handle({ kind, container, service, exitCode }: ContainerEvent): void {
    if (kind === 'start') this.running.add(service);
    if (kind === 'die') this.running.delete(service);
    const node = this.#byContainer.get(container);
    if (node === undefined) return;
    const process = this.#process(node);
    switch (kind) {
      case 'start':
        process.state = 'running';
        process.starts += 1;
        process.isOutOfMemory = false;
        break;
      case 'pause':
        process.state = 'paused';
        break;
      case 'unpause':
        process.state = 'running';
        break;
      case 'oom':
        process.isOutOfMemory = true;
        break;
      case 'die':
        process.state = 'down';
        process.lastExitCode = exitCode;
        if (!process.isCrashing) this.#onExit({ node, exitCode, ...process });
        process.isCrashing = false;
    }
  }

  state(node: NodeId): ContainerState {
    return this.#process(node).state;
  }

  /** Undefined until the process has exited once. */
  lastExitCode(node: NodeId): number | undefined {
    return this.#process(node).lastExitCode;
  }

  /** How often the process was started. */
  starts(node: NodeId): number {
    return this.#process(node).starts;
  }

  /**
   * Waits until Docker has reported the first start of each node. The compose tool may return before
   * that, and until then a node looks as if it had exited.
   */
  async waitForFirstStarts(): Promise<void> {
    for (const node of this.#processes.keys()) await this.#until(node, () => this.starts(node) > 0);
  }

  /** @param how `stop` gives it the stop signal and the grace period of its service */
  async crash(node: NodeId, how: 'kill' | 'stop' = 'kill'): Promise<void> {
    const process = this.#process(node);
    if (process.state === 'down') return;
    process.isCrashing = true;
    await this.#containers.control(node, how);
    await this.#until(node, (state) => state === 'down');
  }

  async start(node: NodeId): Promise<void> {
    const { starts } = this.#process(node);
    if (this.state(node) !== 'down') return;
    await this.#containers.control(node, 'start');
    // Waits for the start, not for the state `running`: the process may already have exited again.
    await this.#until(node, () => this.starts(node) > starts);
  }

  async pause(node: NodeId): Promise<void> {
    if (this.state(node) !== 'running') return;
    await this.#containers.control(node, 'pause');
    await this.#until(node, (state) => state !== 'running');
  }

  async resume(node: NodeId): Promise<void> {
    if (this.state(node) !== 'paused') return;
    await this.#containers.control(node, 'unpause');
    await this.#until(node, (state) => state !== 'paused');
  }

  async #until(node: NodeId, isReached: (state: ContainerState) => boolean): Promise<void> {
    const deadlineMs = performance.now() + REPORT_TIMEOUT_MS;
    while (!isReached(this.state(node))) {
      if (performance.now() > deadlineMs) {
        throw new HarnessError(`Docker did not report the new state of ${this.#names.get(node)}`);
      }
      await sleep(POLL_MS);
    }
  }

  #process(node: NodeId): NodeProcess {
    const process = this.#processes.get(node);
    if (process === undefined) throw new HarnessError(`there is no node ${node}`);
    return process;
  }
}

const EVENT_KINDS = ['start', 'die', 'oom', 'pause', 'unpause'] as const;

/** An event that Docker reports for a container. */
interface ContainerEvent {
  readonly kind: (typeof EVENT_KINDS)[number];
  readonly container: string;
  readonly service?: string | undefined;
  /** Only for `die`. */
  readonly exitCode: number;
}

/**
 * Reports what happens to a run's containers, in order. Unlike polling, this costs nothing while
 * nothing happens.
 *
 * @param onEnd called if the engine stops reporting
 * @returns a function that stops this
 */
export function watchContainers(
  runId: string,
  onEvent: (event: ContainerEvent) => void,
  onEnd: () => void,
): () => void {
  const fields = [
    '.Action',
    '.Actor.Attributes.name',
    'index .Actor.Attributes "com.docker.compose.service"',
    '.Actor.Attributes.exitCode',
  ];
  const process: ChildProcess = spawn(
    'docker',
    [
      ...['events', '--filter', 'type=container', '--filter', `label=${RUN_LABEL}=${runId}`],
      ...EVENT_KINDS.flatMap((kind) => ['--filter', `event=${kind}`]),
      // Includes events from before the engine accepted this request.
      ...['--since', '5m', '--format', fields.map((field) => `{{${field}}}`).join(' ')],
    ],
    // In its own process group, Ctrl-C in a terminal does not reach it.
    { detached: true, stdio: ['ignore', 'pipe', 'ignore'] },
  );
  process.on('error', onEnd);
  process.on('exit', onEnd);
  if (process.stdout !== null) {
    createInterface({ input: process.stdout }).on('line', (line) => {
      const [kind, container = '', service, exitCode] = line.split(' ');
      const known = EVENT_KINDS.find((each) => each === kind);
      if (known !== undefined)
        onEvent({ kind: known, container, service, exitCode: Number(exitCode) });
    });
  }
  return () => {
    process.off('exit', onEnd);
    // The whole group, because `docker` may be a script that starts the real command.
    killGroup(process);
  };
}
