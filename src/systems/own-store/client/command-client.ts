import { within } from '../../../base/within.ts';
import { toEnvironment } from '../../../containers/project/environment.ts';
import {
  type Body,
  isDefinite,
  isError,
  isMismatch,
  isMissingKey,
  nameError,
} from '../../maelstrom/messages.ts';
import type { OptionalMessage } from '../definition.ts';
import { CommandProcess } from './command-process.ts';
import {
  type Connection,
  type ConnectOptions,
  DefiniteError,
  SETUP_TIMEOUT_MS,
  type UserClient,
} from './user-client.ts';

/** The same as Maelstrom's, because some languages start slowly. */
const START_TIMEOUT_MS = 10_000;
const CONTROL_TIMEOUT_MS = 1000;

export interface CommandOptions {
  readonly command: string;
  /** The command's working directory. */
  readonly folder: string;
  /** The optional messages that it answers. */
  readonly offers: readonly OptionalMessage[];
}

/**
 * A client in any language: a command that speaks the protocol of Maelstrom's lin-kv workload. Each
 * connection has its own process. A later connection reuses the process, because some languages
 * start slowly.
 */
export class CommandClient implements UserClient {
  readonly name: string;
  readonly setup?: NonNullable<UserClient['setup']>;
  readonly leads?: NonNullable<UserClient['leads']>;
  readonly lead?: NonNullable<UserClient['lead']>;
  readonly status?: NonNullable<UserClient['status']>;
  readonly state?: NonNullable<UserClient['state']>;
  readonly addMember?: NonNullable<UserClient['addMember']>;
  readonly removeMember?: NonNullable<UserClient['removeMember']>;
  readonly #command: CommandOptions;
  readonly #processes = new Set<CommandProcess>();
  readonly #idle = new Map<string, CommandProcess[]>();

  constructor(command: CommandOptions) {
    this.name = `'${command.command}'`;
    this.#command = command;
    const optional: Omit<UserClient, 'name' | 'connect' | 'close'> = {
      setup: (options) => this.#ask(options, { type: 'setup' }, SETUP_TIMEOUT_MS),
      leads: async (options) => (await this.#ask(options, { type: 'leads' })).value === true,
      lead: (options) => this.#ask(options, { type: 'lead' }),
      // The factory checks what they return.
      status: async (options) => (await this.#ask(options, { type: 'status' })).value as never,
      state: async (options) => (await this.#ask(options, { type: 'state' })).value as never,
      addMember: (options, node) => this.#ask(options, { type: 'addMember', node }),
      removeMember: (options, node) => this.#ask(options, { type: 'removeMember', node }),
    };
    Object.assign(this, Object.fromEntries(command.offers.map((name) => [name, optional[name]])));
  }

  async connect(options: ConnectOptions): Promise<Required<Connection>> {
    const process = await this.#acquire(options);
    const request = (body: Body) => process.request(options.name, body);
    return {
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
      close: () => this.#release(options, process),
    };
  }

  close(): void {
    for (const process of this.#processes) process.kill();
    this.#processes.clear();
    this.#idle.clear();
  }

  async #ask(
    options: ConnectOptions,
    body: Body & { readonly type: OptionalMessage },
    timeoutMs: number = CONTROL_TIMEOUT_MS,
  ): Promise<Body> {
    const process = await this.#acquire(options);
    try {
      return assertSuccess(await within(process.request(options.name, body), timeoutMs));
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
      assertSuccess(await within(process.request(options.name, body), START_TIMEOUT_MS));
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
    if (process.isIdle) this.#idle.set(key, [...(this.#idle.get(key) ?? []), process]);
    else this.#end(process);
  }

  #end(process: CommandProcess): void {
    process.kill();
    this.#processes.delete(process);
  }
}

/** @throws Error if the reply is an error, with `definite` if its code says so */
function assertSuccess(reply: Body): Body {
  if (!isError(reply)) return reply;
  throw isDefinite(reply) ? new DefiniteError(nameError(reply)) : new Error(nameError(reply));
}

function keyOf({ host, port }: ConnectOptions): string {
  return `${host}:${port}`;
}
