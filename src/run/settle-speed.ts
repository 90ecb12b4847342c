import type { Invocation } from '../../workloads/workload.ts';
import { listNodesWithClients, listReplicas } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import { beginWait } from '../base/waits.ts';
import { FAST_CLOCK_NOTICE_MS } from '../contract/fast-clock.ts';
import type { StopSignal } from '../nemesis/wait.ts';
import type { ClientContext } from './clients/client.ts';
import { findPatienceMs } from './clients/final-operations.ts';
import { findPlainRead, probeNode } from './clients/probe.ts';
import { FAILED_RESTART, UNEXPECTED_EXIT } from './findings/finding.ts';
import type { SystemRecord } from './plan/config.ts';
import type { Cure } from './records/records.ts';
import { findLast } from './records/records.ts';
import { Stop } from './stop.ts';
import { awaitConvergence } from './verdict/convergence.ts';

/** Finds out whether a fast clock has caused a stall, on the cluster that has stalled. */

const PAUSE_MS = 200;

/** How a run on a fast clock has ended. */
interface EndedRun {
  readonly system: SystemRecord;
  readonly isComplete: boolean;
  /** Whether the store took writes at the end. */
  readonly hasRecovered: boolean;
}

/** Tries again what has failed, for at most this time and at least once. */
type Retry = (limitMs: number) => Promise<boolean | undefined>;

/** What ends the stall of a run, if it has one. Undefined if that is not known. */
export async function findCure(
  context: ClientContext,
  run: EndedRun,
  parent: StopSignal,
): Promise<Cure | undefined> {
  const {
    cluster,
    recorder: { observations },
  } = context;
  const stop = new Stop(parent);
  const exit = findLast(observations, FAILED_RESTART) ?? findLast(observations, UNEXPECTED_EXIT);
  if (exit !== undefined) {
    const hasGivenUp = (exit.end?.harm ?? 'stall') === 'stall';
    return hasGivenUp
      ? await tryNormalClocks(context, async () => cluster.retryStart?.(exit.node, stop), stop)
      : undefined;
  }
  if (!run.isComplete) return undefined;
  const { reached, diverged } = findLast(observations, 'convergence') ?? {};
  const hasAnswered = !findLast(observations, 'final reads')?.unreadKeys && (reached || diverged);
  if (run.hasRecovered && hasAnswered) return 'none';
  void cluster.failure.then(() => stop.set());
  const retry: Retry = async (limitMs) =>
    (await serves(context, limitMs, stop)) && (await converges(context, run, stop));
  // The run has waited at the normal rate already. So if the store works now, its date was not in the way.
  return (await retry(0)) ? 'none' : await tryNormalClocks(context, retry, stop);
}

/**
 * Takes the effects of a fast clock away, one after the other: first its rate, and then its date. A date that
 * goes back can harm a correct store, so this comes after the history, and nothing after it is a finding.
 */
async function tryNormalClocks(
  context: ClientContext,
  retry: Retry,
  stop: StopSignal,
): Promise<Cure | undefined> {
  const { fastClock } = context.cluster;
  if (fastClock === undefined) return undefined;
  await awaitNormalRate(context.cluster, stop);
  if (await retry(0)) return 'rate';
  if (stop.stopped) return undefined;
  context.recorder.observe({ type: 'date set back' });
  await fastClock.setDate(0);
  if (!(await retry(findPatienceMs(context))))
    return stop.stopped || (await fastClock.hasFastTimers()) ? undefined : 'none';
  // It may have recovered by chance, so the future date must make it fail again.
  await fastClock.setDate(fastClock.leadMs);
  return (await retry(0)) || stop.stopped ? undefined : 'date';
}

/** Ends a fast clock, unless its end is planned already, and waits for that end. */
export async function awaitNormalRate(
  { fastClock, clock }: ClientContext['cluster'],
  stop: StopSignal,
): Promise<void> {
  await fastClock?.endIn(FAST_CLOCK_NOTICE_MS);
  while (fastClock?.hasEnded === false && !stop.stopped) await clock.sleep(PAUSE_MS);
}

async function converges(
  context: ClientContext,
  { system }: EndedRun,
  stop: StopSignal,
): Promise<boolean> {
  const { cluster, recorder } = context;
  // A damaged node may stay behind.
  if (!system.evidence.includes('state') || findLast(recorder.observations, 'victim')) return true;
  const untilNs = cluster.clock.nowNs() + findPatienceMs(context) * NS_PER_MS;
  const replicas = listReplicas(system, cluster.nodes);
  return (await awaitConvergence(cluster, untilNs, stop, system.nodeNames, replicas)).reached;
}

/** Whether some node answers a write, and some node a read. Each node is asked at least once. */
async function serves(context: ClientContext, limitMs: number, stop: StopSignal): Promise<boolean> {
  const { cluster, generator } = context;
  const { clock } = cluster;
  const endNs = clock.nowNs() + limitMs * NS_PER_MS;
  const nodes = listNodesWithClients(context, cluster.nodes);
  const isAnswered = async (operation: Invocation) =>
    (await Promise.all(nodes.map((node) => probeNode(context, node, operation)))).includes(true);
  const read = findPlainRead(context);
  using _ = beginWait('the store to serve with the real date', clock, limitMs);
  while (!stop.stopped) {
    const hasWritten = await isAnswered(generator.next(0, 'writes'));
    if (hasWritten && (read === undefined || (await isAnswered(read)))) return true;
    if (clock.nowNs() >= endNs) break;
    await clock.sleep(PAUSE_MS);
  }
  return false;
}
