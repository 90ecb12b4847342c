import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { Json } from '../../../../../checker/core/history/event.ts';
import type { OptionalMethod } from '../../../../../workloads/workload.ts';
import { UsageError } from '../../../../base/errors.ts';
import { killGroup } from '../../../../base/process-groups.ts';
import { rememberCommand } from '../../../../base/secrets/command.ts';
import { maskKnownSecrets } from '../../../../base/secrets/known-secrets.ts';
import { within } from '../../../../base/within.ts';
import type { Timeouts } from '../../../../contract/client-factory.ts';
import { toEnvironment } from '../../../../runtimes/containers/project/environment.ts';
import type { OptionalMessage } from '../../definition.ts';
import {
  isDefinite,
  isError,
  isMismatch,
  isMissingKey,
  type MessageBody,
  nameError,
  parseLine,
} from '../../maelstrom-messages.ts';
import {
  type ClusterOptions,
  type Connection,
  type ConnectOptions,
  DefiniteError,
  type ReplaceOptions,
  type UserClient,
} from '../user-client.ts';

/** The same as Maelstrom's, because some languages start slowly. */
const START_TIMEOUT_MS = 10_000;

const STDERR_KEPT = 2000;

/** How to start a client that is a command. */
export interface CommandClientOptions {
  readonly command: string;
  /** The command's working directory. */
  readonly folder: string;
  /** The optional messages that it answers. */
  readonly offers: readonly (OptionalMessage | 'connectCluster')[];
  readonly methods?: readonly OptionalMethod[] | undefined;
  /** The names of its own faults. */
  readonly faults?: readonly string[] | undefined;
  readonly timeouts: Timeouts;
}

/**
 * A client in any language: a command that speaks the protocol of Maelstrom's lin-kv workload. Each
 * connection has its own process. A later connection reuses the process, because some languages
 * start slowly.
 */
export class CommandClient implements UserClient {
  readonly name: string;
  readonly connect?: NonNullable<UserClient['connect']>;
  readonly connectCluster?: NonNullable<UserClient['connectCluster']>;
  readonly setup?: NonNullable<UserClient['setup']>;
  readonly leads?: NonNullable<UserClient['leads']>;
  readonly lead?: NonNullable<UserClient['lead']>;
  readonly status?: NonNullable<UserClient['status']>;
  readonly state?: NonNullable<UserClient['state']>;
  readonly addMember?: NonNullable<UserClient['addMember']>;
  readonly removeMember?: NonNullable<UserClient['removeMember']>;
  readonly faults?: NonNullable<UserClient['faults']>;
  readonly doFault?: NonNullable<UserClient['doFault']>;
  readonly #command: CommandClientOptions;
  readonly #processes = new Set<CommandProcess>();
  readonly #withDriver = new WeakSet<CommandProcess>();
  /** Whether a process has answered any operation without an error. Missing before its first. */
  readonly #hasWorked = new WeakMap<CommandProcess, boolean>();
  readonly #idle = new Map<string, CommandProcess[]>();

  constructor(command: CommandClientOptions) {
    this.name = `'${command.command}'`;
    this.#command = command;
    const { setupMs, operationMs } = command.timeouts;
    const toStep = (type: string) => async (options: ReplaceOptions) =>
      (await this.#ask(options, { type, node: { ...options.node } }, null)).value;
    const all: Omit<UserClient, 'name' | 'close'> = {
      connect: async (options) => {
        return this.#toConnection(await this.#acquire(options), options);
      },
      connectCluster: (options) => this.#connectCluster(options),
      setup: (options) => this.#ask(options, { type: 'setup', nodes: toJson(options) }, setupMs),
      leads: async (options) => (await this.#ask(options, { type: 'leads' })).value === true,
      lead: (options) =>
        this.#ask(options, { type: 'lead', leader: { ...options.leader } }, operationMs),
      // The factory checks what they return.
      status: async (options) => (await this.#ask(options, { type: 'status' })).value as never,
      state: async (options) => (await this.#ask(options, { type: 'state' })).value as never,
      addMember: (options, node) => this.#ask(options, { type: 'addMember', node }, operationMs),
      removeMember: (options, node) =>
        this.#ask(options, { type: 'removeMember', node }, operationMs),
      retireNode: toStep('retireNode'),
      enrollNode: toStep('enrollNode'),
      promoteNode: toStep('promoteNode'),
    };
    const { offers } = command;
    const offered = offers.includes('connectCluster') ? offers : (['connect', ...offers] as const);
    Object.assign(this, Object.fromEntries(offered.map((name) => [name, all[name]])));
    if (!command.faults?.length) return;
    // Each gets the message `heal`, also if there is nothing to undo.
    this.faults = Object.fromEntries(command.faults.map((name) => [name, { isLasting: true }]));
    this.doFault = async (options, { step: type, fault, exec, result = null }) => {
      const body = {
        type,
        fault,
        exec: [...exec],
        ...(type === 'effect' && { value: result as Json }),
      };
      return (await this.#ask(options, body, null)).value;
    };
  }

  /** A process gets this message once, and keeps its driver if a later connection reuses it. */
  async #connectCluster(cluster: ClusterOptions): Promise<Connection> {
    const [first = { name: '', host: '', port: 0 }] = cluster.nodes;
    const options = { ...first, settings: cluster.settings };
    const process = await this.#acquire(options);
    if (this.#withDriver.has(process)) return this.#toConnection(process, options);
    try {
      const body = { type: 'connectCluster', nodes: toJson(cluster) };
      assertSuccess(await within(process.request(options.name, body), this.#startMs));
    } catch (error) {
      this.#end(process);
      throw error;
    }
    this.#withDriver.add(process);
    return this.#toConnection(process, options);
  }

  #toConnection(process: CommandProcess, options: ConnectOptions): Connection {
    const request = async (body: MessageBody) => {
      const reply = await process.request(options.name, body);
      this.#hasWorked.set(process, this.#hasWorked.get(process) || !isError(reply));
      return reply;
    };
    const { methods = [] } = this.#command;
    let hasWatched = false;
    const optional: Pick<Connection, OptionalMethod> = {
      delete: async (key) => {
        const reply = await request({ type: 'delete', key });
        if (!isMissingKey(reply)) assertSuccess(reply);
      },
      async *watch(prefix, { after = null }) {
        hasWatched = true;
        yield assertSuccess(await request({ type: 'watch', prefix, after })).value;
        for (;;) yield assertSuccess(await request({ type: 'next' })).value;
      },
    };
    return {
      ...Object.fromEntries(methods.map((name) => [name, optional[name]])),
      read: async (key) => {
        const reply = await request({ type: 'read', key });
        return isMissingKey(reply) ? null : (assertSuccess(reply).value ?? null);
      },
      write: async (key, value) => assertSuccess(await request({ type: 'write', key, value })),
      cas: async (key, from, to) => {
        const reply = await request({ type: 'cas', key, from, to });
        if (isMismatch(reply, from)) return false;
        assertSuccess(reply);
        return true;
      },
      transact: async (txn) => assertSuccess(await request({ type: 'txn', txn })).txn,
      perform: async ({ f, ...rest }) => assertSuccess(await request({ ...rest, type: f })).value,
      // No message ends a watch, because its process may be waiting for an event.
      close: () => (hasWatched ? this.#end(process) : this.#release(options, process)),
    };
  }

  close(): void {
    for (const process of this.#processes) process.kill();
    this.#processes.clear();
    this.#idle.clear();
  }

  get #startMs(): number {
    return Math.max(START_TIMEOUT_MS, this.#command.timeouts.connectMs);
  }

  /** @param timeoutMs null if the caller must learn of a late answer too */
  async #ask(
    options: ConnectOptions,
    body: MessageBody,
    timeoutMs: number | null = this.#command.timeouts.connectMs,
  ): Promise<MessageBody> {
    const process = await this.#acquire(options);
    try {
      const reply = process.request(options.name, body);
      return assertSuccess(await (timeoutMs === null ? reply : within(reply, timeoutMs)));
    } finally {
      this.#release(options, process);
    }
  }

  async #acquire(options: ConnectOptions): Promise<CommandProcess> {
    const idle = this.#idle.get(keyOf(options))?.pop();
    if (idle?.isIdle) return idle;
    const process = this.#start(options);
    const body = { type: 'init', node_id: options.name, node_ids: [options.name] };
    try {
      assertSuccess(await within(process.request(options.name, body), this.#startMs));
      return process;
    } catch (error) {
      this.#end(process);
      throw error;
    }
  }

  #start({ host, port, settings }: ConnectOptions): CommandProcess {
    const { command, folder } = this.#command;
    const process = new CommandProcess(command, folder, {
      SPLITBRAIN_HOST: host,
      SPLITBRAIN_PORT: String(port),
      ...toEnvironment(settings),
    });
    this.#processes.add(process);
    return process;
  }

  #release(options: ConnectOptions, process: CommandProcess): void {
    const key = keyOf(options);
    // A driver that has only failed may have connected before the cluster had formed.
    const isSuspect = this.#withDriver.has(process) && this.#hasWorked.get(process) === false;
    if (process.isIdle && !isSuspect)
      this.#idle.set(key, [...(this.#idle.get(key) ?? []), process]);
    else this.#end(process);
  }

  #end(process: CommandProcess): void {
    process.kill();
    this.#processes.delete(process);
  }
}

/** @throws Error if the reply is an error, with `definite` if its code says so */
function assertSuccess(reply: MessageBody): MessageBody {
  if (!isError(reply)) return reply;
  throw isDefinite(reply) ? new DefiniteError(nameError(reply)) : new Error(nameError(reply));
}

function toJson({ nodes }: ClusterOptions): Json {
  return nodes.map((node) => ({ ...node }));
}

function keyOf({ host, port }: ConnectOptions): string {
  return `${host}:${port}`;
}

/** A request that the client's process has not answered yet. */
interface Waiting {
  readonly resolve: (reply: MessageBody) => void;
  readonly reject: (error: Error) => void;
}

/**
 * One process of a client command. It reads requests from standard input, and writes replies to
 * standard output.
 */
class CommandProcess {
  readonly #command: string;
  readonly #child: ChildProcessByStdio<Writable, Readable, Readable>;
  readonly #waiting = new Map<number, Waiting>();
  #lastId = 0;
  #stderr = '';
  #failure: Error | null = null;

  constructor(command: string, cwd: string, env: Readonly<Record<string, string>>) {
    this.#command = command;
    rememberCommand(command, cwd);
    // In its own process group, Ctrl-C in a terminal does not reach it, and `kill` also ends its
    // children.
    this.#child = spawn(command, {
      cwd,
      shell: true,
      detached: true,
      env: { ...process.env, ...env },
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child.on('error', (error) => this.#fail(error));
    this.#child.on('close', (code, signal) => this.#onExit(code ?? signal));
    // The command may exit before it has read everything.
    this.#child.stdin.on('error', () => {});
    this.#child.stderr.on('data', (chunk: Buffer) => {
      this.#stderr = `${this.#stderr}${chunk}`.slice(-STDERR_KEPT);
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#receive(line));
  }

  /** Whether the process is running and has answered all requests. */
  get isIdle(): boolean {
    return this.#failure === null && this.#waiting.size === 0;
  }

  /**
   * Sends a request, and resolves with the reply.
   *
   * @throws UsageError if the process prints something else
   */
  request(dest: string, body: MessageBody): Promise<MessageBody> {
    return new Promise((resolve, reject) => {
      if (this.#failure !== null) {
        reject(this.#failure);
        return;
      }
      const id = ++this.#lastId;
      this.#waiting.set(id, { resolve, reject });
      const message = { src: 'c1', dest, body: { ...body, msg_id: id } };
      this.#child.stdin.write(`${JSON.stringify(message)}\n`);
    });
  }

  kill(): void {
    this.#fail(new Error('the client was stopped'));
    killGroup(this.#child);
  }

  #receive(line: string): void {
    const reply = parseLine(line);
    const waiting = this.#waiting.get(reply?.in_reply_to ?? 0);
    if (reply !== null && waiting !== undefined) {
      this.#waiting.delete(reply.in_reply_to ?? 0);
      waiting.resolve(reply);
      return;
    }
    const problem =
      reply === null
        ? 'which is not a message as JSON. Print logs to standard error.'
        : 'which answers no request. Copy the msg_id of the request to in_reply_to.';
    this.#fail(
      new UsageError(
        `'${this.#command}' printed '${maskKnownSecrets(line).slice(0, 100)}', ${problem}`,
      ),
    );
  }

  #onExit(status: number | string | null): void {
    const lastWords = this.#stderr.trim().split('\n').at(-1);
    this.#fail(new Error(`'${this.#command}' ended with ${status}: ${lastWords || 'no message'}`));
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    for (const { reject } of this.#waiting.values()) reject(this.#failure);
    this.#waiting.clear();
  }
}
