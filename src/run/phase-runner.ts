import { isForSingleOperations } from '../../checker/transactions/consistency.ts';
import type { Workload } from '../../workloads/index.ts';
import { Random } from '../base/random.ts';
import { NS_PER_MS } from '../base/time.ts';
import { getTraits } from '../contract/runtime.ts';
import type { Cluster } from '../contract/system.ts';
import { restoreMembers } from '../nemesis/changes/roster.ts';
import { listFaultKinds } from '../nemesis/kinds.ts';
import { runNemesis } from '../nemesis/nemesis.ts';
import type { Scenario } from '../nemesis/scenario/scenario.ts';
import { type StopSignal, sleepUntil } from '../nemesis/wait.ts';
import { Client, type ClientContext } from './clients/client.ts';
import { doFinalOperations } from './clients/final-operations.ts';
import type { Recorder } from './clients/recorder.ts';
import { Steering } from './clients/steering.ts';
import { watchMachine } from './machine-watch.ts';
import type { RunConfig } from './plan/config.ts';
import { type PhasePlan, planPhases } from './plan/phases.ts';
import type { PhaseName } from './records/results.ts';
import { Stop } from './stop.ts';
import { countMessages } from './verdict/propagation.ts';
import { rolesOf } from './verdict/service.ts';
import { Watch } from './watch.ts';

/** How long it may take to make all nodes members again after the faults. */
const RESTORE_MS = 20_000;

/**
 * Healing may take this share of the time for recovery. If it takes more, the run is made longer.
 */
const HEALING_SHARE = 0.25;
/** The time for recovery is enough for operations that time out within this. */
const USUAL_TIMEOUT_MS = 2000;

/** The current state of a run, for the progress display. */
export interface Progress {
  readonly phase: string;
  readonly elapsedMs: number;
  readonly totalMs: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** Null if no node leads, undefined if the store cannot tell. */
  readonly leader: number | null | undefined;
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  /** The faults in force, each as a phrase. */
  readonly faults: readonly string[];
}

/** Everything that happens on a running cluster: clients, faults, recovery and final reads. */
export class PhaseRunner {
  readonly #config: RunConfig;
  readonly #scenario: Scenario;
  readonly #steering: Steering;
  readonly #cluster: Cluster;
  readonly #recorder: Recorder;
  readonly #startNs: number;
  readonly #plan: PhasePlan;
  readonly #clients: readonly Client[];
  readonly #context: ClientContext;
  readonly #watch: Watch;
  readonly #inForce = new Map<string, string>();
  #phase: PhaseName | null = null;
  #isComplete = false;
  readonly #onProgress: (progress: Progress) => void;

  constructor(
    config: RunConfig,
    scenario: Scenario,
    cluster: Cluster,
    recorder: Recorder,
    startNs: number,
    onProgress: (progress: Progress) => void,
    workload: Workload,
  ) {
    this.#config = config;
    this.#scenario = scenario;
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#startNs = startNs;
    this.#onProgress = onProgress;
    this.#plan = planPhases(config.durationMs);
    const { concurrency, operationTimeoutMs, rate, keys } = config;
    const random = new Random(config.seed).fork('workload');
    const nowNs = getTraits(config).hasVirtualTime ? undefined : () => cluster.clock.nowNs();
    const generator = workload.generator(random.fork('generator'), { keys, rate, nowNs });
    const ordersEndNs = startNs + (this.#plan.warmUpMs + this.#plan.faultsMs) * NS_PER_MS;
    const steering = new Steering({ clock: cluster.clock, concurrency, rate, ordersEndNs });
    this.#steering = steering;
    const shared = {
      cluster,
      workload,
      generator,
      recorder,
      concurrency,
      roles: config.system.roles,
    };
    const hasSessions = isForSingleOperations(config.consistency);
    this.#context = { ...shared, operationTimeoutMs, steering, hasSessions };
    this.#clients = Array.from(
      { length: concurrency },
      (_, i) => new Client(this.#context, i, random.fork(`worker ${i}`)),
    );
    this.#watch = new Watch(cluster, startNs, (seen) => recorder.observe(seen), getTraits(config));
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** Runs all phases. A stop ends them early. */
  async run(stop: StopSignal): Promise<void> {
    const ended = new Stop();
    // The first failure stops everything else, because the cluster may be gone.
    const anyStop = new Stop(stop);
    const failed = (error: unknown) => {
      ended.set();
      anyStop.set();
      throw error;
    };
    let broken: Error | null = null;
    void this.#cluster.failure.then((error) => {
      broken = error;
      anyStop.set();
    });
    const watching = this.#watch.run(ended, () => this.#report()).catch(failed);
    const working = this.#phases(anyStop)
      .catch(failed)
      .finally(() => ended.set());
    const [watched, worked] = await Promise.allSettled([watching, working]);
    if (broken !== null) throw broken;
    for (const part of [worked, watched]) if (part.status === 'rejected') throw part.reason;
  }

  async #phases(stop: Stop): Promise<void> {
    const { warmUpMs, faultsMs, healedMs } = this.#plan;
    const faultsNs = this.#startNs + warmUpMs * NS_PER_MS;
    const healedNs = faultsNs + faultsMs * NS_PER_MS;
    const finalNs = healedNs + healedMs * NS_PER_MS;
    this.#begin('warm-up');
    const working = this.#clients.map((client) => client.work(finalNs, stop));
    let clients = Promise.all(working);
    // Errors of the clients are thrown where `clients` is awaited, so they must end what comes
    // before.
    clients.catch(() => stop.set());
    await sleepUntil(this.#cluster.clock, faultsNs, stop);
    if (!stop.stopped) this.#begin('faults');
    await this.#faults(faultsNs, healedNs, stop);
    await sleepUntil(this.#cluster.clock, healedNs, stop);
    await this.#cluster.heal();
    // The simulator's clock waits for the machine, and a run must be the same whenever it is
    // repeated.
    const lookBack = getTraits(this.#config).usesContainers ? watchMachine() : null;
    if (!stop.stopped) this.#begin('healed');
    // On a busy machine, starting containers again can take all the time in which clients should
    // see the store recover.
    // So can a long timeout of an operation that began during a fault.
    const stuckMs = Math.max(0, this.#config.operationTimeoutMs - USUAL_TIMEOUT_MS);
    const lateNs = this.#cluster.clock.nowNs() - healedNs + stuckMs * NS_PER_MS;
    if (lateNs > HEALING_SHARE * healedMs * NS_PER_MS) {
      const goOn = async (client: Client, i: number) => {
        await working[i];
        await client.work(finalNs + lateNs, stop);
      };
      clients = Promise.all(this.#clients.map(goOn));
    }
    // The final reads and the comparison of the nodes must include all nodes.
    await Promise.all([clients, this.#restore(stop)]);
    if (stop.stopped) return;
    this.#begin('final');
    await this.#finish(stop);
    if (lookBack !== null) this.#recorder.observe({ type: 'machine', ...lookBack() });
  }

  #begin(phase: PhaseName): void {
    this.#recorder.note('phase', phase);
    this.#phase = phase;
  }

  async #restore(stop: StopSignal): Promise<void> {
    if (this.#cluster.waitForRestarts !== undefined) await this.#cluster.waitForRestarts(stop);
    if (!listFaultKinds(this.#scenario).includes('membership')) return;
    await restoreMembers(this.#cluster, RESTORE_MS, stop, this.#config.system);
  }

  #faults(startNs: number, endNs: number, stop: StopSignal): Promise<void> {
    return runNemesis({
      cluster: this.#cluster,
      nodeNames: this.#config.system.nodeNames,
      roles: this.#config.system.roles,
      scenario: this.#scenario,
      startNs,
      endNs,
      electionTimeoutMs: this.#config.electionTimeoutMs,
      runStartNs: this.#startNs,
      stop,
      note: ({ f, value }) => {
        this.#recorder.note(f, value);
        if (value.phase === 'start') this.#inForce.set(value.id, value.what);
        else this.#inForce.delete(value.id);
      },
      record: (fault) => this.#recorder.observe({ type: 'fault', fault }),
      steerClients: (orders) => this.#steering.steer(orders),
      onRound: (round) => this.#recorder.observe({ type: 'round', ...round }),
    });
  }

  async #finish(stop: StopSignal): Promise<void> {
    const convergence = await doFinalOperations({
      ...this.#context,
      system: this.#config.system,
      clients: this.#clients,
      stop,
      onRead: (unreadKeys) => this.#recorder.observe({ type: 'final reads', unreadKeys }),
    });
    this.#recorder.observe({ type: 'convergence', ...convergence });
    this.#recorder.observe({ type: 'roles', roles: rolesOf(await this.#cluster.observe()) });
    await this.#recordMessages(stop);
    const traffic = this.#cluster.measureClients && (await this.#cluster.measureClients());
    if (traffic) this.#recorder.observe({ type: 'client traffic', ...traffic });
    this.#isComplete = !stop.stopped;
  }

  async #recordMessages(stop: StopSignal): Promise<void> {
    if (stop.stopped || this.#context.workload.guarantee?.measureLatenciesMs === undefined) return;
    const count = countMessages(await this.#cluster.observe(true));
    if (count !== null) this.#recorder.observe({ type: 'messages', count });
  }

  #report(): void {
    const { evidence, nodeNames } = this.#config.system;
    this.#onProgress({
      phase: this.#phase ?? '',
      elapsedMs: (this.#cluster.clock.nowNs() - this.#startNs) / NS_PER_MS,
      totalMs: this.#config.durationMs,
      ...this.#recorder.counts,
      leader: evidence.includes('leader') ? (this.#watch.leader?.node ?? null) : undefined,
      ...(nodeNames === undefined ? {} : { nodeNames }),
      faults: [...this.#inForce.values()],
    });
  }
}
