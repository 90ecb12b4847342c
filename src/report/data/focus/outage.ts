import { describeKind } from '../../../run/findings/kind-traits.ts';
import type { VerdictFile } from '../../../run/records/results.ts';
import { formatBody } from '../../format.ts';
import { isRead } from '../is-read.ts';
import type { Focus, NodeNote, NumberedRow } from '../page-data.ts';
import type { Operations } from './answers.ts';

/**
 * How much of an outage is shown before its last exchange, so that some repetitions are visible.
 */
const REPETITIONS_NS = 0.3e9;
/** The picture of an outage begins at the end of a fault only if at least this much follows. */
const CALM_NS = 2e9;

/** A time in which a node could not serve, because it was stopped, starting or cut off. */
interface Absence {
  readonly node: number;
  readonly fromNs: number;
  readonly toNs: number;
}

/** Other outages are about reads, or about nodes that do not reach the same state. */
export function hasStoppedWrites({ failure }: VerdictFile): boolean {
  return failure?.kind === 'outage' && failure.of === 'writes';
}

/** The last write that succeeded, the exchange that repeats, and a write that waits in vain. */
export function focusOnOutage(
  operations: Operations,
  told: readonly NodeNote[],
  exchange: readonly NumberedRow[],
  verdict: VerdictFile,
): { readonly focus: Focus; readonly notes: readonly NodeNote[] } {
  const { faults } = verdict;
  const repeating = exchange.flatMap((step) => ('note' in step ? step.note : []));
  const notes = told.map((note, at) => {
    const [body] = repeating.includes(at) ? note.details : [];
    return body === undefined ? note : { ...note, text: `sends ${formatBody(body)}` };
  });
  const repeatNs = repeating[0] === undefined ? undefined : notes[repeating[0]]?.atNs;
  const common = {
    title: 'The outage',
    verdict: repeatNs === undefined ? '' : 'repeats',
    hasLoop: repeatNs !== undefined,
  };
  const loop = repeating.map((note) => ({ note, isWrong: true }));
  const beforeNs = repeatNs === undefined ? [] : [repeatNs - REPETITIONS_NS];
  if (!hasStoppedWrites(verdict))
    return { focus: { ...common, steps: loop, momentsNs: beforeNs }, notes };
  const writes = operations.flatMap((operation, at) =>
    isRead(operation.f) ? [] : { ...operation, at },
  );
  const [fromNs, toNs] = findOutage(writes, verdict);
  const last = writes
    .filter(({ outcome, endNs }) => outcome === 'ok' && (endNs ?? Infinity) <= fromNs)
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0))
    .at(-1);
  // What matters is that it goes on after the last fault.
  const ended = faults.filter(
    (fault) => (fault.endNs ?? Infinity) < Math.min(toNs, repeatNs ?? toNs) - CALM_NS,
  );
  // Without messages to explain it, the faults at its beginning say more.
  const site = repeatNs === undefined ? verdict.sites?.[0] : undefined;
  const calmNs = site
    ? fromNs
    : Math.max(fromNs, ...ended.map((fault) => (fault.endNs ?? 0) - REPETITIONS_NS));
  const stuckNs = site ? Math.max(fromNs, site.atNs - CALM_NS) : calmNs + REPETITIONS_NS;
  const failed = writes.filter(
    (write) => fromNs < write.startNs && (write.endNs ?? Infinity) < toNs,
  );
  const inVain = chooseRequest(failed, stuckNs, listAbsences(verdict));
  const steps: NumberedRow[] = [
    ...(last ? [{ operation: last.at }] : []),
    ...(inVain ? [{ operation: inVain.at, isWrong: loop.length === 0 }] : []),
    ...loop,
  ];
  const focus: Focus = {
    ...common,
    // A write that succeeded proves no outage by itself.
    steps: steps.some(({ isWrong }) => isWrong) ? steps : [],
    momentsNs: [calmNs, ...beforeNs, site?.atNs ?? toNs],
    outageNs: [fromNs, toNs],
  };
  return { focus, notes };
}

/**
 * The time without an answered write that the verdict means, or else the longest one. A cas that
 * found another value was answered.
 */
function findOutage(
  writes: Operations,
  { failure, ending }: VerdictFile,
): readonly [fromNs: number, toNs: number] {
  const span = (failure?.kind === 'outage' && failure.span) || { fromNs: 0, toNs: Infinity };
  const measure = ([fromNs, toNs]: readonly [number, number]) =>
    Math.min(toNs, span.toNs) - Math.max(fromNs, span.fromNs);
  const answersNs = writes
    .filter(({ outcome, error }) => outcome === 'ok' || error === 'mismatch')
    .map(({ endNs }) => endNs ?? 0)
    .sort((a, b) => a - b);
  return [0, ...answersNs]
    .map((fromNs, at) => [fromNs, answersNs[at] ?? ending.atNs] as const)
    .reduce((longest, pause) => (measure(pause) > measure(longest) ? pause : longest));
}

/** The record of a fault that stops a node lasts until that node answers again. */
function listAbsences({ faults, restarts = [], lives = [] }: VerdictFile): readonly Absence[] {
  const byFaults = faults.flatMap((fault) => {
    const { kind, nodes, withoutMajority = [], strikes = [], startNs, endNs } = fault;
    if (startNs === null) return [];
    const { leavesNodes, failsDisks } = describeKind(kind);
    const hit = { nodes: leavesNodes || failsDisks ? nodes : withoutMajority, startNs };
    return [hit, ...strikes].flatMap(({ nodes, startNs: fromNs }) =>
      nodes.map((node) => ({ node, fromNs, toNs: endNs ?? Infinity })),
    );
  });
  const byExits = lives.flatMap(({ node, event, atNs: fromNs }, at) => {
    if (event !== 'exit') return [];
    const start = lives.slice(at).find((next) => next.node === node && next.event === 'start');
    return { node, fromNs, toNs: start?.atNs ?? Infinity };
  });
  const byOthers = restarts.map(({ node, startNs, endNs }) => ({
    node,
    fromNs: startNs,
    toNs: endNs,
  }));
  return [...byFaults, ...byExits, ...byOthers];
}

/**
 * A request that its node had no excuse to fail. If possible, it came when the outage was certain,
 * and when that node had been back for a while.
 */
function chooseRequest<Request extends Operations[number]>(
  failed: readonly Request[],
  certainNs: number,
  absences: readonly Absence[],
): Request | undefined {
  // A request without a node may have gone to any of them.
  const isExcused = ({ node, startNs, endNs }: Request, graceNs: number) =>
    absences.some(
      (absence) =>
        (node ?? absence.node) === absence.node &&
        absence.fromNs <= (endNs ?? Infinity) &&
        startNs <= absence.toNs + graceNs,
    );
  return (
    failed.find((request) => certainNs < request.startNs && !isExcused(request, CALM_NS)) ??
    failed.findLast((request) => !isExcused(request, 0))
  );
}
