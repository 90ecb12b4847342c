/** Merges the nodes' logs with the faults and the failure, on the run's clock. */

import { isErrorLine, readMessage } from '../../base/exits/log-lines.ts';
import { nodeName } from '../../base/network.ts';
import { getFaultType } from '../../nemesis/faults/list.ts';
import { countNoun, moment, PROCESS_PHRASES } from '../../report/format.ts';
import type { OutputLine } from '../../report/records/node-records.ts';
import type { Incident, PlayedFault } from './incident.ts';

const MAX_FAULTS = 3;
const MAX_MARKS = 60;
const MAX_LINES = 120;
const MAX_LENGTH = 30_000;
/** Of the lines of one node that differ only in their numbers. */
const MAX_ALIKE = 3;
/** Errors, and lines of the node that failed, may be this many times further from an event. */
const PREFERENCE = 8;
const MARGIN_NS = 2e9;

/** What splitbrain did or saw. */
interface Mark {
  readonly atNs: number;
  readonly text: string;
}

/** The lines around the failure, and around the last faults of the node that failed. Gaps are marked. */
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
  const output = (records?.output ?? []).filter(isNear);
  const chosen = chooseLines(
    output,
    events.map((one) => one.atNs),
    node,
  );
  const lines: string[] = [];
  let skipped = 0;
  for (const one of [...marks, ...output, failure].sort(byTime) as (Mark | OutputLine)[]) {
    if ('node' in one && !chosen.has(one)) {
      skipped++;
      continue;
    }
    if (skipped > 0) lines.push(`${' '.repeat(11)}(${countNoun(skipped, 'line')} left out)`);
    skipped = 0;
    lines.push(
      `${moment(one.atNs).padStart(9)}  ${'node' in one ? name(one.node) : '>>>'}  ${one.text}`,
    );
  }
  return lines;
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

/** The lines that are closest to one of these times. */
function chooseLines(
  output: readonly OutputLine[],
  timesNs: readonly number[],
  node: number | null,
): ReadonlySet<OutputLine> {
  const ranked = output.map((line) => {
    const distanceNs = Math.min(...timesNs.map((atNs) => Math.abs(atNs - line.atNs)));
    const reasons = Number(line.node === node) + Number(isErrorLine(line.text));
    return { line, rank: distanceNs / PREFERENCE ** reasons };
  });
  const chosen = new Set<OutputLine>();
  const shapes = new Map<string, number>();
  let length = 0;
  for (const { line } of ranked.sort((a, b) => a.rank - b.rank)) {
    const shape = `${line.node} ${readMessage(line.text).replaceAll(/\b[\da-f]{8,}\b|\d+/g, '#')}`;
    const alike = shapes.get(shape) ?? 0;
    if (alike === MAX_ALIKE) continue;
    shapes.set(shape, alike + 1);
    length += line.text.length;
    if (length > MAX_LENGTH || chosen.size === MAX_LINES) break;
    chosen.add(line);
  }
  return chosen;
}

function byTime(a: Mark, b: Mark): number {
  return a.atNs - b.atNs;
}
