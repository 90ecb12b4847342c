import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { type Ended, temporaryFolder } from '../../cli/testing/command.ts';
import { commandOn } from '../../cli/testing/command-here.ts';
import type { Ability, System } from '../../contract/system.ts';
import type { NightOutcome } from '../../nightly/pages/live-page.ts';
import { planRun, type RunOptions } from '../../run/plan/plan.ts';
import { executeRun, type RunOutcome, type RunRequest } from '../../run/run.ts';
import type { ComposeEngine } from '../../user-stores/compose/engine.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import { type ClientFunction, makeClient, type Send } from './client.ts';
import { VirtualCluster } from './cluster.ts';
import { VirtualMachine } from './machine.ts';
import { ReplicaSet, type ReplicationTimes } from './replica-set.ts';
import type { RouteOptions } from './routes.ts';

const KEYS = {
  name: 'virtual',
  compose: 'compose.yaml',
  nodes: ['n1', 'n2', 'n3'],
  port: 7000,
  client: 'client.mjs',
  // With local reads, a node answers from its own copy, however far that is behind.
  settings: { release: ['1', '2', '3'], reads: ['leader', 'local'] },
};

const USUAL_RUN = { seed: 1, durationMs: 20_000, concurrency: 6, rate: 50, keys: 3 };

/**
 * How a virtual store differs from a correct one of three nodes, whose client only reads and
 * writes.
 */
export interface VirtualStoreOptions extends RouteOptions, ReplicationTimes {
  /** More keys of its `splitbrain.yaml`. */
  readonly keys?: Readonly<Record<string, unknown>>;
  /** More files in its folder, by name. */
  readonly files?: Readonly<Record<string, string>>;
  /**
   * The optional functions of its client. `connectCluster` replaces `connect`, unless both are
   * listed.
   */
  readonly offers?: readonly ClientFunction[];
  /** Names its code, in the version that nights record. */
  readonly build?: string;
  /** What its engine cannot do, each with the reason. */
  readonly engineLacks?: Readonly<Partial<Record<Ability, string>>>;
  /** Gets each cluster before its start, for a test in which the runtime misbehaves. */
  readonly onCluster?: (cluster: VirtualCluster) => unknown;
}

/** The options of a run, in which a test may name any kind of fault. */
interface VirtualRunOptions extends Omit<Partial<RunOptions>, 'faults'> {
  readonly faults?: readonly string[];
  readonly steps?: readonly object[];
}

/**
 * A user's store in containers, with its folder and its results, that needs neither Docker nor real
 * time. README.md in this folder shows how to use it.
 */
export class VirtualStore {
  readonly machine: VirtualMachine = new VirtualMachine();
  readonly folder: string;
  readonly results: string;
  readonly remove: () => void;
  #options: VirtualStoreOptions = {};
  #cluster: VirtualCluster | undefined;

  /** @param isShared whether several tests use it. Then they must call `remove` */
  constructor(options: VirtualStoreOptions = {}, isShared = false) {
    const { path, remove } = temporaryFolder();
    this.remove = remove;
    if (!isShared) onTestFinished(remove);
    this.folder = join(path, 'store');
    this.results = join(path, 'results');
    mkdirSync(this.folder);
    this.change(options);
  }

  /** Replaces some of its options, as its author would between two commands. */
  change(options: VirtualStoreOptions): void {
    this.#options = { ...this.#options, ...options };
    const keys = { ...KEYS, ...this.#options.keys };
    const services = keys.nodes.map((name) => [name, { image: 'virtual:$SPLITBRAIN_SET_RELEASE' }]);
    const files = {
      'splitbrain.yaml': stringify(keys),
      'compose.yaml': stringify({ services: Object.fromEntries(services) }),
      'client.mjs': `export const offers = ${JSON.stringify(this.#options.offers ?? [])};\n`,
      ...this.#options.files,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text);
  }

  load(): Promise<System> {
    return loadSystem(this.folder, undefined, this.#makeEngine());
  }

  /**
   * Makes a run of 20 s. It has no faults, unless `faults` or the `steps` of a scenario file name
   * some.
   */
  async run(
    { steps, ...options }: VirtualRunOptions = {},
    request: Partial<RunRequest> = {},
  ): Promise<RunOutcome> {
    const system = options.system ?? (await this.load());
    const scenario = join(this.folder, 'steps.yaml');
    if (steps) writeFileSync(scenario, stringify({ name: 'test', steps }));
    const faults = steps ? { scenario } : { faults: [] };
    return await executeRun({
      ...planRun({ ...USUAL_RUN, ...faults, ...(options as Partial<RunOptions>), system }),
      results: this.results,
      command: 'npx splitbrain run',
      store: { system: this.folder },
      startedAt: this.machine.readDate(),
      stop: { stopped: false },
      onProgress: () => {},
      ...request,
    });
  }

  /** Executes a command in this process, with the options that name this store and its results. */
  command(name: string, ...args: readonly string[]): Promise<Ended> {
    const system = ['check', 'report', 'list'].includes(name) ? [] : ['--system', this.folder];
    const results = ['check', 'doctor'].includes(name) ? [] : ['--results', this.results];
    // More clusters would run in threads, which know only Docker.
    const jobs = ['nightly', 'repeat', 'shrink'].includes(name) ? ['--jobs', '1'] : [];
    return commandOn(this.#makeEngine(), [
      ...name.split(' '),
      ...system,
      ...results,
      ...jobs,
      ...args,
    ]);
  }

  /** What a command prints with `--json`. */
  async ask<T>(name: string, ...args: readonly string[]): Promise<T> {
    const { stdout, stderr } = await this.command(name, ...args, '--json');
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  }

  night(budget: string, ...args: readonly string[]): Promise<NightOutcome> {
    return this.ask('nightly', '--seed', '1', '--budget', budget, ...args);
  }

  #makeEngine(): ComposeEngine {
    const { machine } = this;
    const options = this.#options;
    const { offers = [], build = 'first', engineLacks = {} } = options;
    const hasDriver = offers.includes('connectCluster');
    const functions = [...offers, 'read', 'write', ...(hasDriver ? [] : ['connect'])];
    const send: Send = (...args) => (this.#cluster as VirtualCluster).routes.send(...args);
    return {
      machine,
      engineObstacles: new Map(Object.entries(engineLacks) as [Ability, string][]),
      loadClient: async () => makeClient(send, (name) => functions.includes(name)),
      checkFiles: async () => {},
      describeVersion: async (_, releases) =>
        [...new Set(releases.map(({ release }) => `virtual:${release} (${build})`))].join(', '),
      makeCluster: (config, definition, clients) => {
        const set = new ReplicaSet(config, definition, machine, options);
        this.#cluster = new VirtualCluster(set, definition, clients, { ...options, hasDriver });
        options.onCluster?.(this.#cluster);
        return this.#cluster;
      },
    };
  }
}
