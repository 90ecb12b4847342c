import { randomUUID } from 'node:crypto';
import { valueText } from '../../../../checker/core/history/text.ts';
import { createDelete, createWatch } from '../../../../workloads/register/register.ts';
import {
  type Completion,
  type Invocation,
  OPTIONAL_METHODS,
} from '../../../../workloads/workload.ts';
import { messageOf, UsageError } from '../../../base/errors.ts';
import { getMachine, type Machine } from '../../../base/machine.ts';
import { Random } from '../../../base/random.ts';
import { listNodesWithClients } from '../../../base/roles.ts';
import { within } from '../../../base/within.ts';
import type { Cluster, TriedMethods } from '../../../contract/system.ts';
import type { StoreDefinition } from '../definition.ts';
import { LIST_METHODS } from './session/perform.ts';

/** A cluster has only just started, and some of its nodes may refuse. */
const ATTEMPTS_PER_NODE = 3;
const PAUSE_MS = 100;

/** Does an operation. @throws Error unless it succeeds */
export type Ask = (operation: Invocation) => Promise<Completion>;

/** Tries something with the user's client on a healthy cluster, at one node after the other. */
export class MethodTrial {
  readonly timeoutMs: number;
  readonly machine: Machine;
  readonly #cluster: Pick<Cluster, 'session' | 'clock'>;
  readonly #nodes: readonly number[];
  #hasIgnoredDelete = false;

  constructor(
    cluster: Pick<Cluster, 'session' | 'clock' | 'nodes'>,
    store: Pick<StoreDefinition, 'roles' | 'timeouts' | 'machine'>,
  ) {
    this.timeoutMs = store.timeouts.operationMs;
    this.machine = getMachine(store);
    this.#cluster = cluster;
    this.#nodes = listNodesWithClients(store, cluster.nodes);
  }

  /**
   * Finds out which optional methods the client has, and whether they do what runs expect. A client
   * may have one of these names for a purpose of its own.
   */
  async tryMethods(): Promise<TriedMethods> {
    let names: readonly unknown[] = [];
    const failure = await this.findProblem(async (connect) => {
      names = (await connect()({ f: LIST_METHODS, value: null })).value as readonly string[];
    });
    const trials = {
      delete: (ask: Ask) => this.#tryDelete(ask),
      watch: (ask: Ask) => this.#tryWatch(ask),
    };
    const tried: Record<string, string | null> = {};
    for (const name of OPTIONAL_METHODS.filter(
      (method) => failure !== null || names.includes(method),
    )) {
      tried[name] = failure ?? (await this.findProblem((connect) => trials[name](connect())));
    }
    return { ...tried, ...(this.#hasIgnoredDelete && { ignoresDeletes: true }) };
  }

  /** The last error of an action that never succeeds. Null if it does. */
  async findProblem(action: (connect: () => Ask) => Promise<void>): Promise<string | null> {
    let problem = '';
    for (const home of Array.from({ length: ATTEMPTS_PER_NODE }, () => this.#nodes).flat()) {
      const cleanUps: (() => void)[] = [];
      try {
        await action(() => this.#connect(home, cleanUps));
        return null;
      } catch (error) {
        problem = messageOf(error).replace(/\.$/, '');
        if (error instanceof UsageError) break;
      } finally {
        for (const cleanUp of cleanUps.toReversed()) cleanUp();
      }
      await this.#cluster.clock.sleep(PAUSE_MS);
    }
    return problem;
  }

  /** With some settings, nodes answer while they are behind. @returns the last value */
  async readUntil(
    ask: Ask,
    key: string,
    expected: Completion['value'],
  ): Promise<Completion['value']> {
    const { clock } = this.#cluster;
    for (let attempt = 1; ; attempt++) {
      const { value } = await ask({ f: 'read', key, value: null });
      if (value === expected || attempt === ATTEMPTS_PER_NODE) return value;
      await clock.sleep(PAUSE_MS);
    }
  }

  #connect(home: number, cleanUps: (() => void)[]): Ask {
    const session = this.#cluster.session(0, {
      home,
      timeoutMs: this.timeoutMs,
      random: new Random(1),
    });
    cleanUps.push(() => session.disconnect?.());
    return async (operation) => {
      const outcome = await session.invoke(operation);
      cleanUps.push(() => outcome.stream?.close());
      if (outcome.type === 'ok') return outcome;
      throw new Error(
        operation.f === LIST_METHODS
          ? outcome.error
          : `${operation.method ?? operation.f} failed: ${outcome.error}`,
      );
    };
  }

  async #tryDelete(ask: Ask): Promise<void> {
    const key = randomUUID();
    await ask({ f: 'write', key, value: 1 });
    if ((await this.readUntil(ask, key, 1)) === null)
      throw new Error('read returned null after a write');
    await ask(createDelete(key));
    const value = await this.readUntil(ask, key, null);
    this.#hasIgnoredDelete = value !== null;
    if (value !== null) throw new Error(`read returned ${valueText(value)} after delete(key)`);
  }

  async #tryWatch(ask: Ask): Promise<void> {
    const { stream } = await ask(createWatch(randomUUID()));
    const first =
      stream && (await within(stream.next(), this.timeoutMs, this.machine).catch(ignoreTimeout));
    if (first?.type === 'ready') return;
    throw new Error(
      first?.type === 'end' && first.error
        ? `watch failed: ${first.error}`
        : 'watch did not yield ready',
    );
  }
}

/** For the `next` of a watch, which has no other errors than those of usage. */
export function ignoreTimeout(error: unknown): undefined {
  if (error instanceof UsageError) throw error;
}
