import { listNodesWithClients } from '../../base/roles.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { CatchUps } from '../../nemesis/catch-ups.ts';
import { Recovery } from '../../nemesis/recovery.ts';
import type { WriteService } from '../../nemesis/scenario/clients.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import type { Client, ClientContext } from '../clients/client.ts';
import { wasServedInRoleOf } from '../clients/former-service.ts';
import type { RunRecorder } from '../clients/recorder.ts';
import type { Watchers } from '../clients/watchers.ts';
import { findRecoveryMs } from '../findings/failure-sites.ts';
import { type MachineWatch, wasBusy } from '../machine-watch.ts';
import type { RunOrders } from '../orders.ts';
import type { RunConfig } from '../plan/config.ts';
import { findTrueElectionMs } from '../plan/duration.ts';
import { needsReads, phasesOf } from '../plan/phases.ts';
import { findWholeWaitMs } from '../plan/whole-wait.ts';
import type { RunObservation } from '../records/records.ts';
import type { PhaseName, PhaseRecord } from '../records/results.ts';
import { Stop } from '../stop.ts';
import { measureService } from '../verdict/service/service.ts';
import type { PhaseSchedule } from './phase-schedule.ts';

/** All clients that talk to the store during a run. */
export interface ClientPool {
  readonly context: ClientContext;
  readonly clients: readonly Client[];
  readonly watchers: Watchers | undefined;
}

const DISTURBANCES: readonly RunObservation['type'][] = ['fault', 'majority', 'life', 'restart'];

/**
 * A node that lags for this share of the recovery time counts as catching up. The rest of that time
 * is for an election.
 */
const LAG_SHARE = 0.4;

/** What the phases of a run share, from the start of its clock to its final reads. */
export class LiveRun {
  readonly orders: RunOrders;
  readonly config: RunConfig;
  readonly cluster: Cluster;
  readonly recorder: RunRecorder;
  readonly clientPool: ClientPool;
  readonly schedule: PhaseSchedule;
  readonly recovery: Recovery;
  readonly catchUps: CatchUps;
  /** Ends all phases. The first failure sets it, because the cluster may be gone. */
  readonly stop: Stop;
  /** Ends only the faults. */
  readonly faultsStop: Stop;
  /** For the progress display, by their ids. */
  readonly faultsInForce: Map<string, string> = new Map();
  /**
   * The work of each client and of the scouts. The work outlasts the phase that starts it, and
   * `recover` waits for it.
   */
  readonly work: Map<Client | 'scouts', Promise<void>> = new Map();
  /** Missing in the simulator. */
  machineWatch: MachineWatch | undefined;
  isComplete = false;
  #phase: PhaseName | null = null;
  #isHurried = false;
  #reachesAll = false;

  constructor(
    orders: RunOrders,
    clientPool: ClientPool,
    schedule: PhaseSchedule,
    stop: StopSignal,
  ) {
    const { cluster, recorder } = clientPool.context;
    this.orders = orders;
    this.config = orders.config;
    this.cluster = cluster;
    this.recorder = recorder;
    this.clientPool = clientPool;
    this.schedule = schedule;
    this.stop = new Stop(stop);
    this.faultsStop = new Stop(this.stop);
    const recoveryMs = findRecoveryMs(findTrueElectionMs(orders.config));
    const times = {
      clock: cluster.clock,
      runStartNs: schedule.startNs,
      patienceMs: findWholeWaitMs(orders.config),
    };
    this.catchUps = new CatchUps({
      ...times,
      lagMs: LAG_SHARE * recoveryMs,
      record: (catchUp) => recorder.observe({ type: 'catch-up', ...catchUp }),
    });
    this.recovery = new Recovery({
      ...times,
      catchUps: this.catchUps,
      measureService: (sinceNs) => this.measureService(sinceNs),
      countDisturbances: () =>
        recorder.observations.filter(({ type }) => DISTURBANCES.includes(type)).length,
      record: (recovery) => recorder.observe({ type: 'recovery', ...recovery }),
    });
  }

  get phase(): PhaseName | null {
    return this.#phase;
  }

  /** On the run's clock. */
  get nowNs(): number {
    return this.cluster.clock.nowNs() - this.schedule.startNs;
  }

  /** Whether the run has certainly failed, so that it no longer waits long for its store. */
  get isHurried(): boolean {
    return this.#isHurried;
  }

  get isBusy(): boolean {
    return wasBusy(this.machineWatch?.read());
  }

  /**
   * Whether a node that answers no read counts as unrecovered. A refusal counts only if the node
   * itself has served in its current role, because it may refuse on purpose. Silence counts if any
   * node has served in that role.
   */
  owesService(node: NodeId, how: 'refuses' | 'is silent'): boolean {
    const { reads } = this.clientPool.context.workload;
    const nodes = listNodesWithClients(this.config.system, this.config.nodes);
    const servers = how === 'refuses' ? [node] : nodes;
    return wasServedInRoleOf(node, servers, this.recorder, { reads, nodes });
  }

  /** Notes in the history that a phase begins, which also ends the previous phase. */
  begin(phase: PhaseName): void {
    this.recorder.note('phase', phase);
    this.#phase = phase;
    this.noteSteering(phase !== 'final');
  }

  /** Records whether clients may use all nodes from now on. */
  noteSteering(reachesAll: boolean): void {
    if (reachesAll === this.#reachesAll) return;
    this.#reachesAll = reachesAll;
    this.recorder.observe({ type: 'steering', atNs: this.nowNs, reachesAll });
  }

  /**
   * Ends the faults, and shortens the remaining waits. The verdict ignores anything that did not
   * happen within a shortened wait.
   */
  hurry(reason: { readonly isForKnownOutage?: true } = {}): void {
    if (!this.#isHurried)
      this.recorder.observe({ type: 'short waits', atNs: this.nowNs, ...reason });
    this.#isHurried = true;
    this.windDown();
  }

  /** Ends the faults now. A short recovery and the final reads follow. */
  windDown(): void {
    if (this.#phase !== 'warm-up' && this.#phase !== 'faults') return;
    this.schedule.windDown();
    this.faultsStop.set();
  }

  /** Adds to `work`. An error ends the phases at once, and `recover` throws it. */
  employ(worker: Client | 'scouts', work: Promise<void>): void {
    this.work.set(worker, work);
    work.catch(() => this.stop.set());
  }

  /** The phases so far, with what clients have achieved in each. */
  readPhases(): readonly PhaseRecord[] {
    const { reads } = this.clientPool.context.workload;
    return phasesOf(this.recorder.events, reads, needsReads(reads, this.config), this.nowNs);
  }

  /** @param sinceNs on the cluster's clock */
  measureService(sinceNs: number): WriteService {
    const records = {
      history: this.recorder.events,
      reads: this.clientPool.context.workload.reads,
    };
    return measureService(records, sinceNs - this.schedule.startNs);
  }
}
