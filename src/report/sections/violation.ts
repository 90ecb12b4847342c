import { nodeName } from '../../base/network.ts';
import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { isRead } from '../data/is-read.ts';
import type { LogLine, MessageLine } from '../data/node-logs.ts';
import { EVENT_NS, type ReportedOperation } from '../data/operations.ts';
import {
  type RelatedOperation,
  readValue,
  type Violation,
  writtenValue,
} from '../data/violation.ts';
import { countNoun, duration, moment, operationText, valueText } from '../format.ts';
import { type Html, h } from '../html.ts';
import { type Column, details, section, table } from './parts.ts';

function relationText(
  { operation, relation }: RelatedOperation,
  violating: ReportedOperation,
  { claim }: Wording,
): string {
  const value = valueText(readValue(violating));
  const wrote = { ok: 'wrote', info: 'may have written', fail: 'failed to write' }[
    operation.outcome
  ];
  switch (relation) {
    case 'violating':
      if (claim === 'guarantee') return 'the wrong answer';
      return claim === 'no order'
        ? `no order of the operations explains this ${violating.f}`
        : `no order was found that explains this ${violating.f}`;
    case 'cycle':
      return 'part of the cycle';
    case 'writer':
      return `${wrote} the value that was read`;
    case 'origin':
      return `${wrote} ${valueText(writtenValue(operation))}, the value before ${value}`;
    case 'replacer':
      return `came after the write of ${value}, and finished before this ${violating.f} was called`;
    case 'before':
      return `finished before this ${violating.f}`;
    case 'concurrent':
      return `concurrent with this ${violating.f}`;
    case 'after':
      return `called after this ${violating.f}`;
  }
}

function outcomeText(op: ReportedOperation): string {
  return op.error === null ? op.outcome : `${op.outcome}: ${op.error}`;
}

/** The colour of an operation in the timeline. */
function styleOf({ outcome, f }: ReportedOperation): string {
  if (outcome !== 'ok') return outcome;
  return isRead(f) ? 'ok-read' : 'ok-write';
}

/** How the page names nodes and times. */
export interface Names {
  readonly nodeNames?: readonly string[] | undefined;
  /** See `PageData.areEvents`. */
  readonly areEvents?: boolean;
}

/** How the section words the operation that failed. */
interface Wording extends Names {
  /** The operation broke a guarantee, has no place in any order, or only stopped the search. */
  readonly claim: 'guarantee' | 'no order' | 'stuck';
}

const COLUMNS: readonly Column[] = [
  { title: 'Called at', isNumber: true },
  { title: 'Took', isNumber: true },
  { title: 'Process', isNumber: true },
  { title: 'Operation' },
  { title: 'Outcome' },
  { title: 'Node' },
  { title: 'Relation' },
];

function lengthText(ns: number, { areEvents = false }: Names): string {
  return areEvents ? countNoun(Math.round(ns / EVENT_NS), 'event') : duration(ns);
}

function cellsOf(related: RelatedOperation, violating: ReportedOperation, names: Wording): Html[] {
  const { operation: op } = related;
  const key = op.key === violating.key ? '' : `${op.key}: `;
  return [
    moment(op.startNs, names.areEvents),
    op.endNs === null ? 'no answer' : lengthText(op.endNs - op.startNs, names),
    op.process,
    h('code', null, key + operationText(op)),
    h('span', { class: `outcome ${styleOf(op)}` }, outcomeText(op)),
    op.node === null ? '' : nodeName(op.node, names.nodeNames),
    relationText(related, violating, names),
  ];
}

function classOf({ relation }: RelatedOperation): string | undefined {
  if (relation === 'cycle') return 'violating';
  return relation === 'violating' || relation === 'writer' ? relation : undefined;
}

/** Names the key of some operations, if they all have the same. */
function describeKey(related: readonly RelatedOperation[]): string {
  const [key = null, ...others] = new Set(related.map(({ operation }) => operation.key));
  return key === null || others.length > 0 ? '' : ` on key ${key}`;
}

/** The few operations that contradict each other; nothing if they are too many or unknown. */
function conflictTable({ operation, related }: Violation, names: Wording): Html {
  const conflicting = related.filter(({ isConflicting }) => isConflicting);
  if (conflicting.length === 0) return null;
  const on = describeKey(conflicting);
  const title =
    conflicting.length === 1
      ? `This operation${on} is impossible by itself`
      : `These ${conflicting.length} operations${on} contradict each other${names.claim === 'guarantee' ? '' : ': no order explains all answers'}`;
  return table(
    title,
    COLUMNS,
    conflicting.map((one) => ({ class: classOf(one), cells: cellsOf(one, operation, names) })),
  );
}

const LOG_COLUMNS: readonly Column[] = [
  { title: 'Log index', isNumber: true },
  { title: 'Term', isNumber: true },
];
const LOG_NOTE =
  '“Log index” is the entry of a write in the log. For a read, it is the last entry that the answer includes.';

const STATE_COLUMN: Column = { title: 'State after it' };
const STATE_NOTE =
  'The states are those of the order that explains most answers. That order can differ from the order of the calls.';

/** All operations around the violation, with what a developer of the store may need. */
function relatedTable({ operation, related }: Violation, names: Wording): Html {
  const hasLog = related.some((one) => one.operation.logIndex !== null);
  const hasStates = related.some((one) => one.operation.state !== undefined);
  const columns = [
    ...COLUMNS,
    ...(hasLog ? LOG_COLUMNS : []),
    ...(hasStates ? [STATE_COLUMN] : []),
  ];
  const rows = related.map((one) => ({
    class: classOf(one),
    cells: [
      ...cellsOf(one, operation, names),
      ...(hasLog ? [one.operation.logIndex ?? '', one.operation.term ?? ''] : []),
      ...(hasStates ? [one.operation.state ?? ''] : []),
    ],
  }));
  const on = describeKey(related);
  return [
    table(`Operations${on}, without unrelated ones that failed with an error`, columns, rows),
    hasLog && h('p', { class: 'note' }, LOG_NOTE),
    hasStates && h('p', { class: 'note' }, STATE_NOTE),
  ];
}

/** Shows the answer at which an inconclusive search was stuck. */
export function unexplainedSection(stuck: Violation, names: Names): Html {
  const rows = relatedTable(stuck, { ...names, claim: 'stuck' });
  return section('violation', 'Where the search was stuck', rows);
}

/** Explains the earliest violation that clients saw; nothing if there is none. */
export function violationSection(
  verdict: Pick<VerdictFile, 'check' | 'findings'>,
  violation: Violation | null,
  around: { readonly nodeLogs: readonly LogLine[]; readonly messages: readonly MessageLine[] },
  given: Names = {},
): Html | null {
  const claim = describePromise(verdict.check).isOrder ? 'no order' : 'guarantee';
  const names: Wording = { ...given, claim };
  const [counterexample, ...others] = verdict.check?.counterexamples ?? [];
  if (!counterexample) return null;
  const { explanation, violatingOperation, key } = counterexample;
  const conflict = violation && conflictTable(violation, names);
  return section(
    'violation',
    'What went wrong',
    // Otherwise the headline, or the picture of the cycle, has the whole explanation.
    (isLongerThanCycle(counterexample) || verdict.findings?.[0]?.kind === 'trace finding') &&
      h('p', { class: 'explanation' }, explanation),
    violation === null &&
      h(
        'p',
        null,
        `The recorded history lacks the violating operation: event ${violatingOperation}, key ${key ?? '(none)'}.`,
      ),
    conflict,
    violation !== null &&
      (conflict === null
        ? relatedTable(violation, names)
        : details('More operations around the violation', relatedTable(violation, names))),
    around.nodeLogs.length > 0 && logTable(around.nodeLogs, names),
    around.messages.length > 0 && messageTable(around.messages),
    others.length > 0 && otherViolations(others, names),
  );
}

/**
 * Whether the explanation says more than the picture of its cycle. A stored verdict has the
 * checker's remarks only as the end of the explanation, so this must compare the texts.
 */
function isLongerThanCycle({ explanation, anomaly }: CounterexampleSummary): boolean {
  return !explanation.endsWith(anomaly?.cycle.at(-1)?.reason ?? '');
}

function logTable(lines: readonly LogLine[], names: Names): Html {
  const columns = [{ title: 'At', isNumber: true }, { title: 'Node' }, { title: 'Line' }];
  const rows = lines.map(({ atNs, node, text }) => ({
    cells: [moment(atNs), nodeName(node, names.nodeNames), h('code', null, text)],
  }));
  return table('What the nodes printed around it', columns, rows);
}

function messageTable(messages: readonly MessageLine[]): Html {
  const columns = [
    { title: 'Sent at', isNumber: true },
    { title: 'From' },
    { title: 'To' },
    { title: 'Message' },
  ];
  const rows = messages.map(({ atNs, from, to, repeated, text }) => ({
    cells: [
      moment(atNs),
      from,
      to,
      [repeated === true && 'Delivered again: ', h('code', null, text)],
    ],
  }));
  const title = `The last ${countNoun(messages.length, 'message')} between nodes before it`;
  return details(title, table('All are in nodes/messages.jsonl', columns, rows));
}

/**
 * Violations of other keys often have the same cause. If something else than a model was checked,
 * there are no keys.
 */
function otherViolations(others: readonly CounterexampleSummary[], names: Names): Html {
  const hasKinds = others.some(({ kind }) => kind !== undefined);
  const title = hasKinds
    ? countNoun(others.length, 'more wrong answer')
    : `${countNoun(others.length, 'other key')} with a violation`;
  const columns = [
    { title: 'Answered at', isNumber: true },
    { title: hasKinds ? 'What' : 'Key' },
    { title: 'Why' },
  ];
  const rows = others.map(({ atNs, kind, key, explanation }) => ({
    cells: [
      moment(atNs, names.areEvents),
      kind ?? (key === null ? '' : h('code', null, key)),
      explanation,
    ],
  }));
  return details(
    title,
    h('div', { id: 'other-violations' }, table('Earliest first', columns, rows)),
  );
}
