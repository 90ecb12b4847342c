import { HarnessError } from '../../../base/errors.ts';
import { describeLogEnd } from '../../../base/exits/exit-errors.ts';
import type { NodeId } from '../../../base/network.ts';
import { maskStampedLine } from '../../../base/secrets/known-secrets.ts';
import { SEARCHED_LINES } from '../../../base/uncaught.ts';
import { docker, lastLine, tryDocker } from './docker-cli.ts';
import { type Hooks, runHooks } from './hooks.ts';
import { nodeContainer, type RunLayout, toxiproxyContainer } from './names.ts';

export type ContainerState = 'running' | 'paused' | 'down';

/** A pause fails if a process keeps waiting for its disk, which can take long on a busy machine. */
const PAUSE_ATTEMPTS = 10;

/** A compose file may give a node a long grace period. */
const STOP_TIMEOUT_MS = 3_600_000;

type Command = 'kill' | 'stop' | 'start' | 'pause' | 'unpause';

/**
 * The state that each command leads to. If the container is already in it, a failed command is not
 * an error.
 */
const IS_DONE: Readonly<Record<Command, (state: ContainerState) => boolean>> = {
  kill: (state) => state === 'down',
  stop: (state) => state === 'down',
  start: (state) => state !== 'down',
  pause: (state) => state !== 'running',
  unpause: (state) => state !== 'paused',
};

/** The containers of one run, by node. */
export class Containers {
  hooks: ReadonlyMap<NodeId, Hooks> = new Map();
  readonly #layout: RunLayout;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(layout: RunLayout) {
    this.#layout = layout;
  }

  /**
   * Runs a Docker command on a node's container, with its hooks. `kill` and `stop` resolve when the
   * process is gone.
   *
   * @throws HarnessError if the engine fails
   */
  async control(node: NodeId, command: Command): Promise<void> {
    const name = nodeContainer(this.#layout, node);
    const options = command === 'stop' ? { timeoutMs: STOP_TIMEOUT_MS } : {};
    if (command === 'stop') await runHooks(name, this.hooks.get(node)?.pre_stop);
    let result = await tryDocker([command, name], options);
    for (let i = 1; i < PAUSE_ATTEMPTS && result.stderr.includes('unable to freeze'); i++) {
      result = await tryDocker([command, name]);
    }
    // A hook may wait for other nodes, so the start must not wait for it.
    if (result.ok && command === 'start') void runHooks(name, this.hooks.get(node)?.post_start);
    if (result.ok) return;
    const state = (await this.states()).get(node);
    if (state !== undefined && IS_DONE[command](state)) return;
    throw new HarnessError(`'docker ${command} ${name}' failed: ${lastLine(result)}`);
  }

  /**
   * Removes the container of a node that is down, and lets `create` make the next one.
   *
   * @throws HarnessError if the engine fails
   */
  async recreate(node: NodeId, create: () => Promise<void>): Promise<void> {
    const name = nodeContainer(this.#layout, node);
    await this.#inTurn(async () => {
      await docker(['rm', '--force', name]);
      await create();
      // Only faults decide when a node is down.
      await docker(['update', '--restart', 'no', name]);
    });
  }

  /** Keeps `states` from asking while a node has no container. */
  #inTurn<T>(action: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(action, action);
    this.#turn = done;
    return done;
  }

  /** @throws HarnessError if the engine fails, or somebody removed a container */
  async states(): Promise<ReadonlyMap<NodeId, ContainerState>> {
    const { nodes } = this.#layout;
    const names = nodes.map((node) => nodeContainer(this.#layout, node));
    const inspect = () => docker(['inspect', '--format', '{{.State.Status}}', ...names]);
    const lines = (await this.#inTurn(inspect)).split('\n');
    return new Map(nodes.map((node, i) => [node, asState(lines[i])]));
  }

  /**
   * The last lines that a node printed, for an error message. Begins with a sentence that
   * introduces them.
   */
  async describeLog(node: NodeId): Promise<string> {
    return describeLogEnd(await this.readLog(node));
  }

  /** When the node's last process ended, on the engine's clock. Null if the engine does not say. */
  async readExitMs(node: NodeId): Promise<number | null> {
    const args = [
      'inspect',
      '--format',
      '{{.State.FinishedAt}}',
      nodeContainer(this.#layout, node),
    ];
    const result = await tryDocker(args).catch(() => null);
    const timeMs = Date.parse(result?.stdout.trim() ?? '');
    return timeMs > 0 ? timeMs : null;
  }

  /**
   * The last lines of both streams; none if the engine fails.
   *
   * @param sinceMs on the engine's clock
   */
  async readLog(node: NodeId, sinceMs = 0): Promise<readonly string[]> {
    const name = nodeContainer(this.#layout, node);
    const result = await tryDocker([
      'logs',
      '--timestamps',
      '--tail',
      String(SEARCHED_LINES),
      name,
    ]).catch(() => null);
    const stamped = result?.ok
      ? `${result.stdout}\n${result.stderr}`.split('\n').filter(Boolean)
      : [];
    // Merges the two streams. The times have a fixed width.
    const lines = stamped.map((line) => ({ time: line.split(' ', 1)[0] ?? '', line }));
    lines.sort((a, b) => Number(a.time > b.time) - Number(a.time < b.time));
    return lines
      .filter(({ time }) => Date.parse(time) > sinceMs)
      .map(({ time, line }) => maskStampedLine(line).slice(time.length + 1));
  }

  /** The state of Toxiproxy's container, for an error message. */
  async toxiproxyState(): Promise<string> {
    const name = toxiproxyContainer(this.#layout);
    const format = '{{.State.Status}}, exit code {{.State.ExitCode}}';
    const result = await tryDocker(['inspect', '--format', format, name]).catch(() => null);
    return result?.ok ? result.stdout.trim() : 'its container is gone';
  }
}

function asState(status: string | undefined): ContainerState {
  if (status === 'running' || status === 'paused') return status;
  return 'down';
}
