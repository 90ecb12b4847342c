import { execFileSync } from 'node:child_process';
import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { HistoryEvent, Json } from '../../checker/core/history/event.ts';
import { isList, nameOf } from '../../checker/core/history/json.ts';
import { paired } from '../../checker/core/history/operations.ts';
import type { Paired } from '../../checker/core/history/paired.ts';
import { readOperations } from '../../checker/formats/history-file.ts';
import type { Synthetic } from '../../checker/testing/histories/synthetic.ts';

/** With more events than this, a history is read from a file for every pass. */
const MAX_HELD = 100_000;
const LINES_AT_A_TIME = 10_000;
/**
 * The events of a synthetic history are about 50 ns apart. This makes it 50 µs, as in a fast test.
 */
export const TIME_FACTOR = 1_000;

/** Creates the input of a check, again for every pass. */
export type Source = () => Promise<readonly Paired[]>;

/**
 * Keeps the events of short histories in memory. Long histories are written to files and read for
 * every pass, because garbage collection with millions of events in memory takes as long as a
 * check.
 */
export function sourceOf(histories: readonly (readonly HistoryEvent[])[], folder: string): Source {
  const events = histories.reduce((sum, { length }) => sum + length, 0);
  if (events <= MAX_HELD) return async () => histories.map((history) => paired(history));
  const files = histories.map((history, number) => {
    const file = join(folder, `case-${number}.jsonl`);
    writeHistory(file, history);
    return file;
  });
  return fromFiles(files);
}

/** Generates the history in another process, so that this one has no garbage from it. */
export function sourceOfPlan(plan: Synthetic, folder: string): Source {
  const script = fileURLToPath(new URL('./write-synthetic.js', import.meta.url));
  const file = join(folder, 'case.jsonl');
  const args = ['--max-old-space-size=16384', script, file, JSON.stringify(plan)];
  execFileSync(process.execPath, args);
  return fromFiles([file]);
}

/** Writes a history with one event a line. The default format is JSON Lines. */
export function writeHistory(
  file: string,
  history: Iterable<HistoryEvent>,
  formatEvent: (event: HistoryEvent) => string = JSON.stringify,
  header = '',
): void {
  const out = openSync(file, 'w');
  writeSync(out, header);
  let lines: string[] = [];
  for (const event of history) {
    lines.push(`${formatEvent(event)}\n`);
    if (lines.length < LINES_AT_A_TIME) continue;
    writeSync(out, lines.join(''));
    lines = [];
  }
  writeSync(out, lines.join(''));
  closeSync(out);
}

/** Formats an event as Jepsen does: the key is a number in a tuple, and an error is a map. */
export function formatEdn({
  index,
  time,
  type,
  process,
  f,
  key,
  value = null,
  error,
}: HistoryEvent): string {
  const client = typeof process === 'string' ? `:${process}` : process;
  const tuple = formatEdnValue(key === undefined ? value : [Number(key.slice(1)), value]);
  const more =
    error === undefined ? '' : `, :error {:type :${error}, :node "n1", :definite? false}`;
  return `{:index ${index}, :time ${time}, :type :${type}, :process ${client}, :f :${f}, :value ${tuple}${more}}`;
}

export const CSV_COLUMNS = ['index', 'time', 'type', 'process', 'f', 'key', 'value'] as const;

export function formatCsv(event: HistoryEvent): string {
  const cells = CSV_COLUMNS.map((column) => nameOf(event[column] ?? ''));
  return cells.map((cell) => (/[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join();
}

function formatEdnValue(value: Json): string {
  if (isList(value)) return `[${value.map(formatEdnValue).join(' ')}]`;
  return value === null ? 'nil' : JSON.stringify(value);
}

function fromFiles(files: readonly string[]): Source {
  return async () => {
    const all: Paired[] = [];
    for (const file of files) all.push((await readOperations(file)).history);
    return all;
  };
}
