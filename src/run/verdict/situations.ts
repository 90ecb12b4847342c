import type { HistoryEvent } from '../../../checker/index.ts';
import { findCertainSpan } from '../../base/fault-times.ts';
import type { Situations } from '../../contract/situations.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { LeaderRecord } from '../records/results.ts';
import type { SituationsPart } from '../records/verdict-parts/checks.ts';
import type { GatheredFacts } from './gather-facts.ts';
import { listLeaders } from './leaders.ts';

/** The records from which situations around leaders are counted. */
interface LeaderRecords {
  readonly history: readonly HistoryEvent[];
  readonly reads: readonly string[];
  readonly faults: readonly FaultRecord[];
  readonly leaders: readonly LeaderRecord[];
}

/** Joins the situations that the history, the traces and the runtime show. */
export function summarizeSituations(
  records: RunRecords,
  { facts: { faults }, workload: { reads }, traces }: GatheredFacts,
): SituationsPart {
  const { run, history, observations } = records;
  const hasShards = ofType(observations, 'shard leaders').length > 0;
  const hasSingleLeader = run.config.system.evidence.includes('leader') && !hasShards;
  const leaders = listLeaders(records);
  return {
    situations: {
      ...(hasSingleLeader && findLeaderSituations({ history, reads, faults, leaders })),
      'bare-majority-serves': hasEachServedInMajority(records),
      ...traces.situations,
      ...findLast(observations, 'situations')?.situations,
    },
  };
}

/** The situations that every store can show if it reports its leader. */
function findLeaderSituations(records: LeaderRecords): Situations {
  const known = records.leaders.filter(({ node }) => node !== null);
  const reigns = known.filter(({ node }, i) => node !== known[i - 1]?.node);
  // While a new leader is down, an old one that is cut off may be the only one that claims to lead.
  const leadsAgain = (later: LeaderRecord) =>
    (reigns.find(({ node }) => node === later.node)?.term ?? 0) < (later.term ?? 0);
  return {
    'two-leaders': known.some(({ former }) => former === 'leads'),
    'deposed-read': records.faults.some((fault) => hasDeposedRead(fault, reigns, records)),
    'second-reign': reigns.some(leadsAgain),
  };
}

function hasDeposedRead(
  fault: FaultRecord,
  reigns: readonly LeaderRecord[],
  { history, reads }: LeaderRecords,
): boolean {
  const { kind, nodes, startNs } = fault;
  const endNs = findCertainSpan(fault)?.toNs ?? Infinity;
  // A leader hidden by such a fault keeps its state, and may not know that it has a successor.
  const isHidden = getFaultType({ kind }).leavesNodes === 'hidden';
  if (!isHidden || startNs === null || endNs === Infinity) return false;
  const i = reigns.findLastIndex(({ atNs }) => atNs <= startNs);
  const old = reigns[i]?.node;
  const next = reigns[i + 1];
  if (!old || !nodes.includes(old) || next === undefined || next.atNs > endNs) return false;
  const written = new Set<HistoryEvent['key']>();
  /** The processes with a pending write, or read of a written key, begun under the successor. */
  const open = new Set<HistoryEvent['process']>();
  for (const { process, type, f, key, node, time = 0 } of history) {
    if (time < next.atNs) continue;
    if (time > endNs && open.size === 0) break;
    const isRead = reads.includes(f);
    if (type === 'invoke') {
      if (time <= endNs && (!isRead || written.has(key))) open.add(process);
    } else if (open.delete(process)) {
      if (isRead && node === old) return true;
      if (!isRead && type === 'ok' && node !== old) written.add(key);
    }
  }
  return false;
}

/** Whether every node was part of a bare majority that served. */
function hasEachServedInMajority({ run, observations }: RunRecords): boolean {
  const served = ofType(observations, 'majority').filter(({ hasServed }) => hasServed);
  return run.config.nodes.every((node) => served.some(({ nodes }) => nodes.includes(node)));
}
