import type { Invocation } from '../../../workloads/workload.ts';
import { ShortageError } from '../../base/errors.ts';
import { listNodesWithClients, listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import { FAST_CLOCK_NOTICE_MS } from '../../contract/fast-clock.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import type { ClientContext } from '../clients/client.ts';
import { findPlainRead, probeNode } from '../clients/probe.ts';
import { findRecoveryMs } from '../findings/failure-sites.ts';
import { FAILED_RESTART, UNEXPECTED_EXIT } from '../findings/finding.ts';
import type { SystemRecord } from '../plan/config.ts';
import { findPatienceMs } from '../plan/whole-wait.ts';
import type { Cure } from '../records/records.ts';
import { findLast } from '../records/records.ts';
import { Stop } from '../stop.ts';
import { awaitConvergence } from '../verdict/convergence.ts';
import type { LiveRun } from './live-run.ts';

/**
 * Finds out whether a fast clock has caused a stall: on the cluster that has stalled, and then on a
 * fresh one.
 */

const PAUSE_MS = 200;

/** Retries what has failed, at least once and for at most `limitMs`. */
type Retry = (limitMs: number) => Promise<boolean | undefined>;

/**
 * `unsettled`: the stall persists with the real date, but setting the date back may have caused
 * that. See `tryDateAlone`.
 */
type TriedCure = Cure | 'unsettled' | undefined;

/** Finds out what ends the run's stall, if there is one. Undefined if that is not known. */
export async function findCure(run: LiveRun, parent: StopSignal): Promise<TriedCure> {
  const {
    cluster,
    recorder: { observations },
    clientPool: { context },
  } = run;
  const stop = new Stop(parent);
  const exit = findExit(run);
  if (exit !== undefined) {
    const hasGivenUp = (exit.end?.harm ?? 'stall') === 'stall';
    return hasGivenUp
      ? await tryNormalClocks(context, async () => cluster.retryStart?.(exit.node, stop), stop)
      : undefined;
  }
  if (!run.isComplete) return undefined;
  const { reached, diverged } = findLast(observations, 'convergence') ?? {};
  const hasAnswered = !findLast(observations, 'final reads')?.unreadKeys && (reached || diverged);
  if (run.recovery.isOver && hasAnswered) return 'none';
  void cluster.failure.then(() => stop.set());
  const retry: Retry = async (limitMs) =>
    (await serves(context, limitMs, stop)) && (await converges(context, run.config.system, stop));
  // The run has already waited at the normal clock rate. So if the store works now, the future date
  // was not the cause.
  return (await retry(0)) ? 'none' : await tryNormalClocks(context, retry, stop);
}

function findExit({ recorder: { observations } }: LiveRun) {
  return findLast(observations, FAILED_RESTART) ?? findLast(observations, UNEXPECTED_EXIT);
}

/**
 * Undoes the effects of a fast clock one at a time: first its rate, then its date. Setting the date
 * back can harm a correct store, so this happens after the history has ended, and nothing after it
 * counts as a finding.
 */
async function tryNormalClocks(
  context: ClientContext,
  retry: Retry,
  stop: StopSignal,
): Promise<TriedCure> {
  const { fastClock } = context.cluster;
  if (fastClock === undefined) return undefined;
  await awaitNormalRate(context.cluster, stop);
  if (await retry(0)) return 'rate';
  if (stop.stopped) return undefined;
  context.recorder.observe({ type: 'date set back' });
  await fastClock.setDate(0);
  if (!(await retry(findPatienceMs(context))))
    return stop.stopped || (await fastClock.hasFastTimers()) ? undefined : 'unsettled';
  // The store may have recovered by chance, so the future date must make it fail again.
  await fastClock.setDate(fastClock.leadMs);
  return (await retry(0)) || stop.stopped ? undefined : 'date';
}

/**
 * Gives a fresh cluster the date that the run had reached, without any fault. If a node failed to
 * restart in the run, that node is restarted before and after the date change. Call this after the
 * run's own cluster has stopped.
 *
 * @returns `date` if the date alone stalls the store, `none` if it does not, and undefined if the
 *   test could not be done
 */
export async function tryDateAlone(run: LiveRun, parent: StopSignal): Promise<Cure | undefined> {
  const stop = new Stop(parent);
  const cluster = stop.stopped ? undefined : run.orders.makeSpareCluster?.();
  if (cluster === undefined) return undefined;
  const context = { ...run.clientPool.context, cluster };
  const broken = new Stop(stop);
  void cluster.failure.then((error) => (error instanceof ShortageError ? stop : broken).set());
  const works = async () =>
    (await serves(context, findPatienceMs(context), broken)) && !broken.stopped;
  const { node } = findLast(run.recorder.observations, FAILED_RESTART) ?? {};
  const restarts = async () => {
    if (node === undefined) return true;
    await cluster.crash(node);
    await cluster.heal();
    await cluster.waitForRestarts?.(broken);
    return await works();
  };
  try {
    await cluster.start();
    await awaitNormalRate(cluster, broken);
    if (!(await works())) return undefined;
    if (!(await restarts())) return stop.stopped ? undefined : 'none';
    await cluster.fastClock?.setDate(run.cluster.fastClock?.leadMs ?? 0);
    // A store may compare its date with others only now and then.
    await sleepUntil(
      cluster.clock,
      cluster.clock.nowNs() + findRecoveryMs(run.config.electionTimeoutMs) * NS_PER_MS,
      broken,
    );
    if ((await works()) && (await restarts())) return 'none';
    return stop.stopped ? undefined : 'date';
  } catch {
    // The stall stays in doubt.
    return undefined;
  } finally {
    await cluster.stop();
  }
}

/** Returns a fast clock to the normal rate, unless that is already scheduled, and waits for it. */
export async function awaitNormalRate(
  { fastClock, clock }: ClientContext['cluster'],
  stop: StopSignal,
): Promise<void> {
  await fastClock?.endIn(FAST_CLOCK_NOTICE_MS);
  await poll(() => fastClock?.hasEnded !== false || stop.stopped, {
    time: clock,
    pauseMs: PAUSE_MS,
  });
}

async function converges(
  context: ClientContext,
  system: SystemRecord,
  stop: StopSignal,
): Promise<boolean> {
  const { cluster, recorder } = context;
  // A damaged node may stay behind.
  if (!system.evidence.includes('state') || findLast(recorder.observations, 'victim')) return true;
  const patienceMs = findPatienceMs(context);
  const replicas = listReplicas(system, cluster.nodes);
  return (await awaitConvergence({ cluster, patienceMs, stop, replicas })).reached;
}

/** Whether some node answers a write, and some node a read. Each node is asked at least once. */
async function serves(context: ClientContext, limitMs: number, stop: StopSignal): Promise<boolean> {
  const { cluster, generator } = context;
  const nodes = listNodesWithClients(context, cluster.nodes);
  const isAnswered = async (operation: Invocation) =>
    (await Promise.all(nodes.map((node) => probeNode(context, node, operation)))).includes(true);
  const read = findPlainRead(context);
  const isServing = async () =>
    !stop.stopped &&
    (await isAnswered(generator.next(0, 'writes'))) &&
    (read === undefined || (await isAnswered(read)));
  const polling = { time: cluster.clock, limitMs, pauseMs: PAUSE_MS, isOver: () => stop.stopped };
  return await poll(isServing, { ...polling, goal: 'the store to serve with another date' });
}
