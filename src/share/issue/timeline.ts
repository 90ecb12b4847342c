/** Merges the nodes' logs with the faults and the failure, on the run's clock. */

import { isErrorLine, readMessage } from '../../base/logs/lines.ts';
import { nodeName } from '../../base/network.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { countNoun, moment, PROCESS_PHRASES } from '../../report/format.ts';
import type { OutputLine } from '../../report/records/node-records.ts';
import type { Incident, PlayedFault } from './incident.ts';

const MAX_FAULTS = 3;
const MAX_MARKS = 60;
const MAX_LINES = 80;
const MAX_LENGTH = 30_000;
/** Errors, and lines of the node that failed, count this many times as much. */
const PREFERENCE = 4;
const MARGIN_NS = 2e9;

/** What splitbrain did or saw. */
interface Mark {
  readonly atNs: number;
  readonly text: string;
}

/** The lines around the failure, and around the last faults of the node that failed. */
export function mergeTimeline(incident: Incident): readonly string[] {
  const { atNs, node, faults, records, run, verdict } = incident;
  const name = (id: number) => nodeName(id, run.config.system.nodeNames);
  const own = faults.filter(({ nodes }) => node !== null && nodes.includes(node));
  const stop = own.filter((one) => one.strikes || getFaultType(one).leavesNodes).slice(-1);
  const deciding = [...stop, ...(own.length > 0 ? own : faults).slice(-MAX_FAULTS)];
  const fromNs = Math.min(atNs, ...deciding.map(({ startNs }) => startNs)) - MARGIN_NS;
  const isNear = (one: Pick<Mark, 'atNs'>) => one.atNs >= fromNs && one.atNs <= atNs + MARGIN_NS;
  const lives = (records?.processes ?? []).filter(isNear);
  const failure = {
    atNs,
    text: `FAILURE: ${verdict.failure?.statement.claim ?? verdict.sentence}`,
  };
  const marks = [
    ...faults.flatMap(listMarks).filter(isNear),
    ...lives.map((one) => ({
      atNs: one.atNs,
      text: `${name(one.node)} ${PROCESS_PHRASES[one.event]}`,
    })),
  ]
    .sort(byTime)
    .slice(-MAX_MARKS);
  const events = [
    failure,
    ...deciding.flatMap(listMarks),
    ...lives.filter((one) => one.node === node),
  ];
  const output = rankLines(
    records?.output ?? [],
    events.map((one) => one.atNs),
    node,
  ).filter(isNear);
  const kept = takeFirst(output);
  const chosen = (records?.output ?? []).filter((line) => kept.has(line));
  const rows: (Mark | OutputLine)[] = [...marks, ...chosen, failure];
  const skipped = output.length - chosen.length;
  return [
    ...rows
      .sort(byTime)
      .map(
        (one) =>
          `${moment(one.atNs).padStart(9)}  ${'node' in one ? name(one.node) : '>>>'}  ${one.text}`,
      ),
    ...(skipped > 0
      ? [`(The full logs have ${countNoun(skipped, 'more line')} from this time.)`]
      : []),
  ];
}

function listMarks({
  startNs,
  healingNs,
  endNs,
  what,
  strikes = [],
}: PlayedFault): readonly Mark[] {
  const untilNs = healingNs ?? endNs;
  return [
    { atNs: startNs, text: what },
    ...strikes.map((strike) => ({ atNs: strike.startNs, text: strike.what })),
    ...(untilNs === null ? [] : [{ atNs: untilNs, text: `end of: ${what}` }]),
  ];
}

/** Sorts lines: rare ones first, and those that are close to one of these times. */
function rankLines(
  output: readonly OutputLine[],
  timesNs: readonly number[],
  node: number | null,
): readonly OutputLine[] {
  const shapes = output.map(findShape);
  const counts = new Map<string | undefined, number>();
  for (const shape of shapes) counts.set(shape, (counts.get(shape) ?? 0) + 1);
  const ranked = output.map((line, at) => {
    const distanceNs = Math.min(...timesNs.map((atNs) => Math.abs(atNs - line.atNs)));
    const reasons = Number(line.node === node) + Number(isErrorLine(line.text));
    return {
      line,
      rank: ((MARGIN_NS + distanceNs) * (counts.get(shapes[at]) ?? 1)) / PREFERENCE ** reasons,
    };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ line }) => line);
}

function takeFirst(ranked: readonly OutputLine[]): ReadonlySet<OutputLine> {
  const chosen = new Set<OutputLine>();
  let length = 0;
  for (const line of ranked.slice(0, MAX_LINES)) {
    length += line.text.length;
    if (length <= MAX_LENGTH) chosen.add(line);
  }
  return chosen;
}

/** The same for lines that differ only in their numbers. */
function findShape({ text }: OutputLine): string {
  return readMessage(text).replaceAll(/\b[\da-f]{8,}\b|\d+/g, '#');
}

function byTime(a: Mark, b: Mark): number {
  return a.atNs - b.atNs;
}
