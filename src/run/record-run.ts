import { workloadByName } from '../../workloads/index.ts';
import { messageOf, UsageError } from '../base/errors.ts';
import { RestartError } from '../base/failed-restart.ts';
import { NS_PER_MS } from '../base/time.ts';
import { getTraits } from '../contract/runtime.ts';
import type { Cluster, ClusterConfig } from '../contract/system.ts';
import { listFaultKinds } from '../nemesis/kinds.ts';
import type { Scenario } from '../nemesis/scenario/scenario.ts';
import { clockProfiles } from '../nemesis/targets/clock-profiles.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import { Recorder, type RecorderFiles } from './clients/recorder.ts';
import { PhaseRunner, type Progress } from './phase-runner.ts';
import type { RunConfig } from './plan/config.ts';
import { Stop } from './stop.ts';
import { StreamCheck } from './verdict/stream-check.ts';
import { TransactionWatch } from './verdict/transaction-watch.ts';

/** A run to record, with its callbacks. */
export interface RunOrders {
  readonly config: RunConfig;
  readonly scenario: Scenario;
  /** Ends the run early. What was recorded is still checked. */
  readonly stop: StopSignal;
  readonly onProgress: (progress: Progress) => void;
  /** Called when a violation ends the run early, with the time since its start. */
  readonly onViolation?: (foundNs: number) => void;
}

/** @throws UsageError if the scenario skews the clock of one node in two ways */
export function clusterOptionsOf(
  { seed, nodes, concurrency, workload, settings }: RunConfig,
  scenario: Scenario,
): Omit<ClusterConfig, 'nodesFolder' | 'runId'> {
  return {
    seed,
    nodes,
    clients: concurrency,
    workload,
    settings,
    clockProfiles: clockProfiles(scenario, nodes),
    powerCuts: listFaultKinds(scenario).includes('power-cut'),
  };
}

/**
 * Starts a cluster, runs clients and faults on it, and stops it. If something fails, the records
 * say so.
 *
 * @param files null to keep the records only in memory
 * @throws UsageError if the system cannot be tested as it is, so that nothing was recorded
 */
export async function recordRun(
  orders: RunOrders,
  cluster: Cluster,
  files: RecorderFiles | null,
): Promise<Recorder> {
  const { config, scenario, onProgress } = orders;
  const beganMs = performance.now();
  const stop = new Stop(orders.stop);
  const streamCheck = streamCheckFor(orders, stop);
  let startNs = 0;
  let phases: PhaseRunner | null = null;
  let failure: string | null = null;
  let refusal: UsageError | null = null;
  const nowNs = () => cluster.clock.nowNs() - startNs;
  const recorder = new Recorder(files, nowNs, (event) => streamCheck?.push(event));
  try {
    await cluster.start();
    startNs = cluster.clock.nowNs();
    // The times in traces come from the wall clock in containers, and from the virtual clock in the
    // simulator.
    const traceNs = getTraits(config).hasVirtualTime ? startNs : Date.now() * NS_PER_MS;
    recorder.observe({ type: 'start', traceNs });
    phases = new PhaseRunner(config, scenario, cluster, recorder, startNs, onProgress);
    await phases.run(stop);
  } catch (error) {
    if (error instanceof RestartError) {
      recorder.observe({ type: 'failed restart', node: error.node, message: error.message });
    } else failure = messageOf(error);
    if (phases === null && error instanceof UsageError) refusal = error;
  }
  const atNs = nowNs();
  try {
    await cluster.stop();
  } catch (error) {
    failure ??= messageOf(error);
  }
  recorder.observe({
    type: 'end',
    atNs,
    isComplete: phases?.isComplete ?? false,
    failure,
    stream: streamCheck?.end() ?? null,
    wallDurationMs: Math.round(performance.now() - beganMs),
  });
  recorder.close();
  if (refusal !== null) throw refusal;
  return recorder;
}

/**
 * The check that sets `stop` at the first violation; null if it was not requested, or there is no
 * model.
 */
function streamCheckFor(
  { config, onViolation }: RunOrders,
  stop: Stop,
): StreamCheck | TransactionWatch | null {
  const { durationMs, workload, consistency } = config;
  const { model, guarantee } = workloadByName(workload);
  if (config.stopOnViolation !== true || guarantee !== undefined) return null;
  const end = (foundNs: number) => {
    stop.set();
    onViolation?.(foundNs);
  };
  return consistency === undefined
    ? new StreamCheck({ model, durationMs, onViolation: end })
    : new TransactionWatch(consistency, end);
}
