import { findWorkload } from '../../../workloads/own/own.ts';
import type { Workload } from '../../../workloads/workload.ts';
import { messageOf, ProgramError, ShortageError, UsageError } from '../../base/errors.ts';
import { ExitError } from '../../base/exits/exit-errors.ts';
import { RestartError } from '../../base/failed-restart.ts';
import { getMachine, type Machine } from '../../base/machine.ts';
import { maskKnownSecrets, rememberSecrets } from '../../base/secrets/known-secrets.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { UncaughtError } from '../../base/uncaught.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { Cluster } from '../../contract/system.ts';
import type { TraceContext } from '../../contract/trace-check.ts';
import { type RecorderFiles, RunRecorder } from '../clients/recorder.ts';
import type { DeadNode } from '../findings/finding.ts';
import { isSameSymptom } from '../findings/symptom.ts';
import { MachineWatch } from '../machine-watch.ts';
import { findOwnOperations, type RunOrders } from '../orders.ts';
import { type EndRecord, findLast, type RunRecords } from '../records/records.ts';
import { Stop } from '../stop.ts';
import { RuleWatch } from '../verdict/rule-watch.ts';
import { StreamCheck } from '../verdict/stream-check.ts';
import { nameCrash } from '../verdict/symptom/crash-symptom.ts';
import { TransactionWatch } from '../verdict/transaction-watch.ts';

/** What a run recorded. */
export interface RunRecording extends Pick<RunRecorder, 'events' | 'observations' | 'watches'> {
  /** Why the system cannot be tested as it is, if that kept it from starting. */
  readonly refusal: UsageError | null;
}

/** Where a run keeps its records, and how it reads its nodes' traces. */
export interface RecordKeeping extends Pick<RunRecords, 'checkTraces'> {
  /** Null to keep the records only in memory. */
  readonly files: RecorderFiles | null;
}

/**
 * Records a run from before its cluster starts until after it has stopped, and sorts its errors by
 * who is to blame.
 */
export class Logbook {
  readonly recorder: RunRecorder;
  readonly workload: Workload;
  /** Set by the run's caller, or at a violation if the run stops there. */
  readonly stop: Stop;
  /** Called at the first wrong answer, if that ends only the faults. */
  onWrongAnswer: () => void = () => {};
  /**
   * Set by `open`, except in the simulator, whose virtual clock does not depend on machine load.
   */
  machineWatch: MachineWatch | undefined;
  readonly #orders: RunOrders;
  readonly #cluster: Cluster;
  readonly #machine: Machine;
  readonly #beganMs: number;
  readonly #streamCheck: StreamCheck | TransactionWatch | null;
  readonly #findings = new Set<unknown>();
  #startNs = 0;
  #failure: string | null = null;
  #mistake: UsageError | null = null;
  #shortage: ShortageError | null = null;
  #isClosed = false;
  #hasWrongAnswer = false;

  constructor(orders: RunOrders, cluster: Cluster, { files, checkTraces }: RecordKeeping) {
    const { config, system } = orders;
    // A program may have changed its environment since the last run.
    rememberSecrets();
    this.#orders = orders;
    this.#cluster = cluster;
    this.#machine = getMachine(system);
    this.#beganMs = this.#machine.nowMs();
    this.stop = new Stop(orders.stop);
    void cluster.failure.then((error) => {
      if (error instanceof ShortageError) this.#shortage = error;
    });
    this.workload = findWorkload(config.workload, system.ownOperations, system.hasQueues);
    const end = (foundNs: number) => {
      if (!this.stop.stopped) orders.onViolation?.(foundNs);
      this.stop.set();
    };
    const onViolation = (foundNs: number) => {
      this.#hasWrongAnswer = true;
      if (config.stopOnViolation) end(foundNs);
      else this.onWrongAnswer();
    };
    const isChecked = config.stopOnViolation || orders.windsDown;
    this.#streamCheck = isChecked ? streamCheckFor(orders, this.workload, onViolation) : null;
    const checkSoFar = (context: TraceContext) => {
      cluster.flushTraces?.();
      return checkTraces(context);
    };
    const watchesRules = config.stopOnViolation === true && cluster.flushTraces !== undefined;
    const rules = watchesRules ? new RuleWatch(config, checkSoFar, end) : null;
    this.recorder = new RunRecorder(
      files,
      () => this.nowNs,
      (event) => {
        this.#streamCheck?.push(event);
        rules?.advance(event.time ?? 0, this.recorder.observations);
      },
    );
  }

  /** On the run's clock. */
  get nowNs(): number {
    return this.#cluster.clock.nowNs() - this.#startNs;
  }

  /** Whether the harness or the machine has failed. */
  get hasFailed(): boolean {
    return this.#failure !== null;
  }

  /**
   * Whether the history so far has a wrong answer. If the run has no streaming check, each call
   * checks the whole history.
   */
  hasWrongAnswer(): boolean {
    if (this.#streamCheck !== null) return this.#hasWrongAnswer;
    let isFound = false;
    const check = streamCheckFor(this.#orders, this.workload, () => {
      isFound = true;
    });
    for (const event of this.recorder.events) check?.push(event);
    return isFound;
  }

  /**
   * Starts the run's clock, and records the starts and exits of nodes from now on.
   *
   * @returns this moment on the cluster's clock
   */
  open(): number {
    const { recorder } = this;
    const { config, system } = this.#orders;
    const cluster = this.#cluster;
    const startNs = cluster.clock.nowNs();
    this.#startNs = startNs;
    if (!getTraits(config).hasVirtualTime)
      this.machineWatch = new MachineWatch(this.#machine, cluster);
    // The times in traces come from the wall clock in containers, and from the virtual clock in the
    // simulator.
    const traceNs = getTraits(config).hasVirtualTime
      ? startNs
      : this.#machine.readDate().getTime() * NS_PER_MS;
    const testsReading = system.isRaftStrict !== true;
    const logs = cluster.restartLogClock?.(startNs) === true && { logNs: 0 };
    const { kernel } = cluster;
    recorder.observe({
      type: 'start',
      traceNs,
      ...logs,
      ...(testsReading && { testsReading }),
      ...(kernel && { kernel }),
    });
    cluster.lives?.listen(({ crash, allowed, ...event }) => {
      try {
        recorder.observe({ type: 'life', ...event, atNs: event.atNs - startNs });
        const spared = toFinding(allowed, event.atNs - startNs);
        const { judgement } = event;
        const known = judgement?.kind === 'excused' &&
          judgement.isKnown && { isKnown: judgement.isKnown };
        const doubt = judgement?.kind === 'excused' && judgement.doubt;
        const how = doubt
          ? ({ type: 'doubted exit', doubt } as const)
          : ({ type: 'allowed exit', ...known } as const);
        if (spared !== null) recorder.observe({ ...spared, ...how, kind: spared.type });
        if (crash !== undefined && config.speed !== undefined) this.#recordFinding(crash, true);
      } catch (error) {
        this.fail(error);
      }
    });
    // Record the failure at once, because the run may be killed before its clients stop. The
    // failure may also come after they have stopped.
    cluster.failure.then((error) => this.#recordFinding(error)).catch((error) => this.fail(error));
    return startNs;
  }

  /**
   * Records the error that ended the run: a finding about the store, a mistake by the user, or a
   * failure of the harness.
   */
  noteError(thrown: unknown): void {
    // A shortage kills the nodes, so any later error is only its effect.
    const error = this.#shortage ?? thrown;
    if (this.#recordFinding(error)) return;
    this.#failure = messageOf(error);
    if (error instanceof UsageError) this.#mistake = error;
  }

  /** Records a failure of the harness or the machine, unless there was an earlier one. */
  fail(error: unknown): void {
    this.#failure ??= messageOf(error);
  }

  /** @param run null if the run did not start */
  close(atNs: number, run: { readonly isComplete: boolean } | null): RunRecording {
    this.recorder.observe({
      type: 'end',
      atNs,
      isComplete: run?.isComplete ?? false,
      failure:
        this.#failure && maskKnownSecrets(this.#cluster.mask?.(this.#failure) ?? this.#failure),
      ...(this.#mistake !== null && { isMistake: true }),
      ...(this.#failure === this.#shortage?.message && { isShortage: true }),
      stream: this.#streamCheck?.end() ?? null,
      wallDurationMs: Math.round(this.#machine.nowMs() - this.#beganMs),
    });
    this.#isClosed = true;
    this.machineWatch?.end();
    this.#cluster.lives?.listen(() => {});
    this.recorder.close();
    const { events, observations, watches } = this.recorder;
    return { events, observations, watches, refusal: run === null ? this.#mistake : null };
  }

  /**
   * Returns whether the store is to blame for the error. Only the first such error is recorded. On
   * a fast clock, the first error may be in doubt, so later crashes are recorded too.
   */
  #recordFinding(error: unknown, isCrash = false): boolean {
    const finding = toFinding(error, this.nowNs);
    if (finding === null) return false;
    const isDateWrong = findLast(this.recorder.observations, 'date set back') !== undefined;
    const isNews = this.#findings.size === 0 || (isCrash && !this.#findings.has(error));
    if (!this.#isClosed && isNews && !isDateWrong) {
      if (this.machineWatch)
        this.recorder.observe({ type: 'machine', ...this.machineWatch.read() });
      this.recorder.observe(finding);
    }
    this.#findings.add(error);
    return true;
  }
}

/** Whether an error is a node exit with one of the symptoms that the run must tolerate. */
export function isKnownExit(error: unknown, { knownExits = [], config }: RunOrders): boolean {
  const finding = toFinding(error, 0);
  if (finding?.end === undefined) return false;
  const symptom = nameCrash(finding.type, finding.end, config.system.nodeNames, true);
  return knownExits.some((exit) => isSameSymptom(exit, symptom));
}

const FINDING_TYPES = {
  RestartError: 'failed restart',
  UncaughtError: 'uncaught exception',
  ExitError: 'unexpected exit',
} as const;

/** The record for an error that is the fault of the store; null for any other. */
function toFinding(
  error: unknown,
  atNs: number,
): (EndRecord & { readonly type: DeadNode['kind'] }) | null {
  if (
    error instanceof RestartError ||
    error instanceof UncaughtError ||
    error instanceof ExitError
  ) {
    const type = FINDING_TYPES[error.name];
    return { type, node: error.node, message: error.message, end: error.end, atNs };
  }
  // A node may also throw while its cluster starts.
  return error instanceof ProgramError ? toFinding(error.cause, atNs) : null;
}

/** The check that calls `end` at the first violation; null if there is no model. */
function streamCheckFor(
  orders: RunOrders,
  { model, guarantee }: Workload,
  end: (foundNs: number) => void,
): StreamCheck | TransactionWatch | null {
  const { config } = orders;
  const { durationMs, consistency } = config;
  if (guarantee !== undefined) return null;
  return consistency === undefined
    ? new StreamCheck({
        model: findOwnOperations(orders)?.model ?? model,
        durationMs,
        onViolation: end,
      })
    : new TransactionWatch(consistency, end);
}
