/**
 * Distinguishes a node that has not recovered from one that refuses on purpose. Replicas of some
 * stores never serve, so only earlier answers show whether a node is expected to serve.
 */
import type { HistoryEvent } from '../../../checker/index.ts';
import { NS_PER_S } from '../../base/time.ts';
import type { NodeId } from '../../contract/system.ts';
import { latestRecords } from '../../nemesis/nemesis.ts';
import { ofType, type RunObservation } from '../records/records.ts';

/** With fewer answers, the node may have served during a short leadership that went unobserved. */
const MIN_ANSWERS = 3;
/** A change of leader is seen within this time, and a deposed leader soon learns of it. */
const MARGIN_NS = NS_PER_S;

/** The records of a run so far. */
interface RecordsSoFar {
  readonly events: readonly HistoryEvent[];
  readonly observations: readonly RunObservation[];
}

/** What the clients of a run do, and where. */
interface Clientele {
  readonly reads: readonly string[];
  /** The nodes that have clients. */
  readonly nodes: readonly NodeId[];
}

/**
 * Whether reads were served in the role that a node has now, while no fault was in force.
 *
 * @param servers the nodes whose answers count
 */
export function wasServedInRoleOf(
  node: NodeId,
  servers: readonly NodeId[],
  { events, observations }: RecordsSoFar,
  { reads, nodes }: Clientele,
): boolean {
  // Each shard has its own roles.
  if (ofType(observations, 'shard leaders').length > 0) return false;
  const listAnswersNs = (server: NodeId) =>
    events.flatMap(({ type, f, node: by, time = 0 }) =>
      type === 'ok' && by === server && reads.includes(f) ? time : [],
    );
  const faults = latestRecords(ofType(observations, 'fault').map(({ fault }) => fault)).flatMap(
    ({ startNs, endNs }) => (startNs === null ? [] : { startNs, endNs: endNs ?? Infinity }),
  );
  const leaders = ofType(observations, 'leader');
  if (leaders.every((seen) => seen.node === null)) {
    const calmUntilNs = Math.min(...faults.map(({ startNs }) => startNs));
    return servedSideBySide(nodes.map(listAnswersNs), calmUntilNs);
  }
  // Bare majorities follow the last fault, and have no times in the records.
  const lastNs = Math.max(0, ...faults.map(({ startNs }) => startNs));
  const bare = ofType(observations, 'majority').map(() => ({ startNs: lastNs, endNs: Infinity }));
  const changes = leaders.slice(1).map(({ atNs }) => ({ startNs: atNs - MARGIN_NS, endNs: atNs }));
  const unrest = [...faults, ...bare, ...changes];
  const leads = leaders.at(-1)?.node === node;
  const isInRole = (server: NodeId, atNs: number) => {
    const leader = leaders.findLast((seen) => seen.atNs <= atNs)?.node ?? null;
    return (
      leader !== null &&
      (leader === server) === leads &&
      !unrest.some(({ startNs, endNs }) => startNs <= atNs && atNs <= endNs + MARGIN_NS)
    );
  };
  return servers.some((server) => {
    let answers = 0;
    return listAnswersNs(server).some(
      (atNs) => isInRole(server, atNs) && ++answers === MIN_ANSWERS,
    );
  });
}

/**
 * If no leader is known, the nodes count as having the same role only if they all served during the
 * same period.
 */
function servedSideBySide(answersNs: readonly (readonly number[])[], untilNs: number): boolean {
  const calm = answersNs.map((times) => times.filter((atNs) => atNs < untilNs));
  const lastBeginNs = Math.max(...calm.map((times) => times[0] ?? Infinity));
  return calm.every((times) => (times.at(-1) ?? 0) >= lastBeginNs) && calm.length > 1;
}
