import type { HistoryEvent } from '../../../checker/index.ts';
import { workloads } from '../../../workloads/list.ts';
import { findAnswer } from '../../../workloads/pair-events.ts';
import { isRead } from '../../../workloads/workload.ts';
import { listReplicas } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { getFaultType, isStop } from '../../nemesis/faults/list.ts';
import type { RunConfig } from '../plan/config.ts';
import type { FailureSite, LastStop, VerdictFile } from '../records/results.ts';
import type { CounterexampleSummary } from './check-summary.ts';
import type { Span } from './finding.ts';

const MAX_STOPS = 3;

/**
 * A working store has a leader long before `minMs`, or before `elections` election timeouts if that
 * is longer.
 */
const RECOVERY = { minMs: 5000, elections: 5 };

export function findRecoveryMs(electionTimeoutMs: number): number {
  return Math.max(RECOVERY.minMs, RECOVERY.elections * electionTimeoutMs);
}

/**
 * Where and when a run first went wrong, for pages, nights, shrinking and `share`. `shownNs` is the
 * time of the failure that the verdict reports first, which may be a later and plainer one. For a
 * run that passed, all times are the end of the run.
 *
 * @param history without it, an outage is placed at the end of the run
 */
export function locateFailure(
  verdict: VerdictFile,
  history: readonly HistoryEvent[],
  config: RunConfig,
): FailureSite & { readonly shownNs: number } {
  const { check, invariants, failure, ending, clues, watches } = verdict;
  const toldNs = clues?.at(-1)?.atNs;
  if (failure?.kind === 'outage' && history.length > 0) {
    const site = locateOutage(verdict, history, config);
    return { ...site, shownNs: toldNs ?? site.sinceNs };
  }
  const answers = check?.counterexamples ?? [];
  const [answer] = answers.toSorted((a, b) => a.atNs - b.atNs);
  const brokenNs = invariants?.findings[0]?.atNs;
  const atNode = failure && 'atNs' in failure ? failure : undefined;
  const times = [answer?.atNs, watches?.wrong?.event.time, brokenNs, atNode?.atNs];
  const known = times.filter((time) => typeof time === 'number');
  const atNs = known.length === 0 ? ending.atNs : Math.min(...known);
  const ownNs = failure?.kind === 'answer' ? answers[0]?.atNs : atNode?.atNs;
  const shownNs = ownNs ?? toldNs ?? brokenNs ?? ending.atNs;
  const site = answer && locateAnswer(answer, history, config);
  const blamed = failure?.kind === 'dispute' ? failure.dispute.answers : [atNode];
  const nodes = blamed.flatMap((blame) => blame?.node ?? []);
  return { nodes, ...site, sinceNs: Math.min(site?.sinceNs ?? atNs, atNs), atNs, shownNs };
}

/**
 * An outage begins at the last success. It is certain once the store has had time to recover
 * without a fault.
 */
function locateOutage(
  { failure, faults, ending }: VerdictFile,
  history: readonly HistoryEvent[],
  { workload, electionTimeoutMs, speed = 1 }: RunConfig,
): FailureSite {
  const [sinceNs, untilNs] =
    failure?.kind === 'outage' && failure.of === 'writes'
      ? findLongestPause(
          history,
          workloads.find(({ name }) => name === workload)?.reads ?? ['read'],
          failure.span,
        )
      : [history.findLast(({ type }) => type === 'ok')?.time ?? 0, ending.atNs];
  const recoveryNs = findRecoveryMs(electionTimeoutMs / speed) * NS_PER_MS;
  // A crash ends only when its node answers, which may never happen in an outage.
  const spans = faults
    .flatMap(({ kind, startNs, healingNs, endNs }) =>
      startNs === null || getFaultType({ kind }).isMild
        ? []
        : { startNs, endNs: healingNs ?? endNs ?? untilNs },
    )
    .sort((a, b) => a.startNs - b.startNs);
  let atNs = sinceNs + recoveryNs;
  for (const { startNs, endNs } of spans)
    if (startNs < atNs) atNs = Math.max(atNs, endNs + recoveryNs);
  return { nodes: [], sinceNs, atNs: Math.min(atNs, untilNs) };
}

/**
 * The longest period without a successful write.
 *
 * @param outage only a period that overlaps this span counts. Default: the whole run
 */
export function findLongestPause(
  history: readonly HistoryEvent[],
  reads: readonly string[],
  outage: Span = { fromNs: 0, toNs: Infinity },
): readonly [fromNs: number, toNs: number] {
  let longest: readonly [number, number] = [0, 0];
  let lastNs = 0;
  for (const event of history) {
    const { type, time = 0 } = event;
    if (lastNs >= outage.toNs) break;
    if (time > outage.fromNs && time - lastNs > longest[1] - longest[0]) longest = [lastNs, time];
    if (type === 'ok' && !isRead(event, reads)) lastNs = time;
  }
  return longest;
}

/** Locates one wrong answer. An answer that came through a proxy or a driver blames no node. */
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

/** The last faults and strikes that stopped the blamed nodes, or any node if none is blamed. */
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
