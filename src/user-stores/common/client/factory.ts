import { z } from 'zod';
import type { SessionOptions } from '../../../../workloads/workload.ts';
import { HarnessError, UsageError } from '../../../base/errors.ts';
import { hasClients } from '../../../base/roles.ts';
import { maskKnownSecrets } from '../../../base/secrets/known-secrets.ts';
import { within } from '../../../base/within.ts';
import type {
  ClientFactory,
  ClientFaults,
  NodeAddress,
  NodeReport,
  RuntimeFacts,
} from '../../../contract/client-factory.ts';
import type { ClusterAccess } from '../../../contract/cluster-description.ts';
import type { LinkSharing } from '../../../contract/link-sharing.ts';
import type { OutsideConnection } from '../../../contract/outside.ts';
import type { ReplacementStep, StepReply } from '../../../contract/replacement.ts';
import type {
  AdminCommand,
  AdminCommandReply,
  ClusterSession,
  NodeId,
} from '../../../contract/system.ts';
import type { StoreDefinition } from '../definition.ts';
import { listClusterNodes } from './driver/cluster-nodes.ts';
import { DriverHost } from './driver/driver-host.ts';
import { withNames } from './driver/names.ts';
import { ClientGuard } from './guard/client-guard.ts';
import { withKeyPrefix } from './key-prefix.ts';
import { errorText } from './session/client-error.ts';
import { ClientSession } from './session/session.ts';
import { setUpStore } from './set-up-store.ts';
import { readStepReply } from './step-reply.ts';
import type { ConnectOptions, UserClient, UserState, UserStatus } from './user-client.ts';

type Store = Pick<
  StoreDefinition,
  'nodes' | 'port' | 'roles' | 'timeouts' | 'outside' | 'machine'
> &
  Partial<Pick<StoreDefinition, 'client'>>;

const position = z.number().int().nonnegative();
const userStatus: z.ZodType<UserStatus> = z.looseObject({
  leads: z.boolean(),
  term: position.optional(),
  lastIndex: position.optional(),
  commitIndex: position.optional(),
  catchUp: position.optional(),
  members: z.array(z.string()).optional(),
});
const userState: z.ZodType<UserState> = z.looseObject({
  applied: position,
  hash: z.union([z.string(), z.number()]),
});

/** What `status` and `state` must return, as the end of a sentence. */
const EXPECTED = {
  status: 'an object such as { leads: true, term: 3, lastIndex: 70, commitIndex: 68 }',
  state: "an object such as { applied: 68, hash: '9f86d0' }",
} as const;

/** Connects a cluster with the user's client. */
export class UserClientFactory implements ClientFactory {
  leadsError: string | null = null;
  readonly guard: ClientGuard;
  readonly status?: NonNullable<ClientFactory['status']>;
  readonly state?: NonNullable<ClientFactory['state']>;
  readonly faults: ClientFaults | undefined;
  #client: UserClient;
  readonly #store: Store;
  readonly #settings: ConnectOptions['settings'];
  readonly #sessions: ClientSession[] = [];
  /** By the addresses through which a host reaches the nodes. */
  readonly #hosts = new Map<string, DriverHost>();
  /** From `setUpStore` until an operation succeeds. Connections may be older than the cluster. */
  #isStarting = false;
  /** For `setup` and the questions to nodes. */
  #control: ClusterAccess | undefined;

  constructor(unguarded: UserClient, settings: ConnectOptions['settings'], store: Store) {
    this.guard = new ClientGuard(unguarded.name, store);
    const client = this.guard.protect(unguarded);
    this.#client = client;
    this.#store = store;
    const { status, state } = client;
    if (status !== undefined) {
      this.status = async (control) => {
        const answer = await this.#ask('status', status, userStatus, control);
        return answer && this.#reportOf(answer);
      };
    }
    if (state !== undefined) {
      this.state = async (control) => {
        const answer = await this.#ask('state', state, userState, control);
        return answer && { appliedIndex: answer.applied, stateHash: String(answer.hash) };
      };
    }
    this.#settings = settings;
    const { faults, doFault } = client;
    this.faults = faults && {
      timeoutMs: store.timeouts.faultMs,
      machine: store.machine,
      isLasting: (name) => faults[name]?.isLasting === true,
      call: async (step, fault, { control, exec }, result) => {
        const act = () => doFault?.(this.#optionsFor(control), { step, fault, exec, result });
        try {
          const answer = await withNames([], act, this.#control);
          return step === 'effect' && typeof answer === 'string'
            ? maskKnownSecrets(answer)
            : answer;
        } catch (error) {
          throw new Error(errorText(error));
        }
      },
    };
  }

  joinCluster(control: ClusterAccess, keyPrefix?: string): void {
    this.guard.addresses.ownCopy = control.ownCopy;
    this.#control = control;
    if (keyPrefix !== undefined) this.#client = withKeyPrefix(this.#client, keyPrefix);
  }

  session(
    addresses: readonly NodeAddress[],
    options: SessionOptions,
    onRequest: (node: NodeId) => void,
    access?: ClusterAccess,
  ): ClusterSession {
    this.guard.addHost(addresses);
    const session = this.#openSession(addresses, options, onRequest, access);
    return {
      connect: async () => await session.connect?.(),
      disconnect: () => session.disconnect?.(),
      invoke: async (operation) => {
        this.failAtStrayError();
        if (!this.#isStarting) return await session.invoke(operation);
        const outcome = await session.invoke(operation);
        if (outcome.type === 'ok') this.#isStarting = false;
        else if (this.#isStarting && session instanceof ClientSession) session.close();
        return outcome;
      },
    };
  }

  listOtherAddresses(): readonly string[] {
    return [...this.guard.addresses.others.keys()].sort();
  }

  listOutsideConnections(): readonly OutsideConnection[] {
    return this.guard.listOutsideConnections();
  }

  get linkSharing(): LinkSharing | undefined {
    return this.guard.sharing;
  }

  /**
   * Ends the run: after such an error, nobody knows what state the driver is in.
   *
   * @throws HarnessError if an error has escaped from the client
   */
  protected failAtStrayError(): void {
    const problem = this.guard.reportStrayError();
    if (problem !== null) throw new HarnessError(problem);
  }

  #openSession(
    addresses: readonly NodeAddress[],
    { pinnedTo, home, timeoutMs, keepsWaiting }: SessionOptions,
    onRequest: (node: NodeId) => void,
    access: ClusterAccess | undefined,
  ): ClusterSession {
    const { connect, connectCluster } = this.#client;
    if (connectCluster !== undefined && (pinnedTo === undefined || connect === undefined)) {
      return this.#findHost(addresses, onRequest, access).session({ timeoutMs, keepsWaiting });
    }
    const { connectMs, operationMs } = this.#store.timeouts;
    const session = new ClientSession({
      client: this.#client,
      machine: this.#store.machine,
      addresses: addresses.map((address, i) =>
        hasClients(this.#store, i + 1) ? this.#optionsFor(address) : null,
      ),
      access,
      home: pinnedTo ?? home,
      isPinned: pinnedTo !== undefined,
      timeoutMs,
      keepsWaiting,
      // By default both are the same, and so they shrink together on a fast clock.
      connectMs: connectMs === operationMs ? Math.min(connectMs, timeoutMs) : connectMs,
      onRequest,
    });
    this.#sessions.push(session);
    return session;
  }

  async setUpStore(
    controls: readonly NodeAddress[],
    signal: AbortSignal,
    { inspect }: RuntimeFacts = {},
  ): Promise<void> {
    const access = this.#control;
    this.#isStarting = true;
    const nodes = listClusterNodes(this.#store, controls, access?.services);
    const options = controls.map((control) => ({ ...this.#optionsFor(control), nodes }));
    const setUp = () =>
      setUpStore(
        this.#client,
        options,
        this.#store.timeouts.setupMs,
        signal,
        inspect,
        this.#store.machine,
      );
    try {
      await withNames(this.#client.connectCluster === undefined ? [] : nodes, setUp, access);
    } catch (error) {
      throw this.guard.addresses.explain(error);
    }
  }

  /** @throws UsageError if the client answers neither true nor false */
  async leads(control: NodeAddress): Promise<boolean | null | undefined> {
    const { name, leads } = this.#client;
    if (this.status !== undefined) {
      const report = await this.status(control);
      return report && report.role === 'leader';
    }
    if (leads === undefined) return undefined;
    const answer: unknown = await this.#answer(leads, control);
    if (answer === null || typeof answer === 'boolean') return answer;
    throw new UsageError(`${name}: leads returned ${String(answer)}. Return true or false.`);
  }

  async lead(control: NodeAddress, leader: NodeAddress): Promise<AdminCommandReply> {
    const { lead } = this.#client;
    if (lead === undefined) return { ok: false, error: "the client has no 'lead'" };
    return await this.#runAdminCall(() => lead({ ...this.#optionsFor(control), leader }));
  }

  /** Changes the members one by one, because a client knows no other way. */
  async order(
    control: NodeAddress,
    order: AdminCommand,
  ): Promise<AdminCommandReply | null | undefined> {
    const { addMember, removeMember } = this.#client;
    if (order.type === 'transfer' || addMember === undefined || removeMember === undefined) {
      return undefined;
    }
    const change = await this.#nextChange(control, order);
    if (change === null) return null;
    const ask = change.isAdded ? addMember : removeMember;
    return await this.#runAdminCall(() => ask(this.#optionsFor(control), change.node));
  }

  askToReplace(step: ReplacementStep, peer: NodeAddress, node: NodeAddress): Promise<StepReply> {
    const ask = () => this.#client[step]?.({ ...this.#optionsFor(peer), node });
    return readStepReply(step, () => withNames([], ask, this.#control));
  }

  async close(): Promise<void> {
    for (const session of this.#sessions) session.close();
    await Promise.all([...this.#hosts.values()].map((host) => host.close()));
    this.#client.close();
    this.guard.close();
  }

  /** If the client throws or takes too long, the order counts as refused. */
  async #runAdminCall(order: () => Promise<unknown>): Promise<AdminCommandReply> {
    try {
      await within(
        Promise.resolve(withNames([], order, this.#control)),
        this.#store.timeouts.operationMs,
        this.#store.machine,
      );
      return { ok: true };
    } catch (error) {
      return { ok: false, error: errorText(error) };
    }
  }

  #findHost(
    addresses: readonly NodeAddress[],
    onRequest: (node: NodeId) => void,
    access: ClusterAccess | undefined,
  ): DriverHost {
    const key = addresses.map(({ host, port }) => `${host}:${port}`).join();
    const host =
      this.#hosts.get(key) ??
      new DriverHost({
        client: this.#client,
        machine: this.#store.machine,
        nodes: listClusterNodes(this.#store, addresses, access?.services),
        access,
        settings: this.#settings,
        connectMs: this.#store.timeouts.connectMs,
        isStarting: () => this.#isStarting,
        onRequest: (name) => {
          if (this.#store.nodes.includes(name)) onRequest(this.#store.nodes.indexOf(name) + 1);
        },
      });
    this.#hosts.set(key, host);
    return host;
  }

  /** Null if the node does not answer. */
  async #nextChange(
    control: NodeAddress,
    order: Exclude<AdminCommand, { type: 'transfer' }>,
  ): Promise<{ readonly node: string; readonly isAdded: boolean } | null> {
    const nameOf = (node: NodeId) => this.#store.nodes[node - 1] ?? '';
    if (order.type === 'remove') return { node: nameOf(order.node), isAdded: false };
    if (order.type === 'replace') return { node: nameOf(order.by), isAdded: true };
    if (order.type !== 'setVoters') return { node: nameOf(order.node), isAdded: true };
    const voters = (await this.status?.(control))?.configuration?.voters;
    if (voters === undefined) return null;
    const missing = order.voters.find((node) => !voters.includes(node));
    if (missing !== undefined) return { node: nameOf(missing), isAdded: true };
    const left = voters.find((node) => !order.voters.includes(node));
    return left === undefined ? null : { node: nameOf(left), isAdded: false };
  }

  #reportOf({ leads, members, ...positions }: UserStatus): NodeReport {
    const { term, lastIndex, commitIndex, catchUp } = positions;
    const known = Object.entries({ term, lastIndex, commitIndex, catchUp }).filter(
      ([, value]) => value !== undefined,
    );
    const voters = members
      ?.map((name) => this.#store.nodes.indexOf(name) + 1)
      .filter((node) => node > 0);
    return {
      role: leads ? 'leader' : 'follower',
      ...Object.fromEntries(known),
      ...(voters && { configuration: { voters, outgoing: [], learners: [], isCommitted: true } }),
    };
  }

  /** @throws UsageError if the client answers something else than expected */
  async #ask<T>(
    member: keyof typeof EXPECTED,
    ask: (options: ConnectOptions) => Promise<T>,
    expected: z.ZodType<T>,
    control: NodeAddress,
  ): Promise<T | null> {
    const answer: unknown = await this.#answer(ask, control);
    if (answer === null) return null;
    const checked = expected.safeParse(answer);
    if (checked.success) return checked.data;
    const problem = `${member} returned ${JSON.stringify(answer)}`;
    throw new UsageError(`${this.#client.name}: ${problem}. Return ${EXPECTED[member]}.`);
  }

  /**
   * Null if the node does not answer in time. All nodes are asked again and again, so this does not
   * wait as long as an operation may take.
   */
  #answer<T>(
    ask: (options: ConnectOptions) => Promise<T>,
    control: NodeAddress,
  ): Promise<T | null> {
    const answer = withNames([], () => call(ask, this.#optionsFor(control)), this.#control);
    return within(answer, this.#store.timeouts.connectMs, this.#store.machine).catch(
      (error: unknown) => {
        this.leadsError = errorText(error);
        return null;
      },
    );
  }

  #optionsFor(address: NodeAddress): ConnectOptions {
    return { ...address, settings: this.#settings };
  }
}

/**
 * Calls a function of the user's client. If it throws before it returns a promise, this still
 * rejects.
 */
async function call<T>(
  ask: (options: ConnectOptions) => Promise<T>,
  options: ConnectOptions,
): Promise<T> {
  return await ask(options);
}
