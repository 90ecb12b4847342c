/** Checks the Raft rules that the client's `status` can show, in addition to the trace checks. */
import { hasDisk, listReplicas } from '../../base/roles.ts';
import { listCheckedRules } from '../../contract/rule-cases.ts';
import { brokenAtNs } from '../../contract/trace-check.ts';
import { checkStatuses, type StatusPoll } from '../../invariants/check-statuses.ts';
import type { FaultRecord } from '../../nemesis/fault-record.ts';
import { recallLeaders } from '../migration/older-statuses.ts';
import { findLast, ofType, type RunRecords } from '../records/records.ts';
import type { InvariantsRecord } from '../records/results.ts';
import type { RunExplanation } from './explain.ts';

/** The broken rules of a run, and what explains the first. */
interface CheckedRules extends RunExplanation {
  readonly invariants: InvariantsRecord | null;
}

const NO_TRACES: InvariantsRecord = {
  events: 0,
  unread: [],
  diskFailures: [],
  starts: {},
  findings: [],
};

/** Traces are more detailed than polls, so a broken rule from the traces stays first. */
export function addStatusRules<Traces extends CheckedRules>(
  traces: Traces,
  records: RunRecords,
  faults: readonly FaultRecord[],
): Traces {
  const polls = selectPolls(records, faults);
  const traced = traces.invariants ?? NO_TRACES;
  // If the store is unavailable, the trace result comes from the run's earlier verdict, and already
  // includes these rules.
  if (polls.length === 0 || traced.cases?.status !== undefined) return traces;
  const { cases, findings, clues, advice } = checkStatuses(
    polls,
    records.run.config.system.nodeNames,
  );
  const traceNs = findLast(records.observations, 'start')?.traceNs ?? 0;
  const news = findings
    .filter(({ invariant }) => !traced.findings.some((known) => known.invariant === invariant))
    .map((finding) => ({
      ...finding,
      atNs: brokenAtNs(finding),
      events: finding.events.map((event) => ({ ...event, time: event.time + traceNs })),
    }));
  const invariants = {
    ...traced,
    events: traced.events + polls.length,
    cases: { ...traced.cases, status: cases },
    rules: { ...traced.rules, status: listCheckedRules(cases) },
    findings: [...traced.findings, ...news],
  };
  if (advice === undefined || traced.findings.length > 0) return { ...traces, invariants };
  const timed = clues.map(({ time, ...clue }) => ({ ...clue, atNs: time }));
  return { ...traces, invariants, story: [], clues: timed, advice };
}

/**
 * Raft assumes that nodes keep what they have saved, so a damaged or replaced node is left out from
 * then on. A node without a disk also forgets its votes, so its restart ends the check.
 */
function selectPolls(
  { run: { config }, observations }: RunRecords,
  faults: readonly FaultRecord[],
): readonly StatusPoll[] {
  const { system, nodes } = config;
  if (system.hasRaftStatus === false || findLast(observations, 'shard leaders')) return [];
  const stored = ofType(observations, 'status').toSorted((a, b) => a.atNs - b.atNs);
  const statuses = system.hasRaftStatus ? stored : recallLeaders(stored, observations);
  const volatile = listReplicas(system, nodes).filter((node) => !hasDisk(system, node));
  const amnesia = ofType(observations, 'absence').find(({ node }) => volatile.includes(node));
  const losses = faults.filter(({ kind, damage }) => damage || kind === 'replace-node');
  const isSound = (node: number, atNs: number) =>
    atNs <= (amnesia?.fromNs ?? Infinity) &&
    !volatile.includes(node) &&
    !losses.some(({ nodes, startNs }) => nodes.includes(node) && atNs >= (startNs ?? Infinity));
  return statuses.flatMap(({ leads, term, ...poll }) =>
    leads !== undefined && term !== undefined && isSound(poll.node, poll.atNs)
      ? { ...poll, leads, term }
      : [],
  );
}
