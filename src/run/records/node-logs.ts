/** The saved logs of nodes: `nodes/<node>.log`. */

import { appendFileSync, copyFileSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LifeEvent } from '../../base/exits/life-events.ts';
import { readLines } from '../../base/read-lines.ts';
import { formatTimestamp, parseTimestamp } from '../../base/time.ts';
import { LOG_MARK } from '../../contract/node-files.ts';
import { describeLifeEvent } from '../findings/life-wording.ts';
import { RUN_FILES } from './folder.ts';

const TIME = /^\d{4}-\d\d-\d\dT\S+ ?/;
const BATCH_LINES = 1000;

/** A line of a saved log. A line without a time continues the previous line. */
interface LogLine {
  readonly timeMs: number | undefined;
  readonly text: string;
  readonly isMark: boolean;
}

export function parseLogLine(line: string): LogLine {
  const [prefix = ''] = TIME.exec(line) ?? [];
  const text = line.slice(prefix.length);
  return {
    timeMs: parseTimestamp(prefix.trim()),
    text,
    isMark: text.startsWith(LOG_MARK),
  };
}

export function readNodeLog(folder: string, node: number): Iterable<string> {
  return readLines(getLogPath(folder, node));
}

/** Adds a marker line for each start and exit to a run's logs, replacing earlier markers. */
export function markLogs(folder: string, lives: readonly LifeEvent[]): void {
  const timedEvents = lives.filter(({ logMs }) => logMs !== undefined);
  for (const node of new Set(timedEvents.map((event) => event.node))) {
    const file = getLogPath(folder, node);
    if (!existsSync(file)) continue;
    const own = timedEvents.filter((event) => event.node === node);
    const temporary = `${file}.tmp`;
    const batch: string[] = [];
    writeFileSync(temporary, '');
    for (const line of addMarks(readLines(file), own)) {
      if (batch.push(`${line}\n`) >= BATCH_LINES)
        appendFileSync(temporary, batch.splice(0).join(''));
    }
    appendFileSync(temporary, batch.join(''));
    // Unlike a rename, a copy keeps the hard link that gives the log its second name.
    copyFileSync(temporary, file);
    rmSync(temporary);
  }
}

function* addMarks(lines: Iterable<string>, events: readonly LifeEvent[]): Generator<string> {
  const due = [...events];
  const takeMarks = function* (untilMs: number) {
    for (let [next] = due; next !== undefined; [next] = due) {
      const { event, logMs = 0 } = next;
      // A process may print before its start is reported.
      if (event !== 'start' && logMs >= untilMs) return;
      const time = formatTimestamp(Math.min(logMs, untilMs));
      yield `${time} ${LOG_MARK}the node ${describeLifeEvent(next)}`;
      due.shift();
    }
  };
  for (const line of lines) {
    const { timeMs, isMark } = parseLogLine(line);
    if (isMark) continue;
    if (timeMs !== undefined) yield* takeMarks(timeMs);
    yield line;
  }
  yield* takeMarks(Infinity);
}

function getLogPath(folder: string, node: number): string {
  return join(folder, RUN_FILES.nodes, `${node}.log`);
}
