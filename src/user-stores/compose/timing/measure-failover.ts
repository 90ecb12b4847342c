import { Random } from '../../../base/random.ts';
import { listNodesWithClients, listReplicas } from '../../../base/roles.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { noteClientError, poll } from '../../../base/waits.ts';
import type { Cluster, NodeId } from '../../../contract/system.ts';
import { isolate, knowsWrites } from '../../common/check-client/check-system.ts';
import { anyWrite } from '../../common/client/first-write.ts';
import {
  getQueueGuarantee,
  type StoreDefinition,
  usesTransactions,
} from '../../common/definition.ts';

/** The longest `electionTimeout` that a store can have. */
const LIMIT_MS = 60_000;
/**
 * A write that waits for the lost node is given up after this time, or it would hide the recovery.
 */
const WRITE_MS = 500;
/** After a cut, nodes may need several elections until one of them stays the leader. */
const STEADY_MS = 2000;

/** How long a store took to go on without a node, in true time, or why that is not known. */
export type Failover =
  | { readonly ms: number; readonly sign: 'leader' | 'write' }
  | { readonly ms: null; readonly obstacle: string };

/**
 * Cuts off the leader of a running cluster, and waits for another one. If the client cannot tell
 * who leads, it cuts off one node after the other, until writes through the others have to wait.
 */
export async function measureFailover(
  cluster: Cluster,
  store: StoreDefinition,
  knowsLeader: boolean,
): Promise<Failover> {
  if (listReplicas(store, cluster.nodes).length < 2)
    return unknown('the store has only one replica');
  await cluster.heal();
  return await (knowsLeader ? measureByLeader(cluster) : measureByWrites(cluster, store));
}

async function measureByLeader(cluster: Cluster): Promise<Failover> {
  const listLeaders = async () =>
    (await cluster.observe()).flatMap(({ node, status }) =>
      status?.role === 'leader' ? node : [],
    );
  let leaders: readonly NodeId[] = [];
  const steadyMs = await measureWait(cluster, 'a steady leader', async () => {
    leaders = await listLeaders();
    await cluster.clock.sleep(STEADY_MS);
    return leaders.length > 0 && leaders.join() === (await listLeaders()).join();
  });
  const [leader] = leaders;
  if (steadyMs === null || leader === undefined) return unknown('no node stayed the leader');
  if (leaders.length === cluster.nodes.length) return unknown('every node leads');
  await isolate(cluster, leader);
  const ms = await measureWait(cluster, 'another leader', async () =>
    (await listLeaders()).some((node) => !leaders.includes(node)),
  );
  return ms === null
    ? unknown(`no other node led within ${LIMIT_MS / 1000} s`)
    : { ms, sign: 'leader' };
}

async function measureByWrites(cluster: Cluster, store: StoreDefinition): Promise<Failover> {
  if (!(await knowsWrites(cluster, store)))
    return unknown("the client has neither 'leads' nor 'write'");
  // Always the same key, because another one may be on another shard.
  const write = anyWrite({
    ...store,
    transacts: usesTransactions(store),
    enqueues: getQueueGuarantee(store) !== undefined,
  });
  const sessions = listNodesWithClients(store, cluster.nodes).map((home) => ({
    home,
    session: cluster.session(0, {
      home,
      pinnedTo: home,
      timeoutMs: WRITE_MS,
      random: new Random(1),
    }),
  }));
  const writesWithout = async (lost?: NodeId) => {
    const others = sessions.filter(({ home }) => home !== lost);
    const answers = await Promise.all(others.map(({ session }) => session.invoke(write)));
    for (const { error } of answers) if (error !== undefined) noteClientError(error);
    return answers.some(({ type }) => type === 'ok');
  };
  for (const node of listReplicas(store, cluster.nodes)) {
    await cluster.clock.sleep(STEADY_MS);
    if ((await measureWait(cluster, 'a write', writesWithout)) === null)
      return unknown(`no write succeeded within ${WRITE_MS} ms`);
    await isolate(cluster, node);
    const cutNs = cluster.clock.nowNs();
    if (await writesWithout(node)) {
      await cluster.heal();
      continue;
    }
    const ms = await measureWait(cluster, 'a write', () => writesWithout(node), cutNs);
    if (ms !== null) return { ms, sign: 'write' };
    return unknown(`without ${store.nodes[node - 1]}, no write succeeded for ${LIMIT_MS / 1000} s`);
  }
  return unknown('writes went on without each of the nodes');
}

/** The time until something holds, in ms; null if that takes too long. */
async function measureWait(
  { clock }: Cluster,
  goal: string,
  isReached: () => Promise<boolean>,
  sinceNs = clock.nowNs(),
): Promise<number | null> {
  const measureMs = () => (clock.nowNs() - sinceNs) / NS_PER_MS;
  const polling = { time: clock, goal, limitMs: LIMIT_MS - measureMs() };
  return (await poll(isReached, polling)) && measureMs() <= LIMIT_MS ? measureMs() : null;
}

function unknown(obstacle: string): Failover {
  return { ms: null, obstacle };
}
