import { isDisturbed, type NodeFacts } from '../../base/diagnosis.ts';
import type { Cluster } from '../../contract/system.ts';
import type { RunRecorder } from '../clients/recorder.ts';
import type { RunOrders } from '../orders.ts';
import type { LiveRun } from './live-run.ts';
import type { Logbook, RunRecording } from './logbook.ts';
import { findCure, tryDateAlone } from './settle-speed.ts';

/**
 * Records the facts that need a running cluster, and then removes the cluster. Ends when the
 * records are closed.
 *
 * @param run null if the run did not start
 */
export async function stop(
  orders: RunOrders,
  cluster: Cluster,
  logbook: Logbook,
  run: LiveRun | null,
): Promise<RunRecording> {
  const { recorder, nowNs: atNs } = logbook;
  const fail = (error: unknown) => void logbook.fail(error);
  await recordDisturbances(cluster, recorder, run).catch(fail);
  await recordFaultFacts(cluster, recorder).catch(fail);
  const fastRun = cluster.fastClock && !logbook.hasFailed ? run : null;
  const tried = fastRun && (await findCure(fastRun, orders.stop).catch(fail));
  const situations = cluster.listSituations?.();
  await cluster.stop().catch(fail);
  if (situations) recorder.observe({ type: 'situations', situations });
  const activity = cluster.activity && orders.system.reviseFaults?.(cluster.activity)?.lateActivity;
  if (activity) recorder.observe({ type: 'late activity', activity });
  const connections = (await cluster.listOutsideConnections?.()) ?? [];
  if (connections.length > 0) recorder.observe({ type: 'outside', connections });
  for (const what of cluster.listRefusals?.() ?? []) recorder.observe({ type: 'refusal', what });
  const cure =
    tried === 'unsettled'
      ? fastRun && (await tryDateAlone(fastRun, orders.stop).catch(fail))
      : tried;
  if (cure) recorder.observe({ type: 'normal speed', cure });
  return logbook.close(atNs, run);
}

/** Records the requests that arrived twice, and the nodes that something else has restarted. */
async function recordDisturbances(
  cluster: Cluster,
  recorder: RunRecorder,
  run: LiveRun | null,
): Promise<void> {
  const startNs = run?.schedule.startNs ?? 0;
  const requests = cluster
    .listRepeatedRequests?.()
    .map((request) => ({ ...request, atNs: request.atNs - startNs }));
  if (requests?.length) recorder.observe({ type: 'repeated', requests });
  // Also after a violation or a failure has ended the run early, because restarts may be its cause.
  const nodes = run === null ? [] : await listDisturbed(cluster);
  if (nodes.length > 0) recorder.observe({ type: 'disturbed nodes', nodes });
}

/**
 * Records the crash points that were seen, the client's faults that did not end, and what power
 * cuts missed.
 */
async function recordFaultFacts(cluster: Cluster, recorder: RunRecorder): Promise<void> {
  const watched = cluster.nodes.flatMap((node) => cluster.getCrashPoints?.(node) ?? []);
  if (watched.length > 0 && !cluster.obstacles?.has('crash-points')) {
    recorder.observe({ type: 'crash points', calls: watched.flatMap(({ calls }) => [...calls]) });
  }
  const faults = cluster.ownFaults?.listUnfinished() ?? [];
  if (faults.length > 0) recorder.observe({ type: 'unfinished', faults });
  const nodes = (await cluster.listUncutFiles?.()) ?? [];
  if (nodes.length > 0) recorder.observe({ type: 'uncut files', nodes });
}

/** The nodes that something else has restarted or keeps down. Empty if the inspection fails. */
async function listDisturbed(cluster: Cluster): Promise<readonly NodeFacts[]> {
  try {
    return (await cluster.inspect?.())?.filter(isDisturbed) ?? [];
  } catch {
    return [];
  }
}
