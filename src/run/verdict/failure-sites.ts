import type { HistoryEvent } from '../../../checker/index.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { listReplicas } from '../../base/roles.ts';
import { isStop } from '../../nemesis/faults/list.ts';
import type { CounterexampleSummary } from '../findings/check-summary.ts';
import type { RunConfig } from '../plan/config.ts';
import type { FailureSite, LastStop, VerdictFile } from '../records/results.ts';

const MAX_STOPS = 3;

/** Where and when a run with a violation first went wrong. */
export function locateFailure(
  { check, invariants, failure, ending }: VerdictFile,
  history: readonly HistoryEvent[],
  config: RunConfig,
): FailureSite {
  const [answer] = check?.counterexamples.toSorted((a, b) => a.atNs - b.atNs) ?? [];
  if (answer !== undefined) return locateAnswer(answer, history, config);
  if (failure?.kind === 'exit' || failure?.kind === 'log' || failure?.kind === 'event') {
    const atNs = failure.atNs ?? ending.atNs;
    return { nodes: failure.node === undefined ? [] : [failure.node], sinceNs: atNs, atNs };
  }
  if (failure?.kind === 'outage') {
    const sinceNs = history.findLast(({ type }) => type === 'ok')?.time ?? 0;
    return { nodes: [], sinceNs, atNs: ending.atNs };
  }
  const atNs = invariants?.findings[0]?.atNs ?? ending.atNs;
  const answers = failure?.kind === 'other' ? (failure.dispute?.answers ?? []) : [];
  return { nodes: answers.map(({ node }) => node), sinceNs: atNs, atNs };
}

/** The same for one wrong answer. One that came through a proxy or a driver names no node. */
export function locateAnswer(
  { violatingOperation, conflictingOperations = [], atNs }: CounterexampleSummary,
  history: readonly HistoryEvent[],
  { system, nodes }: RunConfig,
): FailureSite {
  const answered = findAnswer(history, violatingOperation)?.node;
  const lastCall = conflictingOperations
    .filter((call) => call < violatingOperation)
    .sort((a, b) => a - b)
    .at(-1);
  const witness = lastCall === undefined ? undefined : findAnswer(history, lastCall)?.node;
  return {
    ...(witness !== undefined && { witness }),
    nodes: listReplicas(system, nodes).filter((node) => node === answered),
    sinceNs: history[lastCall ?? violatingOperation]?.time ?? atNs,
    atNs,
  };
}

/** The last stops and strikes of the guilty nodes, or of all nodes if none is known. */
export function listLastStops(
  faults: VerdictFile['faults'],
  site: FailureSite,
): readonly LastStop[] {
  const isGuilty = (node: number) => site.nodes.length === 0 || site.nodes.includes(node);
  const stops = faults.filter((fault) => isStop(fault) && fault.kind !== 'ambush');
  return [...stops, ...faults.flatMap(({ strikes = [] }) => strikes)]
    .filter(({ nodes }) => nodes.some(isGuilty))
    .flatMap(({ what, startNs: atNs }) =>
      atNs !== null && atNs <= site.atNs ? { what, atNs } : [],
    )
    .sort((a, b) => a.atNs - b.atNs)
    .slice(-MAX_STOPS);
}
