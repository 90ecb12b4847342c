import type { Json } from '../../../checker/core/history/event.ts';
import { KEY_PREFIX } from '../../../workloads/keyed-generator.ts';
import { createWatch } from '../../../workloads/register/register.ts';
import type { NodeId } from '../../base/network.ts';
import { Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { StopSignal } from '../../nemesis/wait.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import type { FailedWatch } from '../findings/finding.ts';
import { findPatienceMs } from '../plan/whole-wait.ts';
import { Stop } from '../stop.ts';
import type { ClientContext } from './client.ts';
import { probeNode } from './probe.ts';
import type { ReadOptions } from './read-keys.ts';

const RETRY_MS = 500;
/** An attempt that hangs must leave time for further attempts. */
const MIN_TRIES = 3;

/**
 * Tries to open a new watch at any of these nodes, for up to `patienceMs`.
 *
 * @param after the position at which the watch resumes, or null
 * @returns null if a watch became ready, or if the nodes answer no reads either, because some
 *   replicas never serve
 */
export async function openAnyWatch(
  context: ClientContext,
  nodes: readonly NodeId[],
  after: Json,
  { reads: [read], patienceMs, stop }: ReadOptions,
): Promise<FailedWatch | null> {
  const { clock } = context.cluster;
  const startNs = clock.nowNs();
  using wait = beginWait('a watch to open', clock, patienceMs);
  while (!stop.stopped && read !== undefined) {
    const errors = await Promise.all(nodes.map((node) => tryWatch(context, node, after, stop)));
    if (errors.includes(null) || stop.stopped) return null;
    for (const error of errors) if (error !== null) wait.note(error);
    const waitedNs = clock.nowNs() - startNs;
    if (waitedNs >= patienceMs * NS_PER_MS) {
      const answers = await Promise.all(nodes.map((node) => probeNode(context, node, read)));
      const error = errors[answers.indexOf(true)];
      return typeof error === 'string' ? { nodes, error, waitedNs } : null;
    }
    await clock.sleep(RETRY_MS);
  }
  return null;
}

/** Resolves with the error, or with null if the watch became ready and did not fail at once. */
async function tryWatch(
  { cluster, operationTimeoutMs: timeoutMs }: ClientContext,
  node: NodeId,
  after: Json,
  parent: StopSignal,
): Promise<string | null> {
  const { clock } = cluster;
  const store = cluster.session(0, {
    home: node,
    pinnedTo: node,
    timeoutMs,
    random: new Random(1),
  });
  const done = new Stop(parent);
  try {
    const { stream, error = '' } = await store.invoke(createWatch(KEY_PREFIX, after));
    if (stream === undefined) return error;
    const readWithin = (ms: number) =>
      Promise.race([stream.next(), sleepUntil(clock, clock.nowNs() + ms * NS_PER_MS, done)]);
    try {
      const first = await readWithin(findPatienceMs({ operationTimeoutMs: timeoutMs }) / MIN_TRIES);
      const last = first?.type === 'ready' ? await readWithin(RETRY_MS) : first;
      if (last?.type === 'end' && last.error) return last.error;
      return first?.type === 'ready' || first?.type === 'gap'
        ? null
        : 'the watch did not yield ready';
    } finally {
      stream.close();
    }
  } finally {
    done.set();
    store.disconnect?.();
  }
}
