import { visible } from '../../../checker/history/visible.ts';
import { type FaultTimes, findCertainSpan } from '../../base/fault-times.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { operationText, phaseName } from '../format.ts';
import { bucketsOf } from './buckets.ts';
import { clockSeriesOf } from './clocks.ts';
import { lanesOf } from './lanes.ts';
import type { ReportedOperation } from './operations.ts';
import { type Band, type OperationColumns, OUTCOMES, type PageData } from './page-data.ts';
import type { Violation } from './violation.ts';

/** How much the timeline shows around a broken invariant. */
const BEFORE_NS = 1e9;
const AFTER_NS = 0.5e9;

/** Numbers names in the order of their first use. */
class Names {
  readonly list: string[] = [];
  readonly #numbers = new Map<string, number>();

  number(name: string): number {
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    this.#numbers.set(name, this.list.length);
    return this.list.push(name) - 1;
  }
}

/** The latest time that any record has. */
function endOf(verdict: Judged, notes: PageData['moments'], ops: readonly ReportedOperation[]) {
  return Math.max(
    1,
    notes.at(-1)?.atNs ?? 0,
    ...verdict.phases.map((phase) => phase.endNs),
    ...verdict.faults.map((fault) => fault.endNs ?? 0),
    ops.reduce((end, op) => Math.max(end, op.endNs ?? op.startNs), 0),
  );
}

/** A fault, or something else that the timeline shows like one. */
type Span = Pick<Band, 'id' | 'kind' | 'what' | 'hadEffect'> & FaultTimes;

function listRestartSpans({ restarts = [] }: Judged, names: NodeNames): readonly Span[] {
  return restarts.map(({ node, ...times }, i) => {
    const what = `${visible(nodeName(node, names))}, not by splitbrain`;
    return { id: `r${i + 1}`, kind: 'restart', what, hadEffect: true, ...times };
  });
}

/** Puts each fault on the first row that is free at its start. */
export function arrangeBands(faults: readonly Span[], endNs: number): Band[] {
  const rowsEndNs: number[] = [];
  const started = faults.flatMap((fault) => {
    if (fault.startNs === null) return [];
    return [{ fault, startNs: fault.startNs, endNs: fault.endNs ?? endNs }];
  });
  started.sort((a, b) => a.startNs - b.startNs);
  return started.map(({ fault, ...span }) => {
    const free = rowsEndNs.findIndex((rowEndNs) => rowEndNs <= span.startNs);
    const row = free === -1 ? rowsEndNs.length : free;
    rowsEndNs[row] = span.endNs;
    const certain = findCertainSpan(fault);
    const inForceNs = certain && ([certain.fromNs, Math.min(certain.toNs, span.endNs)] as const);
    const isWhole = inForceNs?.[0] === span.startNs && inForceNs[1] === span.endNs;
    return {
      id: fault.id,
      kind: fault.kind,
      what: fault.what,
      hadEffect: fault.hadEffect,
      row,
      ...span,
      ...(isWhole ? {} : { inForceNs }),
    };
  });
}

/** The starts of the phases, and the first finding for each invariant. */
function momentsOf({ phases, invariants }: Judged): PageData['moments'] {
  const broken = (invariants?.findings ?? []).flatMap(({ invariant, atNs }) =>
    atNs === null ? [] : [{ name: `✗ ${invariant}`, atNs }],
  );
  const firstOfEach = broken.filter(
    ({ name }, i) => broken.findIndex((b) => b.name === name) === i,
  );
  const starts = phases.map(({ name, startNs }) => ({ name: phaseName(name), atNs: startNs }));
  return [...starts, ...firstOfEach].sort((a, b) => a.atNs - b.atNs);
}

/** The time around the first broken invariant; null if there is none. */
function windowOf({ invariants }: Judged): PageData['window'] {
  const atNs = invariants?.findings.find((finding) => finding.atNs !== null)?.atNs ?? null;
  return atNs === null ? null : { fromNs: Math.max(0, atNs - BEFORE_NS), toNs: atNs + AFTER_NS };
}

/** Who took part, and what a reader wants to see beside the operations. */
export interface Scene extends Pick<PageData, 'nodes' | 'nodeNames' | 'areEvents'> {
  /** How many clients there were at a time; 0 if that is unknown. */
  readonly concurrency: number;
  readonly notes?: PageData['moments'];
  /**
   * For each key, the operations in the order that explains most answers. Default: those of the
   * counterexamples
   */
  readonly orders?: readonly (readonly number[])[];
}

type Judged = Pick<
  VerdictFile,
  'check' | 'faults' | 'restarts' | 'phases' | 'invariants' | 'leaders' | 'clocks'
>;

/** An empty column if nothing is known. */
function unlessNull<T>(column: readonly (T | null)[]): readonly (T | null)[] {
  return column.every((value) => value === null) ? [] : column;
}

function indexOf({ operation }: Violation['related'][number]): number {
  return operation.index;
}

/** Collects what the page's script draws; null if no operation was recorded. */
export function pageDataOf(
  scene: Scene,
  verdict: Judged,
  operations: readonly ReportedOperation[],
  violation: Violation | null,
): PageData | null {
  if (operations.length === 0) return null;
  const { nodes, nodeNames, concurrency, areEvents = false, notes = [] } = scene;
  const counterexamples = verdict.check?.counterexamples ?? [];
  const orders = scene.orders ?? counterexamples.map((one) => one.partialLinearization);
  const placeOf = new Map(orders.flatMap((order) => order.map((id, at) => [id, at + 1])));
  const endNs = endOf(verdict, notes, operations);
  const lanes = lanesOf(operations, concurrency, endNs);
  const keys = new Names();
  const functions = new Names();
  const errors = new Names();
  const violating = new Set(
    counterexamples.flatMap(({ violatingOperation, anomaly }) => [
      violatingOperation,
      ...(anomaly?.cycle.map(({ from }) => from) ?? []),
    ]),
  );
  const shown = new Set([...violating, ...(violation?.related ?? []).map(indexOf)]);
  const columnOf = new Map<number, number>();
  for (const [column, { index }] of operations.entries()) {
    if (shown.has(index)) columnOf.set(index, column);
  }
  const columns: OperationColumns = {
    index: operations.map((op) => op.index),
    process: operations.map(({ process }) =>
      typeof process === 'string' ? visible(process) : process,
    ),
    lane: operations.map((op) => lanes.get(op.process) ?? 0),
    f: operations.map((op) => functions.number(op.f)),
    key: operations.map((op) => keys.number(op.key ?? '(no key)')),
    error: operations.map((op) => (op.error === null ? -1 : errors.number(op.error))),
    startNs: operations.map((op) => op.startNs),
    lengthNs: operations.map((op) => (op.endNs === null ? null : op.endNs - op.startNs)),
    outcome: operations.map((op) =>
      OUTCOMES.indexOf(violating.has(op.index) ? 'violation' : op.outcome),
    ),
    text: operations.map((op) => visible(operationText(op))),
    node: unlessNull(operations.map((op) => op.node)),
    logIndex: unlessNull(operations.map((op) => op.logIndex)),
    term: unlessNull(operations.map((op) => op.term)),
    state: unlessNull(operations.map(({ state }) => (state === undefined ? null : visible(state)))),
    place: unlessNull(operations.map((op) => placeOf.get(op.index) ?? null)),
  };
  return {
    ...(areEvents && { areEvents }),
    endNs,
    ...(operations.every(({ key }) => key === null) && { isKeyless: true }),
    keys: keys.list.map(visible),
    functions: functions.list.map(visible),
    errors: errors.list.map(visible),
    laneCount: [...lanes.values()].reduce((max, lane) => Math.max(max, lane), 0) + 1,
    operations: columns,
    bands: arrangeBands([...verdict.faults, ...listRestartSpans(verdict, nodeNames)], endNs),
    moments: [...momentsOf(verdict), ...notes].sort((a, b) => a.atNs - b.atNs),
    leaders: verdict.leaders,
    nodes,
    nodeNames: nodeNames?.map(visible),
    buckets: bucketsOf(operations, endNs),
    clocks: clockSeriesOf(verdict.clocks, verdict.faults),
    window: violation ?? windowOf(verdict),
    violationName: describePromise(verdict.check).violation,
    violation: violation && violationData(violation, columns, columnOf),
    otherViolations: counterexamples.slice(1).flatMap((other) => {
      const operation = columnOf.get(other.violatingOperation);
      return operation === undefined ? [] : [{ operation, key: columns.key[operation] ?? -1 }];
    }),
  };
}

/** @param columnOf an operation's index in the columns, by its invoke index */
function violationData(
  { operation, related }: Violation,
  { key }: OperationColumns,
  columnOf: ReadonlyMap<number, number>,
): PageData['violation'] {
  const at = columnOf.get(operation.index) ?? -1;
  const columnsOf = (chosen: typeof related) =>
    chosen.flatMap((one) => columnOf.get(one.operation.index) ?? []);
  const others = related.filter((one) => one.operation !== operation);
  const cycle = related.filter(({ relation }) => relation === 'cycle');
  return {
    operation: at,
    key: key[at] ?? -1,
    ...(cycle.length > 0 && {
      label: `a cycle of ${cycle.map((one) => `T${indexOf(one)}`).join(', ')}`,
    }),
    writers: columnsOf(others.filter(({ relation }) => relation === 'writer')),
    conflicting: columnsOf(others.filter(({ isConflicting }) => isConflicting)),
  };
}
