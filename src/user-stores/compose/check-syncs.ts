import { Random } from '../../base/random.ts';
import { isVolatile, listNodesWithClients } from '../../base/roles.ts';
import { poll } from '../../base/waits.ts';
import { countSyncs, describeFewSyncs } from '../../contract/crash-points.ts';
import type { Cluster } from '../../contract/system.ts';
import { type ClientFinding, knowsWrites } from '../common/check-client/check-system.ts';
import { anyWrite } from '../common/client/first-write.ts';
import { getQueueGuarantee, type StoreDefinition, usesTransactions } from '../common/definition.ts';

const WRITES = 20;
/** The counts of a common call reach us once a second. */
const REPORT_LIMIT_MS = 3000;

/**
 * For `doctor`: makes one write after the other, so that no two can share a sync. Nothing if the
 * cluster does not count its calls.
 */
export async function checkSyncs(
  cluster: Cluster,
  store: StoreDefinition,
): Promise<readonly ClientFinding[]> {
  const watched = cluster.nodes.flatMap((node) => cluster.getCrashPoints?.(node) ?? []);
  const isWatched = watched.length > 0 && !cluster.obstacles?.has('crash-points');
  if (!isWatched || isVolatile(store, cluster.nodes) || !(await knowsWrites(cluster, store)))
    return [];
  await cluster.heal();
  const kind = {
    ...store,
    transacts: usesTransactions(store),
    enqueues: getQueueGuarantee(store) !== undefined,
  };
  const countAll = () => countSyncs(watched.flatMap(({ calls }) => [...calls]));
  const before = countAll();
  let writes = 0;
  for (const home of listNodesWithClients(store, cluster.nodes)) {
    const session = cluster.session(0, {
      home,
      timeoutMs: store.timeouts.operationMs,
      random: new Random(1),
    });
    while (writes < WRITES && (await session.invoke(anyWrite(kind))).type === 'ok') writes++;
  }
  if (writes < WRITES) return [];
  const isEnough = await poll(() => countAll() - before >= writes, {
    time: cluster.clock,
    limitMs: REPORT_LIMIT_MS,
  });
  const problem = isEnough ? null : `${describeFewSyncs({ writes, syncs: countAll() - before })}.`;
  return [{ name: 'the nodes sync at least once for each write', problem, isWarning: true }];
}
