/** Merges the nodes' logs with the faults and the failure, on the run's clock. */

import { isDeepStrictEqual } from 'node:util';
import { nodeName } from '../../base/network.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { byInterest, findLastGoodNs } from '../../report/data/unusual.ts';
import { countNoun, joinLine, moment, PROCESS_PHRASES } from '../../report/format.ts';
import type { OutputLine } from '../../report/records/node-records.ts';
import type { InjectedFault, SharedFailure } from './incident.ts';

const MAX_MARKS = 60;
const MAX_ENTRIES = 80;
const MAX_LENGTH = 30_000;
const MARGIN_NS = 2e9;

/** What splitbrain did or saw. */
interface Mark {
  readonly atNs: number;
  readonly text: string;
}

/** The least usual entries from the last good moment until the failure, without their stacks. */
export function mergeTimeline(incident: SharedFailure): readonly string[] {
  const { atNs, untilNs, sinceNs, node, faults, records, run, verdict } = incident;
  const name = (id: number) => nodeName(id, run.config.system.nodeNames);
  const spans = faults.map((fault) => ({ ...fault, endNs: fault.endNs ?? untilNs }));
  const fromNs = findLastGoodNs(spans, node, sinceNs) - MARGIN_NS;
  const isNear = (mark: Pick<Mark, 'atNs'>) =>
    mark.atNs >= fromNs && mark.atNs <= untilNs + MARGIN_NS;
  const failure = {
    atNs,
    text: `FAILURE: ${verdict.failure?.statement.claim ?? verdict.sentence}`,
  };
  const marks = [
    ...faults.flatMap((fault) => listMarks(fault, faults)),
    ...(records?.processes ?? []).map((process) => ({
      atNs: process.atNs,
      text: `${name(process.node)} ${PROCESS_PHRASES[process.event]}`,
    })),
  ]
    .filter(isNear)
    .sort(byTime)
    .slice(-MAX_MARKS);
  const output = (records?.output ?? []).filter(isNear);
  const kept = takeFirst(
    output.toSorted(
      (a, b) =>
        byInterest(a, b) ||
        Number(b.node === node) - Number(a.node === node) ||
        Math.abs(a.atNs - atNs) - Math.abs(b.atNs - atNs),
    ),
  );
  const rows: (Mark | OutputLine)[] = [
    ...marks,
    ...output.filter((line) => kept.has(line)),
    failure,
  ];
  const skipped = output.length - kept.size;
  return [
    ...rows
      .sort(byTime)
      .map(
        (row) =>
          `${moment(row.atNs).padStart(9)}  ${'node' in row ? name(row.node) : '>>>'}  ${joinLine(row)}`,
      ),
    ...(skipped > 0
      ? [`(The full logs have ${countNoun(skipped, 'more line')} from this time.)`]
      : []),
  ];
}

/** Faults that do the same to the same nodes, and overlap, read like one. */
function listMarks(fault: InjectedFault, all: readonly InjectedFault[]): readonly Mark[] {
  const { startNs, what, strikes = [] } = fault;
  const findEnd = (injected: InjectedFault) => injected.endNs ?? Infinity;
  const findEffect = (injected: InjectedFault) => [
    injected.kind,
    injected.nodes,
    injected.withoutMajority,
  ];
  const endNs = findEnd(fault);
  const twins = all.filter((other) => isDeepStrictEqual(findEffect(other), findEffect(fault)));
  const hasBegun = twins.some(
    (twin) => twin.what === what && twin.startNs < startNs && startNs <= findEnd(twin),
  );
  const goesOn = twins.some((twin) => twin.startNs <= endNs && endNs < findEnd(twin));
  const hasEnd = endNs < Infinity && !goesOn && !getFaultType(fault).isMomentary;
  return [
    ...(hasBegun ? [] : [{ atNs: startNs, text: what }]),
    ...strikes.map((strike) => ({ atNs: strike.startNs, text: strike.what })),
    ...(hasEnd ? [{ atNs: endNs, text: `end of: ${what}` }] : []),
  ];
}

function takeFirst(ranked: readonly OutputLine[]): ReadonlySet<OutputLine> {
  const chosen = new Set<OutputLine>();
  let length = 0;
  for (const line of ranked.slice(0, MAX_ENTRIES)) {
    length += joinLine(line).length;
    if (length <= MAX_LENGTH) chosen.add(line);
  }
  return chosen;
}

function byTime(a: Mark, b: Mark): number {
  return a.atNs - b.atNs;
}
