import { listNodesWithClients } from '../base/roles.ts';
import { NS_PER_MS } from '../base/time.ts';
import { FAST_CLOCK_NOTICE_MS } from '../contract/fast-clock.ts';
import type { NodeId } from '../contract/system.ts';
import type { CatchUps } from './catch-ups.ts';
import { ClusterSnapshot } from './cluster-snapshot.ts';
import { FaultInForce } from './fault-in-force.ts';
import type { RoundContext } from './scenario/round.ts';
import type { Majorities } from './scenario/scenario.ts';
import { sleepUntil } from './wait.ts';

/** Whether a bare majority served without the other nodes. */
export interface MajorityRecord {
  readonly nodes: readonly NodeId[];
  /**
   * Null if the test proves nothing, because clients sent too few writes or the nodes were not a
   * working majority.
   */
  readonly hasServed: boolean | null;
  readonly lastedNs: number;
}

export type MajorityContext = RoundContext & { readonly catchUps?: CatchUps | undefined };

/**
 * Generous, because a follower may be far behind, and some leaders back up by only one entry per
 * heartbeat.
 */
const PATIENCE = { minMs: 60_000, elections: 30 };
/** The writes that each majority should answer, so that the next one has nodes that missed them. */
const ENOUGH_WRITES = 10;
const CUT_OFF_WRITES_MS = 2500;
const MIN_FAILED_WRITES = 20;
/** Some stores serve only at their leader, so clients visit each node, for longer each time. */
const VISIT = { firstMs: 300, moreMs: 50 };

/**
 * Heals all faults, then tests one bare majority after another. This is needed because, with all
 * nodes up, a store serves even if one node can never vote or catch up again.
 */
export async function tryMajorities(
  { by, without, leaders = false }: Majorities,
  context: MajorityContext,
  record: (majority: MajorityRecord) => void,
): Promise<void> {
  const { cluster, stop } = context;
  await cluster.heal();
  const endless = { ...context, endNs: Infinity, oldLeader: null, round: 1 };
  let last: FaultInForce | null = null;
  let minorities = without;
  try {
    for (const i of without.keys()) {
      const leader = leaders ? (await ClusterSnapshot.of(cluster)).leader?.node : undefined;
      if (leader !== undefined) minorities = moveInto(minorities, i, leader);
      const nodes = minorities[i] ?? [];
      const fault = {
        id: `majority${i + 1}`,
        kind: by,
        target: { nodes },
        atMs: 0,
        forMs: Infinity,
      };
      const previous: FaultInForce | null = last;
      last = await FaultInForce.begin(fault, endless);
      if (last !== null) context.onBackground(last.watch());
      // Heal only now, so that the returning nodes cannot catch up from the nodes that leave.
      await previous?.heal();
      if (leader !== undefined && by === 'partition' && i < without.length - 1) {
        // Write to the isolated leader, so that its log ends up older but longer than the others'.
        context.steerClients({ nodes: listNodesWithClients(context, [leader]), writers: 100 });
        await sleepUntil(
          cluster.clock,
          cluster.clock.nowNs() + CUT_OFF_WRITES_MS * NS_PER_MS,
          stop,
        );
      }
      const result = await watchMajority(
        cluster.nodes.filter((node) => !nodes.includes(node)),
        leaders ? 1 : ENOUGH_WRITES,
        context,
      );
      if (stop.stopped) return;
      record(result);
      if (!result.hasServed) return;
    }
  } finally {
    context.steerClients({});
    await last?.heal();
  }
}

/**
 * Moves `node` into minority `i`, unless it is already there, by swapping it with that minority's
 * first node. The swap applies to all minorities.
 */
function moveInto(
  minorities: Majorities['without'],
  i: number,
  node: NodeId,
): Majorities['without'] {
  const [first = node] = minorities[i]?.includes(node) ? [] : (minorities[i] ?? []);
  return minorities.map((nodes) =>
    nodes.map((other) => (other === node ? first : other === first ? node : other)),
  );
}

/** How long a majority may go without accepting a write, at normal speed. */
export function findPatienceNs({
  cluster: { speed = 1 },
  electionTimeoutMs,
}: RoundContext): number {
  return Math.max(PATIENCE.minMs, PATIENCE.elections * electionTimeoutMs * speed) * NS_PER_MS;
}

/** Sends writes to these nodes until enough are answered, or time runs out. */
export async function watchMajority(
  nodes: readonly NodeId[],
  enoughWrites: number,
  context: MajorityContext,
): Promise<MajorityRecord> {
  const { cluster, stop, steerClients, measureService, catchUps } = context;
  const { clock } = cluster;
  const startNs = clock.nowNs();
  const { speed = 1, fastClock } = cluster;
  const patienceNs = findPatienceNs(context);
  // A majority that does not serve on a fast clock gets the full timeout again at normal speed.
  const normalNs = startNs + (fastClock?.hasEnded === false ? patienceNs / speed : 0);
  const hasTime = () => clock.nowNs() < (catchUps?.countFrom(normalNs) ?? normalNs) + patienceNs;
  catchUps?.begin();
  const visited = listNodesWithClients(context, nodes);
  let service = measureService(startNs);
  for (let i = 0; service.answered < enoughWrites && hasTime() && !stop.stopped; ) {
    const { answered } = service;
    if (fastClock && clock.nowNs() >= normalNs) await fastClock.endIn(FAST_CLOCK_NOTICE_MS);
    steerClients({ nodes: visited.filter((_, k) => k === i % visited.length), writers: 100 });
    await sleepUntil(clock, clock.nowNs() + (VISIT.firstMs + i * VISIT.moreMs) * NS_PER_MS, stop);
    service = measureService(startNs);
    if (service.answered === answered) i += 1;
  }
  const lastedNs = clock.nowNs() - startNs;
  if (service.answered > 0) return { nodes, hasServed: true, lastedNs };
  const snapshot = await ClusterSnapshot.of(cluster);
  const isVoter = (node: NodeId) => {
    const status = snapshot.status(node);
    const { voters = cluster.nodes, outgoing = [] } = status?.configuration ?? {};
    return status !== null && voters.length === cluster.nodes.length && outgoing.length === 0;
  };
  const isFair = service.unanswered >= MIN_FAILED_WRITES && nodes.every(isVoter);
  return { nodes, hasServed: isFair && !catchUps?.isPastLimit ? false : null, lastedNs };
}
