import type { Json } from '../../../checker/core/history/event.ts';
import { sameJson } from '../../../checker/core/history/json.ts';
import { type TransactionStep, TXN } from '../../../checker/core/history/steps.ts';
import { plural } from '../../../checker/plural.ts';
import type { Invocation, Workload } from '../../../workloads/workload.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import type { Convergence, Disagreement } from '../verdict/convergence.ts';
import type { AloneOptions } from './read-alone.ts';
import { type EachNodeOptions, type NodeView, readThroughEachNode } from './read-each-node.ts';
import { countFromMs, stretchMs } from './read-keys.ts';

const FIRST_PAUSE_MS = 250;

/**
 * Reads every key through every node, then keeps rereading the keys on which the nodes differ. One
 * difference proves nothing: a node may be catching up, or a write with an unknown outcome may have
 * taken effect between two reads. The nodes disagree if, for `patienceMs`, no further key settles
 * and no node catches up.
 *
 * @param findWaitedMs how much of that time has already passed. Called only if the nodes differ
 */
export async function compareNodes(
  options: EachNodeOptions & AloneOptions & { readonly workload: Workload },
  findWaitedMs: () => number = () => 0,
): Promise<Convergence> {
  const { cluster, workload, durationMs, stop } = options;
  let { patienceMs } = options;
  const nowMs = () => cluster.clock.nowNs() / NS_PER_MS;
  const { views, ...first } = await readThroughEachNode({ ...options, alone: options });
  let reads = listDisputed(options.reads, views);
  const startMs = nowMs() - (reads.length > 0 ? findWaitedMs() : 0);
  let settledMs = startMs;
  const getLimitMs = () => patienceMs + Math.min(settledMs - startMs, durationMs);
  using wait = beginWait('the nodes to agree', cluster.clock, getLimitMs);
  while (reads.length > 0) {
    wait.note(`their answers differ for ${plural(reads.length, 'key')}`);
    if (stop.stopped || nowMs() > countFromMs(startMs, options) + patienceMs + durationMs) {
      const detail = `time ran out while the nodes caught up on ${plural(reads.length, 'key')}`;
      return { reached: false, diverged: false, detail };
    }
    const pauseMs = Math.max(FIRST_PAUSE_MS, nowMs() - startMs);
    const dueMs = Math.min(nowMs() + pauseMs, settledMs + patienceMs);
    await sleepUntil(cluster.clock, dueMs * NS_PER_MS, stop);
    const { views: later, ...again } = await readThroughEachNode({ ...options, reads });
    // Each answer now comes both before and after the others, so the model can judge them.
    if (workload.mayNodesDiffer) break;
    const left = listDisputed(reads, later);
    if (left.length === 0 && !again.reached) return again;
    settledMs = countFromMs(settledMs, options);
    patienceMs = Math.max(patienceMs, stretchMs(options.patienceMs, options));
    if (left.length < reads.length) settledMs = nowMs();
    else if (dueMs === settledMs + patienceMs && !stop.stopped) {
      const detail = `the nodes disagree about ${left.length} of ${plural(options.reads.length, 'key')}`;
      const disagreement = describeDispute(left, later, dueMs - startMs);
      return { reached: false, diverged: true, detail, disagreement };
    }
    reads = left;
  }
  return first;
}

function listDisputed(reads: readonly Invocation[], views: readonly NodeView[]) {
  return reads.filter((read) => findRivals(read, views).length > 0);
}

/**
 * Returns two views with different answers, or an empty list. The leaders' views come last and are
 * preferred, because a follower may forward another node's answer.
 */
function findRivals(read: Invocation, views: readonly NodeView[]): readonly NodeView[] {
  const answered = views.filter(({ answers }) => answers.has(read));
  const last = answered.at(-1);
  const value = last?.answers.get(read) ?? null;
  const other = answered.findLast(({ answers }) => !sameJson(answers.get(read) ?? null, value));
  return last && other ? [other, last] : [];
}

function describeDispute(
  reads: readonly Invocation[],
  views: readonly NodeView[],
  lastedMs: number,
): Disagreement {
  const read = reads[0] as Invocation;
  const getStep = (steps: Json) => (steps as readonly [TransactionStep])[0];
  const answers = findRivals(read, views).map(({ node, isLeader, answers }) => {
    const value = answers.get(read) ?? null;
    return { node, isLeader, value: read.f === TXN ? getStep(value)[2] : value };
  });
  const key = read.key ?? String(getStep(read.value)[1]);
  return { keys: reads.length, key, answers, lastedMs };
}
