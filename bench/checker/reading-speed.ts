import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HistoryEvent, Json } from '../../checker/history/event.ts';
import { isList, nameOf } from '../../checker/history/json.ts';
import { syntheticHistory } from '../../checker/testing/histories/synthetic.ts';
import { median } from './measure.ts';
import { writeHistory } from './source.ts';
import { timeCheck } from './whole-process.ts';

/** What the process `splitbrain check` needs for one file. */
export interface ReadingCost {
  /** The median of the runs. */
  readonly cpuSeconds: number;
  /** The maximum of the runs. */
  readonly peakMiB: number;
}

type Format = 'jsonl' | 'edn' | 'csv';

const COLUMNS = ['index', 'time', 'type', 'process', 'f', 'key', 'value', 'error'] as const;
const EVENTS_PER_FAULT = 1_000;
/** The generator's events are about 50 ns apart. This makes it 50 µs, as in a fast test. */
const TIME_FACTOR = 1_000;

/**
 * Writes one history as JSON Lines, as Jepsen's EDN and as CSV, and runs `splitbrain check` on each
 * file. The history has 10 clients on 10 registers, 0.5 % timeouts, and a nemesis.
 *
 * @param root the folder of the package, which must be built
 * @throws Error if a file is not found to be valid
 */
export function measureReadingSpeed(
  root: string,
  operations = 1_000_000,
  runs = 3,
): Record<Format, ReadingCost> {
  const folder = mkdtempSync(join(tmpdir(), 'splitbrain-reading-'));
  try {
    const files = writeFiles(folder, operations);
    // The formats take turns, so that a slow minute of the machine affects all of them.
    const rounds = Array.from({ length: runs }, () => ({
      jsonl: checkValidFile(root, files.jsonl),
      edn: checkValidFile(root, files.edn),
      csv: checkValidFile(root, files.csv),
    }));
    const summarize = (format: Format): ReadingCost => ({
      cpuSeconds: median(rounds.map((round) => round[format].cpuSeconds)),
      peakMiB: Math.max(...rounds.map((round) => round[format].peakMiB)),
    });
    return { jsonl: summarize('jsonl'), edn: summarize('edn'), csv: summarize('csv') };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function checkValidFile(root: string, file: string): ReadingCost {
  const { status, cpuSeconds, peakMiB } = timeCheck(root, file);
  if (status !== 0) throw new Error(`expected ${file} to be valid, got exit code ${status}`);
  return { cpuSeconds, peakMiB };
}

function writeFiles(folder: string, operations: number): Record<Format, string> {
  const plan = { operations, clients: 10, keys: 10, crashedPerMille: 5, seed: 9 };
  const history = syntheticHistory(plan);
  const name = join(folder, 'history');
  const files = { jsonl: `${name}.jsonl`, edn: `${name}.edn`, csv: `${name}.csv` };
  writeHistory(files.jsonl, addFaults(history));
  writeHistory(files.edn, addFaults(history), formatEdn);
  writeHistory(files.csv, addFaults(history), formatRow, `${COLUMNS.join(',')}\n`);
  return files;
}

/** Adds the events of a nemesis, and an error to each timeout. */
function* addFaults(history: readonly HistoryEvent[]): Generator<HistoryEvent> {
  let index = 0;
  for (const event of history) {
    const time = (event.time ?? 0) * TIME_FACTOR;
    if (event.index % EVENTS_PER_FAULT === EVENTS_PER_FAULT - 1) {
      yield { index: index++, time, type: 'info', process: 'nemesis', f: 'kill', value: ['n1'] };
    }
    const copy = { ...event, index: index++, time };
    yield event.type === 'info' ? { ...copy, error: 'timeout' } : copy;
  }
}

/** Formats an event as Jepsen does: the key is a number in a tuple, and an error is a map. */
function formatEdn({ index, time, type, process, f, key, value = null, error }: HistoryEvent) {
  const client = typeof process === 'string' ? `:${process}` : process;
  const tuple = formatEdnValue(key === undefined ? value : [Number(key.slice(1)), value]);
  const more =
    error === undefined ? '' : `, :error {:type :${error}, :node "n1", :definite? false}`;
  return `{:index ${index}, :time ${time}, :type :${type}, :process ${client}, :f :${f}, :value ${tuple}${more}}`;
}

function formatEdnValue(value: Json): string {
  if (isList(value)) return `[${value.map(formatEdnValue).join(' ')}]`;
  return value === null ? 'nil' : JSON.stringify(value);
}

function formatRow(event: HistoryEvent): string {
  const cells = COLUMNS.map((column) => nameOf(event[column] ?? ''));
  return cells.map((cell) => (/[",]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join();
}
