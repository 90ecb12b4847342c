import type { Json } from '../../../checker/core/history/event.ts';
import type { Invocation } from '../../../workloads/workload.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { sleepUntil } from '../../nemesis/wait.ts';
import { type ReadOptions, readKeys } from './read-keys.ts';
import type { Steering } from './steering.ts';

/** The store is left alone for this share of a wait, which is time for an election. */
const REST_SHARE = 1 / 3;

/** What is needed to read while all other clients pause. */
export interface AloneOptions extends ReadOptions {
  /** Keeps the watchers from connecting meanwhile. */
  readonly steering: Pick<Steering, 'isResting'>;
}

/** Reads that a run is about to give up on. */
export interface UnfinishedReads {
  /** The nodes through which to read. Null: whichever node the client chooses. */
  readonly doors: readonly (NodeId | null)[];
  /** `readAlone` adds the missing answers to this map. */
  readonly answers: Map<Invocation, Json>;
}

/**
 * Stops all clients, and then lets one client try the missing reads. A store that is overloaded by
 * retries recovers when they stop, and its outage must not hide a lost write. Repeats as long as
 * each round brings more answers.
 */
export async function readAlone(
  unfinished: readonly UnfinishedReads[],
  options: AloneOptions,
): Promise<void> {
  const { cluster, reads, patienceMs, durationMs, steering, stop } = options;
  const { clock } = cluster;
  const clients = options.clients.slice(0, 1);
  const countMissing = () =>
    unfinished.reduce((sum, { answers }) => sum + reads.length - answers.size, 0);
  const endNs = clock.nowNs() + (patienceMs + durationMs) * NS_PER_MS;
  using _ = beginWait('the store to answer a single client', clock, patienceMs + durationMs);
  steering.isResting = true;
  for (let before = Infinity; countMissing() > 0 && countMissing() < before; ) {
    if (stop.stopped || clock.nowNs() >= endNs) break;
    before = countMissing();
    await sleepUntil(clock, clock.nowNs() + REST_SHARE * patienceMs * NS_PER_MS, stop);
    for (const { doors, answers } of unfinished) {
      for (const door of doors) {
        const missing = reads.filter((read) => !answers.has(read));
        if (missing.length === 0) break;
        const once = { ...options, clients, reads: missing, patienceMs: 0, progress: undefined };
        for (const [read, value] of (await readKeys(door, once)).answers) answers.set(read, value);
      }
    }
  }
  steering.isResting = false;
}
