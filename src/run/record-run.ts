import type { Workload } from '../../workloads/index.ts';
import { findWorkload } from '../../workloads/own/own.ts';
import { OWN_WORKLOAD, type OwnOperations } from '../../workloads/own/own-operations.ts';
import { isDisturbed, type NodeFacts } from '../base/diagnosis.ts';
import { messageOf, ProgramError, UsageError } from '../base/errors.ts';
import { ExitError } from '../base/exits/exit-errors.ts';
import { RestartError } from '../base/failed-restart.ts';
import { getMachine } from '../base/machine.ts';
import { NS_PER_MS } from '../base/time.ts';
import { UncaughtError } from '../base/uncaught.ts';
import { requireAbilities } from '../contract/abilities.ts';
import { getTraits } from '../contract/runtime.ts';
import type { Ability, Cluster, ClusterConfig, System } from '../contract/system.ts';
import type { TraceContext } from '../contract/trace-check.ts';
import { parseUpgrade } from '../contract/upgrade.ts';
import { getKind } from '../nemesis/faults/list.ts';
import { listFaultKinds } from '../nemesis/kinds.ts';
import { usesAbility, whyUnsupported, withoutAbilities } from '../nemesis/needs.ts';
import { faultActions, listPlannedFaults, type Scenario } from '../nemesis/scenario/scenario.ts';
import { clockProfiles } from '../nemesis/targets/clock-profiles.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import { Recorder, type RecorderFiles } from './clients/recorder.ts';
import { fitWorkload } from './clients/usage.ts';
import { measureLoad } from './machine-watch.ts';
import { PhaseRunner, type RunProgress } from './phase-runner.ts';
import type { RunConfig } from './plan/config.ts';
import { canFormChains } from './plan/draw-run.ts';
import type { RunObservation, RunRecords } from './records/records.ts';
import { findLast } from './records/records.ts';
import { Stop } from './stop.ts';
import { RuleWatch } from './verdict/rule-watch.ts';
import { StreamCheck } from './verdict/stream-check.ts';
import { TransactionWatch } from './verdict/transaction-watch.ts';

/** A run to record, with its callbacks. */
export interface RunOrders {
  readonly system: System;
  readonly config: RunConfig;
  readonly scenario: Scenario;
  /** Ends the run early. What was recorded is still checked. */
  readonly stop: StopSignal;
  readonly onProgress: (progress: RunProgress) => void;
  /** Whether the first wrong answer ends the faults. The run still recovers and reads back. @internal */
  readonly windsDown?: boolean | undefined;
  /** Called when the scenario has gained a chain, or lost faults that the cluster lacks. @internal */
  readonly onScenario?: (scenario: Scenario) => void;
  /** Called when a violation ends the run early, with the time since its start. */
  readonly onViolation?: (foundNs: number) => void;
}

/** The user's own operations, if they are the workload of this run. */
export function findOwnOperations({
  system,
  config,
}: Pick<RunOrders, 'system' | 'config'>): OwnOperations | undefined {
  return config.workload === OWN_WORKLOAD ? system.ownOperations : undefined;
}

/** What a run recorded. */
export interface Recording extends Pick<Recorder, 'events' | 'observations' | 'watches'> {
  /** Why the system cannot be tested as it is, if that kept it from starting. */
  readonly refusal: UsageError | null;
}

/**
 * What a system needs to know to create the cluster of a run.
 *
 * @throws UsageError if the scenario skews the clock of one node in two ways
 */
export function clusterOptionsOf(
  { seed, nodes, concurrency, workload, settings, latency, speed, drawn, upgrade }: RunConfig,
  scenario: Scenario,
): Omit<ClusterConfig, 'nodesFolder' | 'runId'> {
  const uses = (ability: Ability) =>
    listPlannedFaults(scenario).some(({ fault }) => usesAbility(fault, ability));
  return {
    seed,
    nodes,
    clients: concurrency,
    workload,
    settings,
    latency,
    speed,
    ...(upgrade !== undefined && { upgrade: parseUpgrade(upgrade) }),
    clockProfiles: clockProfiles(scenario, nodes),
    faults: listFaultKinds(scenario),
    powerCuts: uses('power-cut'),
    crashPoints: uses('crash-points'),
    areFaultsDrawn: drawn?.includes('faults') === true,
  };
}

/**
 * Starts a cluster, runs clients and faults on it, and stops it. If something fails, the records
 * say so.
 *
 * @param files null to keep the records only in memory
 */
export async function recordRun(
  orders: RunOrders,
  cluster: Cluster,
  files: RecorderFiles | null,
  checkTraces: RunRecords['checkTraces'],
): Promise<Recording> {
  const { config } = orders;
  const machine = getMachine(orders.system);
  const beganMs = machine.nowMs();
  const stop = new Stop(orders.stop);
  const { ownOperations, hasQueues } = orders.system;
  const workload = findWorkload(config.workload, ownOperations, hasQueues);
  const end = (foundNs: number) => {
    if (!stop.stopped) orders.onViolation?.(foundNs);
    stop.set();
  };
  const streamCheck = streamCheckFor(
    orders,
    workload,
    config.stopOnViolation ? end : () => phases?.windDown(),
  );
  const checkSoFar = (context: TraceContext) => {
    cluster.flushTraces?.();
    return checkTraces(context);
  };
  const watchesRules = config.stopOnViolation === true && cluster.flushTraces !== undefined;
  const rules = watchesRules ? new RuleWatch(config, checkSoFar, end) : null;
  let startNs = 0;
  let phases: PhaseRunner | null = null;
  let failure: string | null = null;
  let mistake: UsageError | null = null;
  const nowNs = () => cluster.clock.nowNs() - startNs;
  const recorder: Recorder = new Recorder(files, nowNs, (event) => {
    streamCheck?.push(event);
    rules?.advance(event.time ?? 0, recorder.observations);
  });
  let mayRecordFinding = true;
  const recorded = new Set<unknown>();
  /**
   * Returns whether the store is to blame for the error. Only the first such error is recorded. On a fast clock,
   * that one may be in doubt, so crashes after it count too.
   */
  const recordFinding = (error: unknown, isCrash = false): boolean => {
    const finding = toFinding(error, nowNs());
    if (finding === null) return false;
    const load = getTraits(config).usesContainers && { loadPerCore: measureLoad(machine, cluster) };
    const isDateWrong = findLast(recorder.observations, 'date set back') !== undefined;
    const isNews = recorded.size === 0 || (isCrash && !recorded.has(error));
    if (mayRecordFinding && isNews && !isDateWrong) recorder.observe({ ...finding, ...load });
    recorded.add(error);
    return true;
  };
  const fail = (error: unknown) => {
    failure ??= messageOf(error);
  };
  try {
    requireAbilities(orders.system, cluster);
    await cluster.start();
    const copies = cluster.listCopies?.() ?? [];
    if (copies.length > 0) recorder.observe({ type: 'copies', copies });
    const fitted = cluster.obstacles?.size ? leaveOut(orders, cluster.obstacles, recorder) : orders;
    const used = await fitWorkload(workload, orders, cluster, recorder);
    phases = new PhaseRunner(fitted, cluster, recorder, used);
    await phases.connect(stop);
    startNs = cluster.clock.nowNs();
    // The times in traces come from the wall clock in containers, and from the virtual clock in the
    // simulator.
    const traceNs = getTraits(config).hasVirtualTime
      ? startNs
      : machine.readDate().getTime() * NS_PER_MS;
    const testsReading = orders.system.isRaftStrict !== true;
    const logs = cluster.restartLogClock?.(startNs) === true && { logNs: 0 };
    recorder.observe({ type: 'start', traceNs, ...logs, ...(testsReading && { testsReading }) });
    cluster.lives?.listen(({ crash, ...event }) => {
      try {
        recorder.observe({ type: 'life', ...event, atNs: event.atNs - startNs });
        if (crash !== undefined && config.speed !== undefined) recordFinding(crash, true);
      } catch (error) {
        fail(error);
      }
    });
    // At once, because the run may be killed before its clients stop. It may also come after them.
    cluster.failure.then(recordFinding).catch(fail);
    await phases.run(startNs, stop);
  } catch (error) {
    if (!recordFinding(error)) {
      failure = messageOf(error);
      if (error instanceof UsageError) mistake = error;
    }
  }
  const atNs = nowNs();
  const requests = cluster
    .listRepeatedRequests?.()
    .map((one) => ({ ...one, atNs: one.atNs - startNs }));
  if (requests?.length) recorder.observe({ type: 'repeated', requests });
  // Also after a violation or a failure has ended the run early, because restarts may be its cause.
  const nodes = phases === null ? [] : await listDisturbed(cluster);
  if (nodes.length > 0) recorder.observe({ type: 'disturbed nodes', nodes });
  await recordFaultFacts(cluster, recorder);
  if (cluster.fastClock !== undefined && failure === null)
    await phases?.settleSpeed(orders.stop).catch(fail);
  const situations = cluster.listSituations?.();
  if (situations) recorder.observe({ type: 'situations', situations });
  try {
    await cluster.stop();
  } catch (error) {
    fail(error);
  }
  const connections = (await cluster.listOutsideConnections?.()) ?? [];
  if (connections.length > 0) recorder.observe({ type: 'outside', connections });
  for (const what of cluster.listRefusals?.() ?? []) recorder.observe({ type: 'refusal', what });
  recorder.observe({
    type: 'end',
    atNs,
    isComplete: phases?.isComplete ?? false,
    failure: failure && (cluster.mask?.(failure) ?? failure),
    ...(mistake !== null && { isMistake: true }),
    stream: streamCheck?.end() ?? null,
    wallDurationMs: Math.round(machine.nowMs() - beganMs),
  });
  mayRecordFinding = false;
  cluster.lives?.listen(() => {});
  recorder.close();
  const { events, observations, watches } = recorder;
  return { events, observations, watches, refusal: phases === null ? mistake : null };
}

/** The run without the faults that need a missing ability. The records say which kinds, and why. */
function leaveOut(
  orders: RunOrders,
  obstacles: ReadonlyMap<Ability, string>,
  recorder: Recorder,
): RunOrders {
  const { system, scenario } = orders;
  const fitted = withoutAbilities(system, obstacles);
  recorder.observe({ type: 'left out', reasons: fitted.obstacles ?? {} });
  const steps = scenario.steps.filter((step) =>
    faultActions({ steps: [step] }).every(({ fault }) => whyUnsupported(fault, fitted) === null),
  );
  const faults =
    scenario.chains?.faults.filter((fault) => whyUnsupported(fault, fitted) === null) ?? [];
  const chains = canFormChains(faults.map(getKind))
    ? scenario.chains && { ...scenario.chains, faults }
    : undefined;
  orders.onScenario?.({ ...scenario, steps });
  return { ...orders, system: fitted, scenario: { ...scenario, steps, chains } };
}

/** Records the crash points that were seen, the client's faults that did not end, and what power cuts missed. */
async function recordFaultFacts(cluster: Cluster, recorder: Recorder): Promise<void> {
  const watched = cluster.nodes.flatMap((node) => cluster.getCrashPoints?.(node) ?? []);
  if (watched.length > 0 && !cluster.obstacles?.has('crash-points')) {
    recorder.observe({ type: 'crash points', calls: watched.flatMap(({ calls }) => [...calls]) });
  }
  const faults = cluster.ownFaults?.listUnfinished() ?? [];
  if (faults.length > 0) recorder.observe({ type: 'unfinished', faults });
  const nodes = (await cluster.listUncutFiles?.()) ?? [];
  if (nodes.length > 0) recorder.observe({ type: 'uncut files', nodes });
}

/** The nodes that something else has restarted, or keeps down. None if nobody can tell any more. */
async function listDisturbed(cluster: Cluster): Promise<readonly NodeFacts[]> {
  try {
    return (await cluster.inspect?.())?.filter(isDisturbed) ?? [];
  } catch {
    return [];
  }
}

const FINDING_TYPES = {
  RestartError: 'failed restart',
  UncaughtError: 'uncaught exception',
  ExitError: 'unexpected exit',
} as const;

/** The record for an error that is the fault of the store; null for any other. */
function toFinding(error: unknown, atNs: number): RunObservation | null {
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

/**
 * The check that calls `end` at the first violation; null if it was not requested, or there is no
 * model.
 */
function streamCheckFor(
  orders: RunOrders,
  { model, guarantee }: Workload,
  end: (foundNs: number) => void,
): StreamCheck | TransactionWatch | null {
  const { config } = orders;
  const { durationMs, consistency } = config;
  if (!(config.stopOnViolation || orders.windsDown) || guarantee !== undefined) return null;
  return consistency === undefined
    ? new StreamCheck({
        model: findOwnOperations(orders)?.model ?? model,
        durationMs,
        onViolation: end,
      })
    : new TransactionWatch(consistency, end);
}
