import { isForSingleOperations } from '../../checker/transactions/consistency.ts';
import type { Workload } from '../../workloads/index.ts';
import type { Machine } from '../base/machine.ts';
import { getMachine } from '../base/machine.ts';
import { Random } from '../base/random.ts';
import { listNodesWithClients } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import { beginWait } from '../base/waits.ts';
import { FAST_CLOCK_NOTICE_MS } from '../contract/fast-clock.ts';
import { getTraits } from '../contract/runtime.ts';
import type { Cluster } from '../contract/system.ts';
import { parseUpgrade } from '../contract/upgrade.ts';
import type { ChainRun } from '../nemesis/chains/chain-player.ts';
import { ChainSource } from '../nemesis/chains/chain-source.ts';
import { restoreMembers } from '../nemesis/changes/roster.ts';
import type { ElectionRun } from '../nemesis/election.ts';
import { listFaultKinds } from '../nemesis/kinds.ts';
import { runNemesis } from '../nemesis/nemesis.ts';
import type { ChainPlan, Scenario } from '../nemesis/scenario/scenario.ts';
import { type StopSignal, sleepUntil } from '../nemesis/wait.ts';
import { Client, type ClientContext } from './clients/client.ts';
import { doFinalOperations, findPatienceMs } from './clients/final-operations.ts';
import { makeServiceCheck } from './clients/probe.ts';
import { makeReadBack } from './clients/read-back.ts';
import type { Recorder } from './clients/recorder.ts';
import { Scouts } from './clients/scouts.ts';
import { Steering } from './clients/steering.ts';
import { Watchers } from './clients/watchers.ts';
import { findRecoveryMs } from './findings/failure-sites.ts';
import { watchMachine } from './machine-watch.ts';
import type { RunConfig } from './plan/config.ts';
import { findTrueElectionMs } from './plan/duration.ts';
import {
  DELAY_STEP_MS,
  findWarmUpMs,
  needsReads,
  type PhasePlan,
  phasesOf,
  planPhases,
} from './plan/phases.ts';
import type { PlannedRun } from './plan/plan.ts';
import type { RunObservation } from './records/records.ts';
import type { PhaseName, PhaseRecord } from './records/results.ts';
import { awaitNormalRate, findCure } from './settle-speed.ts';
import { Stop } from './stop.ts';
import { findDamage } from './verdict/damage.ts';
import { countMessages } from './verdict/propagation.ts';
import { endlessOutage, hasStoppedWriting, measureService, rolesOf } from './verdict/service.ts';
import { Watch } from './watch.ts';

/** A phase may wait this long for enough operations, or so many timeouts of an operation. */
const MAX_DELAY_MS = 30_000;
const MAX_DELAY_TIMEOUTS = 15;
/** In the simulator, a healed store that has taken no write for so long is left to the final reads. */
const MAX_WITHOUT_WRITES_MS = 10_000;

/** How long it may take to make all nodes members again after the faults. */
const RESTORE_MS = 20_000;

/**
 * Healing may take this share of the time for recovery. If it takes more, the run is made longer.
 */
const HEALING_SHARE = 0.25;
/** The least time for recovery after a violation. It too goes on until it has enough operations. */
const SHORT_RECOVERY_MS = 2000;
/** The time for recovery is enough for operations that time out within this. */
const USUAL_TIMEOUT_MS = 2000;

/**
 * What a run with `damage` writes first. They are long, so that they can be found in files, and a
 * flipped bit does not turn one into another.
 */
const KEPT_NUMBERS = Array.from({ length: 12 }, (_, i) => 98_765_000 + 10 * i);

/** The current state of a run, for the progress display. @internal */
export interface RunProgress {
  readonly phase: string;
  readonly elapsedMs: number;
  /** The duration of the run, plus the time by which its warm-up is longer than planned. */
  readonly totalMs: number;
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** Null if no node leads, undefined if the store cannot tell. */
  readonly leader: number | null | undefined;
  /** What users call nodes 1, 2, and so on. Default: n1, n2, … */
  readonly nodeNames?: readonly string[];
  /** The faults that are in force or being injected, each as a phrase. */
  readonly faults: readonly string[];
}

/** The part of `RunOrders` that concerns a running cluster. */
interface PhaseOrders extends Pick<PlannedRun, 'system' | 'config' | 'scenario'> {
  readonly onProgress: (progress: RunProgress) => void;
  readonly onScenario?: (scenario: Scenario) => void;
}

/** Everything that happens on a running cluster: clients, faults, recovery and final reads. */
export class PhaseRunner {
  readonly #config: RunConfig;
  readonly #scenario: Scenario;
  readonly #steering: Steering;
  readonly #cluster: Cluster;
  readonly #machine: Machine;
  readonly #recorder: Recorder;
  readonly #plan: PhasePlan;
  readonly #clients: readonly Client[];
  readonly #watchers: Watchers | undefined;
  readonly #context: ClientContext;
  readonly #inForce = new Map<string, string>();
  #startNs = 0;
  /** By how much the warm-up is longer than planned. */
  #delayMs = 0;
  /** By how much bare majorities, a replacement or an upgrade make the faults longer. Infinite until they are over. */
  #overtimeNs = 0;
  /** When the faults were ended early, on the cluster's clock. */
  #woundDownNs: number | null = null;
  #faultsEnd = new Stop();
  #phase: PhaseName | null = null;
  #isComplete = false;
  readonly #orders: PhaseOrders;

  constructor(orders: PhaseOrders, cluster: Cluster, recorder: Recorder, workload: Workload) {
    const { system, config, scenario } = orders;
    this.#orders = orders;
    this.#machine = getMachine(system);
    this.#config = config;
    this.#scenario = scenario;
    this.#cluster = cluster;
    this.#recorder = recorder;
    this.#plan = planPhases(config.durationMs);
    const { concurrency, rate, keys, operationTimeoutMs } = config;
    const { hasVirtualTime } = getTraits(config);
    const random = new Random(config.seed).fork('workload');
    const nowNs = hasVirtualTime ? undefined : () => cluster.clock.nowNs();
    const generator = workload.generator(random.fork('generator'), {
      keys,
      rate,
      nowNs,
      getDeletePercent: () => this.#steering.habits.deletes,
      hasColdKeys: config.system.hasDriver,
    });
    const getOrdersEndNs = () => this.#getEndsNs().faults;
    const steering = new Steering({ clock: cluster.clock, concurrency, rate, getOrdersEndNs });
    this.#steering = steering;
    const shared = {
      cluster,
      workload,
      generator,
      recorder,
      concurrency,
      roles: config.system.roles,
      fastTimeoutMs: config.fastOperationTimeoutMs,
      // In the simulator, that would give stored seeds other runs.
      spreadsClients:
        !hasVirtualTime &&
        concurrency < 2 * listNodesWithClients(config.system, config.nodes).length - 1,
    };
    const hasSessions = isForSingleOperations(config.consistency);
    const sources = { clock: cluster.clock, random: random.fork('read back') };
    const readBack = makeReadBack(config, workload, generator, sources);
    this.#context = { ...shared, operationTimeoutMs, steering, hasSessions, readBack };
    this.#watchers = workload.hasWatches
      ? new Watchers(this.#context, random.fork('watchers'))
      : undefined;
    this.#clients = Array.from(
      { length: concurrency },
      (_, i) => new Client(this.#context, i, random.fork(`worker ${i}`)),
    );
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** Waits until each client has connected, or has failed to. */
  async connect(stop: StopSignal): Promise<void> {
    const connecting = this.#clients.flatMap((client) => client.connect() ?? []);
    if (connecting.length === 0) return;
    const done = new Stop(stop);
    void Promise.allSettled(connecting).then(() => done.set());
    await sleepUntil(this.#cluster.clock, Infinity, done);
  }

  /** Ends the faults now. A short recovery and the final reads follow. */
  windDown(): void {
    if (this.#phase !== 'warm-up' && this.#phase !== 'faults') return;
    this.#woundDownNs ??= this.#cluster.clock.nowNs();
    this.#faultsEnd.set();
  }

  /** Runs all phases. A stop ends them early. */
  async run(startNs: number, stop: StopSignal): Promise<void> {
    this.#startNs = startNs;
    const record = (seen: RunObservation) => this.#recorder.observe(seen);
    const watch = new Watch(this.#cluster, startNs, record, getTraits(this.#config));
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
    const watching = watch
      .run(ended, (seen) => {
        this.#context.readBack?.noteNodes(seen);
        this.#report(watch);
      })
      .catch(failed);
    const working = this.#phases(anyStop)
      .catch(failed)
      .finally(() => ended.set());
    const listening = this.#watchers?.run(ended).catch(failed);
    const parts = await Promise.allSettled([working, watching, listening]);
    if (broken !== null) throw broken;
    for (const part of parts) if (part.status === 'rejected') throw part.reason;
  }

  /** After a run on a fast clock: records whether that clock explains a stall. */
  async settleSpeed(stop: StopSignal): Promise<void> {
    const run = {
      system: this.#config.system,
      isComplete: this.#isComplete,
      hasRecovered: this.#hasRecovered,
    };
    const cure = await findCure(this.#context, run, stop);
    if (cure !== undefined) this.#recorder.observe({ type: 'normal speed', cure });
  }

  get #hasRecovered(): boolean {
    const records = { history: this.#recorder.events, reads: this.#context.workload.reads };
    return this.#readPhases().some(
      (one) => one.name === 'healed' && one.okWrites > 0 && !hasStoppedWriting(records, one),
    );
  }

  #readPhases(): readonly PhaseRecord[] {
    const { reads } = this.#context.workload;
    const nowNs = this.#cluster.clock.nowNs() - this.#startNs;
    return phasesOf(this.#recorder.events, reads, needsReads(reads, this.#config), nowNs);
  }

  async #phases(stop: Stop): Promise<void> {
    this.#faultsEnd = new Stop(stop);
    this.#begin('warm-up');
    const working = this.#clients.map((client) => this.#work(client, stop));
    let clients = Promise.all(working);
    // Errors of the clients are thrown where `clients` is awaited, so they must end what comes
    // before.
    clients.catch(() => stop.set());
    await this.#warmUp(stop);
    if (!stop.stopped) this.#begin('faults');
    this.#watchers?.noteHealthyStore();
    const faultsOver = new Stop(stop);
    const scouts = new Scouts(this.#clients, this.#context).run(faultsOver);
    scouts.catch(() => stop.set());
    await this.#faults(this.#faultsEnd, stop).finally(() => faultsOver.set());
    await sleepUntil(this.#cluster.clock, this.#getEndsNs().faults, this.#faultsEnd);
    await this.#cluster.heal();
    const { faults: healedNs, healed: finalNs } = this.#getEndsNs();
    // The simulator's clock waits for the machine, and a run must be the same whenever it is
    // repeated.
    const lookBack = getTraits(this.#config).usesContainers
      ? watchMachine(this.#machine, this.#cluster)
      : null;
    if (!stop.stopped) this.#begin('healed');
    if (this.#cluster.fastClock && !stop.stopped) await this.#planNormalSpeed(finalNs);
    if (this.#cluster.waitForRestarts !== undefined) await this.#waitForRestarts(stop);
    // On a busy machine, starting containers again can take all the time in which clients should
    // see the store recover.
    // So can a long timeout of an operation that began during a fault.
    const { operationTimeoutMs, fastTimeoutMs = operationTimeoutMs } = this.#context;
    const stuckMs = Math.max(0, fastTimeoutMs - USUAL_TIMEOUT_MS);
    const lateNs = this.#cluster.clock.nowNs() - healedNs + stuckMs * NS_PER_MS;
    if (lateNs > HEALING_SHARE * (finalNs - healedNs)) {
      const goOn = async (client: Client, i: number) => {
        await working[i];
        await client.work(() => finalNs + lateNs, stop);
      };
      clients = Promise.all(this.#clients.map(goOn));
    }
    // The final reads and the comparison of the nodes must include all nodes.
    await Promise.all([clients, scouts, this.#restoreMembers(stop)]);
    await sleepUntil(this.#cluster.clock, finalNs, stop);
    if (this.#needsMore(0, stop)) await this.#workOn(stop);
    // A probe that failed during a fault may have restarted its node only now.
    if (this.#cluster.waitForRestarts !== undefined) await this.#waitForRestarts(stop);
    if (stop.stopped) return;
    this.#begin('final');
    if (this.#cluster.fastClock) await awaitNormalRate(this.#cluster, stop);
    await this.#finish(stop);
    if (lookBack !== null) this.#recorder.observe({ type: 'machine', ...lookBack() });
  }

  /** Whatever the run waits for after its planned end, it waits for at normal speed. */
  async #planNormalSpeed(endNs: number): Promise<void> {
    const { clock, fastClock } = this.#cluster;
    await fastClock?.endIn(Math.max(FAST_CLOCK_NOTICE_MS, (endNs - clock.nowNs()) / NS_PER_MS));
  }

  /** At a low rate, a client's pause may reach past the end before a longer warm-up moves it. */
  async #work(client: Client, stop: StopSignal): Promise<void> {
    const { clock } = this.#cluster;
    const getEndNs = () => this.#getEndsNs().healed;
    if (client === this.#clients[0] && this.#config.faults.includes('damage')) {
      await client.keep(KEPT_NUMBERS, stop);
    }
    for (let endNs = 0; endNs < getEndNs(); ) {
      await client.work(getEndNs, stop);
      endNs = getEndNs();
      while (this.#phase === 'warm-up' && endNs === getEndNs() && !stop.stopped) {
        await sleepUntil(clock, clock.nowNs() + DELAY_STEP_MS * NS_PER_MS, stop);
      }
    }
  }

  /** Waits for the planned time, and then until the verdict has enough operations. */
  async #warmUp(stop: StopSignal): Promise<void> {
    const { warmUpMs } = this.#plan;
    const { clock } = this.#cluster;
    await sleepUntil(clock, this.#getEndsNs().warmUp, stop);
    using _ = beginWait('enough operations to succeed', clock, this.#maxDelayMs);
    while (this.#needsMore(this.#delayMs, stop)) {
      this.#delayMs = findWarmUpMs(this.#plan, warmUpMs + this.#delayMs + 1) - warmUpMs;
      await sleepUntil(clock, this.#getEndsNs().warmUp, stop);
    }
  }

  /** Lets the clients work after the planned end, until the verdict has enough operations. */
  async #workOn(stop: StopSignal): Promise<void> {
    const { clock } = this.#cluster;
    const done = new Stop(stop);
    const working = Promise.all(this.#clients.map((client) => client.work(() => Infinity, done)));
    working.catch(() => done.set());
    using _ = beginWait('the store to recover', clock, this.#maxDelayMs);
    for (let delayMs = 0; this.#needsMore(delayMs, done); delayMs += DELAY_STEP_MS) {
      await sleepUntil(clock, clock.nowNs() + DELAY_STEP_MS * NS_PER_MS, done);
    }
    done.set();
    await working;
  }

  get #maxDelayMs(): number {
    return Math.max(MAX_DELAY_MS, MAX_DELAY_TIMEOUTS * this.#config.operationTimeoutMs);
  }

  /** Whether the current phase should wait for more operations, after it has waited this long. */
  #needsMore(delayMs: number, stop: StopSignal): boolean {
    if (stop.stopped || delayMs >= this.#maxDelayMs) return false;
    const phase = this.#readPhases().at(-1);
    if (phase === undefined) return false;
    // In real time, only a whole wait shows whether a store is slow to take writes again, or never will.
    if (!getTraits(this.#config).hasVirtualTime)
      return phase.enoughNs === undefined || (phase.name === 'healed' && !this.#hasRecovered);
    if (phase.enoughNs !== undefined) return false;
    const isLong = phase.endNs - phase.startNs >= MAX_WITHOUT_WRITES_MS * NS_PER_MS;
    return !(phase.name === 'healed' && phase.okWrites === 0 && isLong);
  }

  /** When the phases end on the cluster's clock, as far as that is known. */
  #getEndsNs(): Readonly<Record<'warmUp' | 'faults' | 'healed', number>> {
    const { warmUpMs, faultsMs, healedMs } = this.#plan;
    const warmUp = this.#startNs + (warmUpMs + this.#delayMs) * NS_PER_MS;
    if (this.#woundDownNs !== null) {
      const faults = Math.max(warmUp, this.#woundDownNs);
      return { warmUp, faults, healed: faults + SHORT_RECOVERY_MS * NS_PER_MS };
    }
    const faults = warmUp + faultsMs * NS_PER_MS + this.#overtimeNs;
    return { warmUp, faults, healed: faults + healedMs * NS_PER_MS };
  }

  #begin(phase: PhaseName): void {
    this.#recorder.note('phase', phase);
    this.#phase = phase;
  }

  async #waitForRestarts(stop: StopSignal): Promise<void> {
    this.#inForce.set('restarts', 'waiting for nodes to start again');
    await this.#cluster.waitForRestarts?.(stop);
    this.#inForce.delete('restarts');
  }

  async #restoreMembers(stop: StopSignal): Promise<void> {
    if (!listFaultKinds(this.#scenario).includes('membership')) return;
    await restoreMembers(this.#cluster, RESTORE_MS, stop, this.#config.system);
  }

  async #faults(stop: StopSignal, abort: StopSignal): Promise<void> {
    const { clock } = this.#cluster;
    const { warmUp: startNs, faults: endNs } = this.#getEndsNs();
    const records = { history: this.#recorder.events, reads: this.#context.workload.reads };
    const { upgrade, faults } = this.#config;
    const mayTakeLonger =
      (this.#scenario.majorities ?? upgrade) !== undefined || faults.includes('replace-node');
    if (mayTakeLonger) this.#overtimeNs = Infinity;
    await runNemesis({
      ...this.#describeForFaults(stop),
      scenario: this.#scenario,
      chains: this.#scenario.chains && this.#describeForChains(this.#scenario.chains),
      startNs,
      endNs,
      seed: this.#config.seed,
      abort,
      releases: upgrade === undefined ? undefined : parseUpgrade(upgrade).releases,
      isServing: upgrade === undefined ? undefined : makeServiceCheck(this.#context, this.#startNs),
      keptValues: KEPT_NUMBERS.map(String),
      steerClients: (orders) => this.#steering.steer(orders),
      onRound: (round) => this.#recorder.observe({ type: 'round', ...round }),
      measureService: (sinceNs) => measureService(records, sinceNs - this.#startNs),
      onMajority: (majority) => this.#recorder.observe({ type: 'majority', ...majority }),
    });
    if (mayTakeLonger) this.#overtimeNs = Math.max(0, clock.nowNs() - endNs);
  }

  #describeForChains(plan: ChainPlan): ChainRun {
    const { system, scenario, onScenario } = this.#orders;
    const { operationTimeoutMs, fastTimeoutMs = operationTimeoutMs, readBack } = this.#context;
    const steps = [...scenario.steps];
    return {
      source: new ChainSource(plan, system),
      patienceMs: Math.max(
        findPatienceMs({ operationTimeoutMs: fastTimeoutMs }),
        findRecoveryMs(plan.electionTimeoutMs),
      ),
      isReadBack: () => readBack?.isDone ?? true,
      onChain: (step) => {
        steps.push(step);
        onScenario?.({ ...scenario, steps });
      },
      onPairs: (pairs) => this.#recorder.observe({ type: 'pairs', pairs }),
      onDeadStore: () => this.windDown(),
    };
  }

  /** What every fault needs to know about the run, and where it is recorded. */
  #describeForFaults(stop: StopSignal): ElectionRun {
    return {
      cluster: this.#cluster,
      nodeNames: this.#config.system.nodeNames,
      roles: this.#config.system.roles,
      hasOnlyDriver: this.#config.system.hasOnlyDriver,
      electionTimeoutMs: findTrueElectionMs(this.#config),
      runStartNs: this.#startNs,
      stop,
      onApply: (id, what) => this.#inForce.set(id, what),
      note: ({ f, value }) => {
        this.#recorder.note(f, value);
        this.#context.readBack?.noteFault(value);
        if (value.phase === 'start') this.#inForce.set(value.id, value.what);
        else this.#inForce.delete(value.id);
      },
      record: (fault) => this.#recorder.observe({ type: 'fault', fault }),
    };
  }

  async #finish(stop: StopSignal): Promise<void> {
    const { observations } = this.#recorder;
    const faults = observations.flatMap((one) => (one.type === 'fault' ? one.fault : []));
    const service = { history: this.#recorder.events, phases: this.#readPhases() };
    const convergence = await doFinalOperations({
      isDead:
        !getTraits(this.#config).hasVirtualTime &&
        endlessOutage(service, this.#config.electionTimeoutMs).length > 0,
      victim: findDamage(faults)?.node,
      onVictim: (victim) => this.#recorder.observe({ type: 'victim', ...victim }),
      election: this.#describeForFaults(stop),
      ...this.#context,
      system: this.#config.system,
      clients: this.#clients,
      stop,
      durationMs: this.#config.durationMs,
      onRead: (counts) => this.#recorder.observe({ type: 'final reads', ...counts }),
    });
    this.#recorder.observe({ type: 'convergence', ...convergence });
    if (this.#watchers && convergence.reached)
      await this.#awaitWatches(findDamage(faults)?.node, stop);
    this.#recorder.observe({ type: 'roles', roles: rolesOf(await this.#cluster.observe()) });
    await this.#recordMessages(stop);
    const traffic = this.#cluster.measureClients && (await this.#cluster.measureClients());
    if (traffic) this.#recorder.observe({ type: 'client traffic', ...traffic });
    this.#isComplete = !stop.stopped;
  }

  async #awaitWatches(victim: number | undefined, stop: StopSignal): Promise<void> {
    const { cluster, generator } = this.#context;
    const clients = this.#clients.filter((client) => !client.isPinned);
    const limits = {
      patienceMs: findPatienceMs(this.#config),
      durationMs: this.#config.durationMs,
      stop,
    };
    const options = { cluster, clients, reads: generator.finalOperations(), ...limits };
    const failed = await this.#watchers?.findRefusal(options, victim);
    if (failed) return this.#recorder.observe({ type: 'failed watch', ...failed });
    const silent = await this.#watchers?.findSilent(options, victim);
    if (silent) this.#recorder.observe({ type: 'silent watch', ...silent });
  }

  async #recordMessages(stop: StopSignal): Promise<void> {
    if (stop.stopped || this.#context.workload.guarantee?.measureLatenciesMs === undefined) return;
    const count = countMessages(await this.#cluster.observe(true));
    if (count !== null) this.#recorder.observe({ type: 'messages', count });
  }

  #report(watch: Watch): void {
    const { evidence, nodeNames } = this.#config.system;
    this.#orders.onProgress({
      phase: this.#phase ?? '',
      elapsedMs: (this.#cluster.clock.nowNs() - this.#startNs) / NS_PER_MS,
      totalMs: this.#config.durationMs + this.#delayMs,
      ...this.#recorder.counts,
      leader: evidence.includes('leader') ? watch.leader : undefined,
      ...(nodeNames === undefined ? {} : { nodeNames }),
      faults: [...this.#inForce.values()],
    });
  }
}
