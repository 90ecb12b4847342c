import type { EvidenceKind } from '../../contract/system.ts';
import { countTakeovers } from '../polling/leader-tracker.ts';
import { ofType, type RunRecords } from '../records/records.ts';
import type { PhaseRecord } from '../records/verdict-parts/faults.ts';
import type { LeaderRecord, LeadersPart } from '../records/verdict-parts/nodes.ts';

export function summarizeLeaders(records: RunRecords, phases: readonly PhaseRecord[]): LeadersPart {
  const { evidence } = records.run.config.system;
  return {
    leaderChanges: evidence.includes('leader') ? countLeaderChanges(records, phases) : null,
    leaders: leadersSeen(listLeaders(records), evidence),
  };
}

/** Each change of leader as it was observed, with a term that splitbrain may have counted. */
export function listLeaders({ observations }: RunRecords): readonly LeaderRecord[] {
  return ofType(observations, 'leader').map(({ type, ...leader }) => leader);
}

function countLeaderChanges(
  { observations }: RunRecords,
  phases: readonly PhaseRecord[],
): LeadersPart['leaderChanges'] {
  const faultPhase = phases.find(({ name }) => name === 'faults');
  const isDuringFaults = (atNs: number) =>
    faultPhase !== undefined && atNs >= faultPhase.startNs && atNs < faultPhase.endNs;
  return {
    total: countTakeovers(observations, () => true),
    duringFaults: countTakeovers(observations, isDuringFaults),
  };
}

/**
 * Empty if the nodes cannot report their leader. Terms are kept only with traces, because only
 * traces have the terms that the store itself uses.
 */
function leadersSeen(
  leaders: readonly LeaderRecord[],
  evidence: readonly EvidenceKind[],
): readonly LeaderRecord[] {
  if (evidence.includes('traces')) return leaders;
  if (!evidence.includes('leader')) return [];
  return leaders.map((leader) => ({ ...leader, term: null }));
}
