import type { Possibilities } from '../../../../checker/states.ts';
import type { NodeNames } from '../../../base/network.ts';
import type { VerdictFile } from '../../../run/records/results.ts';
import { NO_RECORDS, type NodeRecords } from '../../records/node-records.ts';
import type { Focus, NodeNote, NumberedRow } from '../page-data.ts';
import {
  focusOnAnswers,
  focusOnCited,
  focusOnDispute,
  MAX_STEPS,
  nameWrongAnswer,
  type Operations,
} from './answers.ts';
import { listFailedNodes, listLastEvents } from './last-events.ts';
import { focusOnOutage, hasStoppedWrites } from './outage.ts';
import { listToldEvents } from './told-events.ts';
import { blameEvent, EVENT_LABELS } from './wrong-event.ts';

/**
 * How much is shown before a failure without steps, and before one whose steps are at one moment.
 */
const LAST_MOMENTS_NS = 3e9;
const LAST_EVENTS_NS = 0.3e9;

/** Chooses what the picture of a run opens on, and lists what the verdict tells of the nodes. */
export function focusOnRun(
  verdict: VerdictFile,
  operations: Operations,
  names: NodeNames,
  possibilities: Possibilities | null,
  records: NodeRecords = NO_RECORDS,
): { readonly focus: Focus | null; readonly notes: readonly NodeNote[] } {
  const { failure, ending } = verdict;
  const told =
    failure?.kind === 'exit'
      ? listLastEvents(failure, records, names, ending.atNs)
      : listToldEvents(verdict, records, names);
  // The page has the calls and answers of clients already.
  const findOperation = ({ node, atNs }: NodeNote, edge: 'startNs' | 'endNs') =>
    operations.findIndex((operation) => operation.node === node && operation[edge] === atNs);
  const answered = new Map(told.map((event) => [event, findOperation(event, 'endNs')]));
  const notes = told.filter(
    (event) => answered.get(event) === -1 && findOperation(event, 'startNs') < 0,
  );
  const steps = told
    .filter(({ isDeciding }) => isDeciding)
    .sort(
      (a, b) =>
        (a.arrivedNs ?? a.atNs) - (b.arrivedNs ?? b.atNs) || Number(a.isWrong) - Number(b.isWrong),
    )
    .flatMap((event): NumberedRow[] => {
      const { isWrong } = event;
      const operation = answered.get(event) ?? -1;
      if (operation >= 0) return [{ operation, isWrong }];
      return notes.includes(event) ? [{ note: notes.indexOf(event), isWrong }] : [];
    });
  const answers = focusOnOperations(verdict, operations, possibilities);
  if (answers !== undefined) return { focus: answers, notes };
  if (hasStoppedWrites(verdict) || verdict.advice?.loop !== undefined) {
    return focusOnOutage(operations, notes, steps, verdict);
  }
  const focus = focusOnEvents(verdict, steps, notes);
  if (focus === null || failure?.kind !== 'exit' || !failure.isAtStart) return { focus, notes };
  return { focus: { ...focus, failedNodes: listFailedNodes(failure, records) }, notes };
}

/** Undefined if the events of nodes prove the failure. Null if the history lacks its operations. */
function focusOnOperations(
  { failure, check, watches }: VerdictFile,
  operations: Operations,
  possibilities: Possibilities | null,
): Focus | null | undefined {
  if (failure === undefined) return undefined;
  switch (failure.kind) {
    case 'answer': {
      const [first] = check?.counterexamples ?? [];
      return first && focusOnAnswers(operations, first, nameWrongAnswer(check), possibilities);
    }
    case 'event': {
      const { wrong } = watches ?? {};
      return wrong && focusOnAnswers(operations, blameEvent(wrong), EVENT_LABELS[wrong.kind], null);
    }
    case 'cited':
      return focusOnCited(operations, failure);
    case 'dispute':
      return focusOnDispute(operations, failure.dispute);
    case 'rule':
    case 'outage':
    case 'exit':
    case 'log':
    case 'end':
    case 'other':
      return undefined;
    default:
      return failure satisfies never;
  }
}

function focusOnEvents(
  verdict: VerdictFile,
  all: readonly NumberedRow[],
  notes: readonly NodeNote[],
): Focus | null {
  const hasEnded = verdict.failure?.kind === 'exit';
  const common = { title: 'The failure', verdict: hasEnded ? '' : 'must not happen' };
  const steps = all
    .filter(({ isWrong }, at) => isWrong || at > all.length - MAX_STEPS)
    .sort((a, b) => Number(a.isWrong) - Number(b.isWrong));
  const healedNs = verdict.phases.find(({ name }) => name === 'healed')?.startNs;
  if (verdict.failure?.kind === 'end' && steps.length === 0 && healedNs !== undefined)
    return { ...common, steps, momentsNs: [healedNs, verdict.ending.atNs] };
  const timesNs = steps.flatMap((step) => ('note' in step ? (notes[step.note]?.atNs ?? []) : []));
  const atNs =
    timesNs.at(-1) ??
    verdict.invariants?.findings[0]?.atNs ??
    (hasEnded || (verdict.verdict === 'violation' && steps.length === 0)
      ? verdict.ending.atNs
      : null);
  if (atNs === null) return steps.length === 0 ? null : { ...common, steps, momentsNs: [] };
  const beforeNs = steps.length === 0 ? LAST_MOMENTS_NS : steps.length === 1 ? LAST_EVENTS_NS : 0;
  return { ...common, steps, momentsNs: [atNs - beforeNs, atNs] };
}
