import type { Generator } from '../../../workloads/workload.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { KeyReads, ReadOptions } from './read-keys.ts';
import { awaitDeadline, readKeys } from './read-keys.ts';

/** A driver may choose any replica for a read, so one up-to-date answer proves little. */
const READS_PER_NODE = 3;

/**
 * Gives the replicas behind a driver time to catch up, and reads the stale keys again. Gives up
 * when no further key has settled within `patienceMs`. A key that is still stale is not read again,
 * so that the stale answer is the last one that the check sees.
 */
export async function awaitReplicas(
  first: KeyReads['answers'],
  options: ReadOptions & { readonly generator: Generator },
): Promise<void> {
  const { cluster, generator, patienceMs, durationMs, stop } = options;
  const { clock, nodes } = cluster;
  const listStale = (answers: KeyReads['answers']) =>
    [...answers].flatMap(([read, value]) => (generator.isStale?.(read, value) ? read : []));
  const endNs = clock.nowNs() + (patienceMs + durationMs) * NS_PER_MS;
  using _ = beginWait('stale replicas to catch up', clock, patienceMs + durationMs);
  let stale = listStale(first);
  while (stale.length > 0 && !stop.stopped && clock.nowNs() < endNs) {
    await awaitDeadline(patienceMs, options);
    const settled = new Set(stale);
    for (let pass = 0; pass < READS_PER_NODE * nodes.length; pass++) {
      const { answers } = await readKeys(null, { ...options, reads: [...settled] });
      if (answers.size < settled.size) return;
      for (const read of listStale(answers)) settled.delete(read);
    }
    if (settled.size === 0) return;
    stale = stale.filter((read) => !settled.has(read));
  }
}
