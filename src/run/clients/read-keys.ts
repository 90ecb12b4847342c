import type { Json } from '../../../checker/core/history/event.ts';
import type { Invocation } from '../../../workloads/workload.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait, type Progress } from '../../base/waits.ts';
import type { Cluster, NodeId } from '../../contract/system.ts';
import { type StopSignal, sleepUntil } from '../../nemesis/wait.ts';
import { BUSY_WAITS } from '../machine-watch.ts';
import { TIMEOUTS_PER_WAIT } from '../plan/whole-wait.ts';
import type { Client } from './client.ts';

/** What is needed to read many keys, once all faults have healed. */
export interface ReadOptions {
  readonly cluster: Cluster;
  /** At least one. They must be idle. */
  readonly clients: readonly Client[];
  /** One for each key. */
  readonly reads: readonly Invocation[];
  /** How long clients keep trying without any answer. */
  readonly patienceMs: number;
  /**
   * The run's duration. While answers arrive, reading may take this much longer, because writing
   * the keys took that long.
   */
  readonly durationMs: number;
  /** `patienceMs` and `durationMs` count from the last progress of a node that is catching up. */
  readonly progress?: Progress | undefined;
  /**
   * Whether the run has certainly failed. If so, clients give up after about one timeout without an
   * answer. Default: never
   */
  readonly isHurried?: (() => boolean) | undefined;
  /** Whether the machine is busy, so that a store needs longer. Default: never */
  readonly isBusy?: (() => boolean) | undefined;
  readonly stop: StopSignal;
}

/** The result of reading many keys. */
export interface KeyReads {
  readonly answers: ReadonlyMap<Invocation, Json>;
  /** Whether time ran out while answers were still arriving, which is no failure of the store. */
  readonly isLate: boolean;
  /** The last error. */
  readonly error: string | undefined;
}

/**
 * Reads each key until the read succeeds, with all clients at once. A key whose read fails goes to
 * the back of the queue, so that it does not use up the time of the other keys.
 *
 * @param node null: whichever node each client chooses
 */
export async function readKeys(node: NodeId | null, options: ReadOptions): Promise<KeyReads> {
  const { cluster, clients, reads, patienceMs, durationMs, stop } = options;
  const nowMs = () => cluster.clock.nowNs() / NS_PER_MS;
  const startMs = nowMs();
  const findEndMs = () => countFromMs(startMs, options) + patienceMs + durationMs;
  const answers = new Map<Invocation, Json>();
  const queue = [...reads];
  let taken = 0;
  let answeredMs = nowMs();
  let error: string | undefined;
  let hasGivenUp = false;
  const findSilentMs = () =>
    options.isHurried?.()
      ? answeredMs + patienceMs / TIMEOUTS_PER_WAIT
      : countFromMs(answeredMs, options) + patienceMs;
  const isAnswering = () => nowMs() < findSilentMs();
  const getLimitMs = () => Math.min(findSilentMs(), findEndMs()) - startMs;
  const goal = node === null ? 'the final reads' : 'the final reads through one node';
  using _ = beginWait(goal, cluster.clock, getLimitMs);
  const work = async (client: Client) => {
    while (taken < queue.length && !stop.stopped && !hasGivenUp && nowMs() < findEndMs()) {
      const read = queue[taken++] as Invocation;
      const outcome = await client.doOnce(read);
      if (outcome.type === 'ok') {
        answers.set(read, outcome.value);
        answeredMs = nowMs();
        continue;
      }
      error = outcome.error;
      // Give up only after a failed read, so that the history covers the whole wait.
      hasGivenUp ||= !isAnswering();
      if (hasGivenUp) return;
      await client.pause(stop);
      queue.push(read);
      // Rereading an answered key shows whether the whole store has stopped, or only some keys.
      const [known] = nowMs() - answeredMs > patienceMs / TIMEOUTS_PER_WAIT ? answers.keys() : [];
      const again = known && (await client.doOnce(known));
      if (known && again?.type === 'ok') answers.set(known, again.value);
    }
  };
  await Promise.all(clients.map((client) => client.lendTo(node, () => work(client))));
  return { answers, isLate: answers.size < reads.length && !hasGivenUp && isAnswering(), error };
}

/** As `Progress.countFrom`, in ms. */
export function countFromMs(startMs: number, { progress }: Pick<ReadOptions, 'progress'>): number {
  return Math.max(startMs, (progress?.countFrom(0) ?? 0) / NS_PER_MS);
}

/** Returns the time limit for the store: `usualMs`, or longer on a busy machine. */
export function stretchMs(usualMs: number, { isBusy }: Pick<ReadOptions, 'isBusy'>): number {
  return isBusy?.() ? BUSY_WAITS * usualMs : usualMs;
}

/** Leaves the store alone for `usualMs`, or longer on a busy machine. */
export async function awaitDeadline(
  usualMs: number,
  options: Pick<ReadOptions, 'cluster' | 'stop' | 'isBusy'>,
): Promise<void> {
  const { cluster, stop } = options;
  const startNs = cluster.clock.nowNs();
  await sleepUntil(cluster.clock, startNs + usualMs * NS_PER_MS, stop);
  const wholeMs = stretchMs(usualMs, options);
  if (wholeMs > usualMs) await sleepUntil(cluster.clock, startNs + wholeMs * NS_PER_MS, stop);
}
