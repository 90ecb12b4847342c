import { visible } from '../../../../../checker/core/history/visible.ts';
import { describeStrayError } from '../../../../base/stray-error.ts';
import type { NodeAddress } from '../../../../contract/client-factory.ts';
import type { LinkSharing } from '../../../../contract/link-sharing.ts';
import type { OutsideConnection } from '../../../../contract/outside.ts';
import type { StoreDefinition } from '../../definition.ts';
import { installTranslation } from '../driver/names.ts';
import { findMethod, KEYED_METHODS } from '../methods.ts';
import { errorText } from '../session/client-error.ts';
import { keepContext } from '../session/watch.ts';
import type { Connection, UserClient } from '../user-client.ts';
import { AddressGuard, type FindOwnCopy, type GuardedStore } from './address-guard.ts';
import { type Destination, formatAddress, type Scope, scopes } from './scope.ts';
import { catchStrayErrors, suspects } from './stray-errors.ts';

const METHODS = [...KEYED_METHODS, 'transact', 'perform', 'close'];

const STRAY_ERROR_FIX =
  "Handle it in the client, as in socket.on('error', () => {}). If only the driver could, " +
  "ignore its rejections: process.on('unhandledRejection', () => {})";

/** The scope of a client host, or of `setup` and the questions to nodes. */
interface HostScope extends Scope {
  /** Its own links, as `host:port`. */
  readonly links: Set<string>;
}

/**
 * Watches what a client module does outside of any run: while it is imported, and in the timers
 * that it starts then. A module is imported only once, so all its runs answer for that.
 */
class ModuleGuard {
  readonly addresses: AddressGuard;
  readonly findOwnCopy: FindOwnCopy | undefined;
  /** The runs that use the module now. */
  readonly runs: Set<ClientGuard> = new Set();
  /** Errors that escaped while there was no run. The next run takes them. */
  readonly errors: unknown[] = [];

  constructor(store: GuardedStore, findOwnCopy?: FindOwnCopy) {
    this.addresses = new AddressGuard(store, findOwnCopy);
    this.findOwnCopy = findOwnCopy;
  }

  /** Runs `action`, and all that it starts, under this guard. */
  watch<T>(action: () => T): T {
    installTranslation();
    catchStrayErrors();
    const findGuard = () => [...this.runs].at(-1)?.addresses ?? this.addresses;
    const scope: Scope = {
      route: (target, findLink) => findGuard().route(target, findLink),
      noteUse: (destination) => {
        if (!destination.isLink) findGuard().note(destination);
      },
      noteError: (error) => {
        if (this.runs.size === 0 && this.errors.length === 0) this.errors.push(error);
        for (const run of this.runs) run.noteError(error);
      },
    };
    return scopes.run(scope, action);
  }
}

/** By the path of the module. */
const modules = new Map<string, ModuleGuard>();

/** The guard under which to import a module. Node imports it only once, so the first one stays. */
export function guardModule(
  path: string,
  store: GuardedStore,
  findOwnCopy?: FindOwnCopy,
): ModuleGuard {
  const guard = modules.get(path) ?? new ModuleGuard(store, findOwnCopy);
  modules.set(path, guard);
  return guard;
}

/**
 * Watches a user's client during one run: where it connects, whether its hosts keep to their own
 * links, and which errors escape from it. Call `close` at the end.
 */
export class ClientGuard {
  readonly addresses: AddressGuard;
  /**
   * How a link was used by someone else than its host. A use that evades all faults comes first.
   */
  sharing: LinkSharing | undefined;
  readonly #name: string;
  readonly #module: ModuleGuard | undefined;
  readonly #control: HostScope = this.#createScope();
  /** By the address of a link, or for a driver by those of all its links. */
  readonly #hosts = new Map<string, HostScope>();
  readonly #suspect = (error: unknown) => this.noteError(error, false);
  #strayError: string | null = null;
  #isErrorReported = false;
  #isClosed = false;

  /** @param name of the client, for messages */
  constructor(name: string, store: GuardedStore & Partial<Pick<StoreDefinition, 'client'>>) {
    const { client } = store;
    const module = client && 'module' in client ? modules.get(client.module) : undefined;
    installTranslation();
    catchStrayErrors();
    this.addresses = new AddressGuard(store, module?.findOwnCopy);
    this.#name = name;
    this.#module = module;
    module?.runs.add(this);
    if (module !== undefined) suspects.add(this.#suspect);
    for (const error of module?.errors.splice(0) ?? []) this.noteError(error);
  }

  /** The same client, with all that it does under this guard. */
  protect(client: UserClient): UserClient {
    const { name, raftEvent, close, connect, connectCluster, ...questions } = client;
    const open = (method: 'connect' | 'connectCluster') => async (options: object) => {
      const scope = this.#findHost(options);
      const call = () => client[method]?.(options as never);
      const connection = (await scopes.run(scope, call)) as Connection;
      if (typeof connection !== 'object' || connection === null) return connection;
      const methods = METHODS.filter((candidate) => findMethod(connection, candidate));
      const watch: Connection['watch'] = (...args) =>
        scopes.run(scope, async () => keepContext(await connection.watch?.(...args)));
      return {
        ...bindMethods(connection, methods, () => scope),
        ...(findMethod(connection, 'watch') && { watch }),
      };
    };
    const findControl = (options: unknown) => this.#give(this.#control, listAddresses(options));
    return {
      ...bindMethods(client, ['name', ...Object.keys(questions)], findControl),
      ...(raftEvent && { raftEvent }),
      ...(connect && { connect: open('connect') }),
      ...(connectCluster && { connectCluster: open('connectCluster') }),
      close: () => client.close(),
    };
  }

  /** Declares that these links belong to one host, so that its connections may share them. */
  addHost(links: readonly NodeAddress[]): void {
    const addresses = links.map(formatAddress);
    if (addresses.every((address) => this.#hosts.has(address))) return;
    const scope = this.#give(this.#createScope(), addresses);
    for (const address of addresses) this.#hosts.set(address, scope);
  }

  /** With those that the module opened while it was imported. */
  listOutsideConnections(): readonly OutsideConnection[] {
    const guards = [this.#module?.addresses, this.addresses];
    const all = guards.flatMap((guard) => guard?.listConnections() ?? []);
    return [
      ...new Map(
        all.map((connection) => [`${connection.address} ${connection.refusal}`, connection]),
      ).values(),
    ];
  }

  noteError(error: unknown, isCertain = true): void {
    const who = isCertain ? this.#name : `${this.#name} probably`;
    this.#strayError ??= describeStrayError(who, errorText(error));
    if (this.#isClosed) this.#printLateError();
  }

  /** The first error that escaped, with its fix, for the caller to show. Null if there was none. */
  reportStrayError(): string | null {
    if (this.#strayError === null) return null;
    this.#isErrorReported = true;
    return `${this.#strayError.replace(/\.$/, '')}. ${STRAY_ERROR_FIX}`;
  }

  /** What the client still does afterwards stays limited. */
  close(): void {
    this.#isClosed = true;
    this.#module?.runs.delete(this);
    suspects.delete(this.#suspect);
    this.#printLateError();
  }

  /** After the last operation, an error cannot change the history, so the verdict stands. */
  #printLateError(): void {
    if (this.#strayError === null || this.#isErrorReported) return;
    this.#isErrorReported = true;
    process.stderr.write(`${visible(`After the last operation of a run, ${this.#strayError}`)}\n`);
  }

  #findHost(options: unknown): HostScope {
    const addresses = listAddresses(options);
    const key = addresses.join();
    const scope = this.#hosts.get(key) ?? this.#give(this.#createScope(), addresses);
    this.#hosts.set(key, scope);
    return scope;
  }

  #give(scope: HostScope, addresses: readonly string[]): HostScope {
    for (const address of addresses) {
      scope.links.add(address);
      this.addresses.links.add(address);
    }
    return scope;
  }

  #createScope(): HostScope {
    const scope: HostScope = {
      links: new Set(),
      route: (target, findLink) =>
        this.addresses.findLink(target) ?? this.#heir.route(target, findLink),
      noteUse: (destination) => {
        if (!scope.links.has(destination.address)) this.#noteForeignUse(scope, destination);
      },
      noteError: (error) => this.noteError(error),
    };
    return scope;
  }

  /** A pool or a timer of the module may outlive this run, and then works for the next. */
  get #heir(): AddressGuard {
    const next = this.#isClosed ? [...(this.#module?.runs ?? [])].at(-1) : undefined;
    return (next ?? this).addresses;
  }

  #noteForeignUse(scope: HostScope, destination: Destination): void {
    const { address, isLink } = destination;
    const isControl = this.#control.links.has(address) && !this.#hosts.has(address);
    if (!isLink) this.#heir.note(destination);
    else if (isControl) this.sharing = 'client uses control';
    else if (this.addresses.links.has(address)) {
      this.sharing ??= scope === this.#control ? 'control uses client' : 'between clients';
    }
  }
}

/** These properties of an object. Each method runs in the scope that its first argument decides. */
function bindMethods<T extends object>(
  target: T,
  names: readonly string[],
  findScope: (first: unknown) => Scope,
): T {
  const bind = (method: unknown) => {
    if (typeof method !== 'function') return method;
    return (...args: unknown[]) =>
      scopes.run(findScope(args[0]), () => Reflect.apply(method, target, args));
  };
  return Object.fromEntries(names.map((name) => [name, bind(Reflect.get(target, name))])) as T;
}

/** The addresses in the options that a function of the client gets. */
function listAddresses(options: unknown): readonly string[] {
  const given = (options ?? {}) as NodeAddress & {
    leader?: NodeAddress;
    node?: NodeAddress;
    nodes?: NodeAddress[];
  };
  const all = [given, given.leader, given.node, ...(given.nodes ?? [])];
  return all.flatMap((address) => (address?.host === undefined ? [] : formatAddress(address)));
}
