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
  const endNs = verdict.ending.atNs;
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
  const done = writes
    .filter(({ outcome, error }) => outcome === 'ok' || error === 'mismatch')
    .sort((a, b) => (a.endNs ?? 0) - (b.endNs ?? 0));
  const pauses = [undefined, ...done]
    .map((last, at) => ({ last, fromNs: last?.endNs ?? 0, toNs: done[at]?.endNs ?? endNs }))
    .sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs));
  const { last, fromNs = 0, toNs = endNs } = pauses[0] ?? {};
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
  const inVain = writes.find(
    (write) => stuckNs < write.startNs && (write.endNs ?? Infinity) < toNs,
  );
  const steps: NumberedRow[] = [
    ...(last ? [{ operation: last.at }] : []),
    ...(inVain ? [{ operation: inVain.at, isWrong: loop.length === 0 }] : []),
    ...loop,
  ];
  const focus: Focus = {
    ...common,
    steps,
    momentsNs: [calmNs, ...beforeNs, site?.atNs ?? toNs],
    outageNs: [fromNs, toNs],
  };
  return { focus, notes };
}
