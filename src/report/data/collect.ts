import assert from 'node:assert/strict';
import { operationName } from '../../../checker/core/history/text.ts';
import { visible } from '../../../checker/core/history/visible.ts';
import type { ObjectOrder } from '../../../checker/states.ts';
import { type FaultTimes, findCertainSpan } from '../../base/fault-times.ts';
import { type NodeNames, nodeName } from '../../base/network.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { operationText, phaseName } from '../format.ts';
import { NO_RECORDS, type NodeRecords } from '../records/node-records.ts';
import { bucketsOf } from './buckets.ts';
import { clockSeriesOf } from './clocks.ts';
import { trimFault } from './fault-ends.ts';
import { lanesOf } from './lanes.ts';
import type { ReportedOperation } from './operations.ts';
import { type Band, type OperationColumns, OUTCOMES, type PageData } from './page-data.ts';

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

/** A fault, or something else that the picture shows like one. */
type Span = Pick<Band, 'id' | 'kind' | 'what' | 'hadEffect' | 'nodes'> &
  Partial<Pick<Band, 'withoutMajority' | 'point' | 'afterMs'>> &
  FaultTimes;

function listRestartSpans({ restarts = [] }: Judged, names: NodeNames): readonly Span[] {
  return restarts.map(({ node, startNs, endNs }, i) => {
    const times = { startNs, inForceNs: startNs, healingNs: endNs, endNs };
    const what = `restarted ${nodeName(node, names)}, not by splitbrain`;
    return { id: `r${i + 1}`, kind: 'restart', what, nodes: [node], hadEffect: true, ...times };
  });
}

/** An ambush itself says only when it waited. */
function listStrikeSpans({ faults }: Judged): readonly Span[] {
  return faults.flatMap(({ id, strikes = [] }) =>
    strikes.map((strike) => {
      const { how: kind, healingNs: endNs, after } = strike;
      const afterMs = after === undefined ? {} : { afterMs: after };
      return { ...strike, ...afterMs, id, kind, hadEffect: true, endNs };
    }),
  );
}

/** The faults that began, in that order. */
function listBands(faults: readonly Span[], endNs: number): Band[] {
  const started = faults.flatMap((fault) => {
    if (fault.startNs === null) return [];
    return [{ fault, startNs: fault.startNs, endNs: fault.endNs ?? endNs }];
  });
  started.sort((a, b) => a.startNs - b.startNs);
  return started.map(({ fault, ...span }) => {
    const { id, kind, what, hadEffect, nodes, withoutMajority = [] } = fault;
    const certain = findCertainSpan(fault);
    const inForceNs = certain && ([certain.fromNs, Math.min(certain.toNs, span.endNs)] as const);
    const hit = { nodes: [...new Set([...nodes, ...withoutMajority])], withoutMajority };
    const { point, afterMs } = fault;
    const traits = {
      ...describeKind(kind),
      ...(point && { point }),
      ...(afterMs !== undefined && { afterMs }),
    };
    return { id, kind, ...traits, what: visible(what), hadEffect, inForceNs, ...hit, ...span };
  });
}

/** What a page is made of, besides the verdict. */
export interface Material
  extends Pick<PageData, 'nodes' | 'nodeNames' | 'areEvents' | 'focus'>,
    Partial<Pick<PageData, 'moments' | 'records' | 'notes' | 'others'>> {
  readonly operations: readonly ReportedOperation[];
  readonly orders: readonly ObjectOrder[];
  /** How many clients there were at a time; 0 if that is unknown. */
  readonly concurrency: number;
}

type Judged = Pick<
  VerdictFile,
  'check' | 'faults' | 'restarts' | 'phases' | 'leaders' | 'leadership' | 'clocks'
>;

/** An empty column if nothing is known. */
function unlessNull<T>(column: readonly (T | null)[]): readonly (T | null)[] {
  return column.every((value) => value === null) ? [] : column;
}

/** The earliest and the latest time that any record has. */
function findExtent({ operations, moments = [], notes = [] }: Material, verdict: Judged) {
  const times = [
    ...[moments[0], moments.at(-1), notes[0], notes.at(-1)].flatMap((event) => event?.atNs ?? []),
    ...verdict.phases.flatMap((phase) => [phase.startNs, phase.endNs]),
    ...verdict.faults.flatMap((fault) => fault.endNs ?? []),
    ...(operations[0] === undefined ? [] : [operations[0].startNs]),
  ];
  const startNs = times.length === 0 ? 0 : Math.min(...times);
  const lastNs = operations.reduce((end, op) => Math.max(end, op.endNs ?? op.startNs), startNs);
  return {
    startNs,
    endNs: Math.max(startNs + Math.max(1, Math.abs(startNs) * 1e-12), lastNs, ...times),
  };
}

function showRecords({ messageIds: _, ...records }: NodeRecords): NodeRecords {
  return {
    ...records,
    messages: records.messages.map((message) => ({ ...message, body: visible(message.body) })),
    output: records.output.map((output) => ({
      ...output,
      text: visible(output.text),
      ...(output.prefix && { prefix: visible(output.prefix) }),
      ...(output.fields && { fields: visible(output.fields) }),
      ...(output.stack && {
        stack: output.stack.map((line) => visible(line.replaceAll('\t', '  '))),
      }),
    })),
    sources: records.sources.map((source) => ({
      ...source,
      file: visible(source.file),
      text: visible(source.text),
    })),
  };
}

/** The columns of the operations, and the names that their numbers stand for. */
function tabulateOperations(
  operations: readonly ReportedOperation[],
  lanes: ReadonlyMap<ReportedOperation['process'], number>,
) {
  const [keys, functions, errors] = [new Names(), new Names(), new Names()];
  const columns: OperationColumns = {
    index: operations.map((op) => op.index),
    process: operations.map(({ process }) =>
      typeof process === 'string' ? visible(process) : process,
    ),
    lane: operations.map(({ process }) => {
      const lane = lanes.get(process);
      assert(lane !== undefined, 'every process has a lane');
      return lane;
    }),
    f: operations.map((op) => functions.number(operationName(op.f, op.input))),
    key: operations.map((op) => keys.number(op.key ?? '(no key)')),
    error: operations.map((op) => (op.error === null ? -1 : errors.number(op.error))),
    startNs: operations.map((op) => op.startNs),
    lengthNs: operations.map((op) => (op.endNs === null ? null : op.endNs - op.startNs)),
    outcome: operations.map((op) => OUTCOMES.indexOf(op.outcome)),
    text: operations.map((op) => visible(operationText(op))),
    node: unlessNull(operations.map((op) => op.node)),
    logIndex: unlessNull(operations.map((op) => op.logIndex)),
    term: unlessNull(operations.map((op) => op.term)),
  };
  return { columns, keys, functions, errors };
}

/** Collects what the pictures and the lists of events show. All text in it is safe to display. */
export function collectPageData(material: Material, verdict: Judged): PageData {
  const { nodes, nodeNames, concurrency, areEvents, operations, moments = [] } = material;
  const { records = NO_RECORDS } = material;
  const { startNs, endNs } = findExtent(material, verdict);
  const lanes = lanesOf(operations, concurrency, endNs);
  const wrong = (verdict.check?.counterexamples ?? []).flatMap(
    ({ violatingOperation, anomaly }) => [
      violatingOperation,
      ...(anomaly?.cycle.map(({ from }) => from) ?? []),
    ],
  );
  const positions = new Map<number, number>();
  for (const [at, { index }] of operations.entries()) positions.set(index, at);
  const { columns, keys, functions, errors } = tabulateOperations(operations, lanes);
  const phases = verdict.phases.map(({ name, startNs }) => ({
    name: phaseName(name),
    atNs: startNs,
  }));
  return {
    ...(areEvents && { areEvents }),
    startNs,
    endNs,
    ...(operations.every(({ key }) => key === null) && { isKeyless: true }),
    keys: keys.list.map(visible),
    functions: functions.list.map(visible),
    errors: errors.list.map(visible),
    laneCount: [...lanes.values()].reduce((max, lane) => Math.max(max, lane + 1), 0),
    operations: columns,
    wrong: [...new Set(wrong)].flatMap((index) => positions.get(index) ?? []),
    violationName: describePromise(verdict.check).violation,
    // An excerpt lacks some operations, and an order with gaps would show wrong states.
    orders: material.orders
      .filter((order) => order.operations.every((id) => positions.has(id)))
      .map((order) => ({
        operations: order.operations.flatMap((id) => positions.get(id) ?? []),
        states: order.states.map(visible),
      })),
    bands: listBands(
      [
        ...[...verdict.faults, ...listStrikeSpans(verdict)].map((span) => trimFault(span, records)),
        ...listRestartSpans(verdict, nodeNames),
      ],
      endNs,
    ),
    moments: [...phases, ...moments].sort((a, b) => a.atNs - b.atNs),
    leaders: verdict.leaders,
    ...(verdict.leadership && { leadership: verdict.leadership }),
    nodes,
    nodeNames: nodeNames?.map(visible),
    records: showRecords(records),
    notes: material.notes ?? [],
    buckets: bucketsOf(nodes.length === 0 ? [] : operations, endNs),
    clocks: clockSeriesOf(verdict.clocks, verdict.faults),
    focus: material.focus,
    others: material.others ?? [],
  };
}
