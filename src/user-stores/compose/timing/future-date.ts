import type { Cluster } from '../../../contract/system.ts';
import { waitForFirstWrite } from '../../common/client/first-write.ts';
import type { StoreDefinition } from '../../common/definition.ts';
import { getQueueGuarantee, usesTransactions } from '../../common/definition.ts';
import type { Failover } from './measure-failover.ts';

/** As long as a default night, so none of its runs reaches a later date. */
const RUN_MINUTES = 10;

/**
 * Gives a store on a fast clock the date that a long run reaches. Clients keep the true date, so
 * the store may then refuse their signatures or certificates.
 *
 * @returns null if it still takes writes
 */
export async function tryFutureDate(
  cluster: Cluster,
  store: StoreDefinition,
): Promise<Failover | null> {
  const minutes = RUN_MINUTES * ((cluster.speed ?? 1) - 1);
  await cluster.heal();
  await cluster.fastClock?.setDate(minutes * 60_000);
  const problem = await waitForFirstWrite(cluster, {
    ...store,
    transacts: usesTransactions(store),
    enqueues: getQueueGuarantee(store) !== undefined,
  });
  if (problem === null) return null;
  const when = `with its date ${minutes} minutes ahead, as after a run of ${RUN_MINUTES} minutes`;
  return { ms: null, obstacle: `${when}, ${problem.replace(/\.$/, '')}` };
}
