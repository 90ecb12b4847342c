import { isRead } from '../../../../workloads/workload.ts';
import { listNodesWithClients } from '../../../base/roles.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { StandstillRecord } from '../../../nemesis/standstills/standstills.ts';
import { findRecoveryMs } from '../../findings/failure-sites.ts';
import type { DoubtedFinding, Span } from '../../findings/finding.ts';
import { OUTAGE } from '../../findings/finding.ts';
import type { RunConfig } from '../../plan/config.ts';
import { findTrueElectionMs } from '../../plan/duration.ts';
import { ofType } from '../../records/records.ts';
import { describeStuckMajority } from './outages.ts';
import { isAnswer } from './service.ts';
import type { ServiceRecords } from './silences.ts';

/** If a node may have taken over, its clients may first have to give up on the old leader. */
const RETRY_TIMEOUTS = 2;
const MIN_FAILED_WRITES = 3;

/**
 * Raises a doubt if a healthy majority accepted no write during a fault. Only the store's author
 * knows whether the store is stuck, is slow, or needs more than a majority.
 */
export function findStandstillDoubt(records: ServiceRecords): DoubtedFinding | undefined {
  const { config, observations } = records;
  for (const standstill of ofType(observations, 'standstill')) {
    const span = measureStandstill(standstill, records);
    if (span === null) continue;
    const majority = { nodes: standstill.nodes, lastedNs: span.toNs - span.fromNs };
    const outage = describeStuckMajority(majority, config.system.nodeNames);
    return { kind: 'no failover', speed: undefined, finding: { kind: OUTAGE, ...outage, span } };
  }
  return undefined;
}

/** How long a healthy majority may go without accepting a write. */
export function findStandstillMs(config: RunConfig, isLeaderless: boolean): number {
  const timeoutMs = config.fastOperationTimeoutMs ?? config.operationTimeoutMs;
  return (
    findRecoveryMs(findTrueElectionMs(config)) + (isLeaderless ? 0 : RETRY_TIMEOUTS * timeoutMs)
  );
}

/** Null if the standstill was short, a node was catching up, or clients hardly tried its nodes. */
function measureStandstill(
  { nodes, fromNs: sinceNs, toNs, isLeaderless }: StandstillRecord,
  { config, history, observations, reads }: ServiceRecords,
): Span | null {
  const ended = history.filter(
    ({ process, type, time = 0 }) =>
      process !== 'nemesis' && type !== 'invoke' && sinceNs <= time && time <= toNs,
  );
  const fromNs = Math.max(
    ended.findLast((event) => isAnswer(event) && !isRead(event, reads))?.time ?? sinceNs,
    ofType(observations, 'catch-up').findLast(({ atNs }) => atNs <= toNs)?.atNs ?? 0,
  );
  // An operation through a driver records no node, so its failure counts for every node.
  const listFailures = (asked: readonly number[]) =>
    ended.filter(
      (event) =>
        !isAnswer(event) &&
        (event.time ?? 0) > fromNs &&
        asked.some((node) => (event.node ?? node) === node),
    );
  const wasTried =
    listNodesWithClients(config.system, nodes).every((node) => listFailures([node]).length > 0) &&
    listFailures(nodes).filter((event) => !isRead(event, reads)).length >= MIN_FAILED_WRITES;
  return wasTried && toNs - fromNs >= findStandstillMs(config, isLeaderless) * NS_PER_MS
    ? { fromNs, toNs }
    : null;
}
