import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { gzipSync } from 'node:zlib';
import { check } from '../../check.ts';
import type { HistoryEvent } from '../../core/history/event.ts';
import { toOperations } from '../../core/history/operations.ts';
import type { Chance } from '../../testing/histories/chance.ts';
import { randomRun, registersPlan } from '../../testing/histories/random-run.ts';
import { FileFormatError, hasKind } from '../file-format-error.ts';
import { readOperations } from '../history-file.ts';

type Line = Readonly<Record<string, unknown>>;

/** The time between steps of a random history. Every time format can hold 0.25 s exactly. */
const STEP_NS = 250_000_000n;
const START_NS = 1_790_000_000_000_000_000n;

const SINCE_1970 = (ns: bigint) => START_NS + ns;
const TIMES: readonly ((ns: bigint) => number | string)[] = [
  (ns) => Number(ns),
  (ns) => `${SINCE_1970(ns)}`,
  (ns) => Number(SINCE_1970(ns) / 1_000n),
  (ns) => Number(SINCE_1970(ns) / 1_000_000n),
  (ns) => Number(SINCE_1970(ns) / 1_000_000n) / 1_000,
  (ns) => new Date(Number(SINCE_1970(ns) / 1_000_000n)).toISOString(),
];
const TIME_NAMES = ['time', 'time', 'ts', '@timestamp', 'Time'];
const LAYOUTS: readonly ((lines: readonly Line[]) => string)[] = [
  (lines) => lines.map((line) => `${JSON.stringify(line)}\n`).join(''),
  (lines) => lines.map((line) => `${JSON.stringify(line)}\r\n\r\n`).join(''),
  (lines) => lines.map((line) => `${JSON.stringify(line, null, 2)}\n`).join(''),
  (lines) => lines.map((line) => `\x1e${JSON.stringify(line)}\n`).join(''),
  (lines) => JSON.stringify(lines),
  (lines) => JSON.stringify({ seed: 7, history: lines }, null, 1),
];
const ENCODINGS: readonly ((text: string) => Uint8Array)[] = [
  (text) => Buffer.from(text),
  (text) => gzipSync(text),
  (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
];

/** Functions that format records as a log or table. Each also returns the `--fields` it needs. */
const LOGS: readonly ((lines: readonly Line[]) => readonly [text: string, fields?: string])[] = [
  (lines) => [lines.map((line) => `INFO 2026 op ${JSON.stringify(line)} done\n`).join('')],
  (lines) => [`${inspect(lines, { depth: 9, maxArrayLength: null, maxStringLength: null })}\n`],
  (lines) => [lines.map((line) => `${inspect(line, { depth: 9 })}\n`).join('')],
  (lines) => [lines.map(formatLogfmt).join('')],
  (lines) => [formatTable(lines, ',')],
  (lines) => [formatTable(lines, '\t').replaceAll('\n', '\r\n')],
  (lines) => [formatTable(lines.map(renameFields), ';'), RENAMED],
  (lines) => [
    lines.map((line) => `${JSON.stringify(renameFields(line))}\nGET /\n`).join(''),
    RENAMED,
  ],
  (lines) => [JSON.stringify({ hits: lines.map((line) => ({ it: line })) }, null, 1), 'f=it.f'],
  (lines) => [
    lines.map((log) => `${JSON.stringify({ log: JSON.stringify(log) })}\n`).join(''),
    'f=log.f',
  ],
];
const RENAMED = 'f=op,process=client';

function renameFields({ f, process, ...line }: Line): Line {
  return { ...line, op: f, client: process };
}

function formatLogfmt(line: Line): string {
  const pairs = Object.entries(line).filter(([, value]) => value !== undefined);
  return `level=info ${pairs.map(([name, value]) => `${name}=${formatWord(value)}`).join(' ')}\n`;
}

function formatWord(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return /^[\w.:[\],-]+$/.test(text) && !text.endsWith(',') ? text : JSON.stringify(text);
}

function formatTable(lines: readonly Line[], delimiter: string): string {
  const names = [...new Set(lines.flatMap((line) => Object.keys(line)))];
  const rows = lines.map((line) => {
    const cells = names.map((name) => {
      const value = line[name] ?? null;
      const text = value === null ? '' : typeof value === 'string' ? value : JSON.stringify(value);
      return /[",;\t]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
    });
    return cells.join(delimiter);
  });
  return [names.join(delimiter), ...rows, ''].join('\n');
}

/**
 * Writes a random history in a random format and reads it back. Then corrupts a few bytes and reads
 * it again.
 *
 * @throws Error if the verdict changes, or if corruption causes anything but a FileFormatError
 */
export async function tryForm(chance: Chance, folder: string): Promise<void> {
  const events = randomRun(registersPlan(chance), chance).map(({ time, index, ...event }) => {
    return { ...event, recorder: 'a', index, time: Number(STEP_NS) * (time ?? index) };
  });
  const formatTime = chance.pick(TIMES);
  const lines =
    chance.int(2) === 0
      ? toEventLines(events, chance.pick(TIME_NAMES), formatTime)
      : toOperationLines(events, formatTime);
  const isLog = chance.int(2) === 0;
  const [content, fields] = isLog ? chance.pick(LOGS)(lines) : [chance.pick(LAYOUTS)(lines)];
  const options = fields === undefined ? {} : { fields };
  const bytes = chance.pick(ENCODINGS)(content);
  const file = join(folder, 'history');
  writeFileSync(file, bytes);
  const { history } = await readOperations(file, options).catch((error: unknown) => {
    // The wrong answer -1 may stand for no value, so say that it does not.
    if (!hasKind(error, 'ambiguous') || !events.some(({ value }) => value === -1)) throw error;
    return readOperations(file, { fields: fields === undefined ? 'null=' : `${fields},null=` });
  });
  const expected = check(events, 'cas-register');
  const { verdict } = check(history, 'cas-register');
  if (verdict !== expected.verdict) {
    const text = Buffer.from(bytes).toString('latin1');
    throw new Error(`${verdict} as a file, ${expected.verdict} as events: ${text}`);
  }
  for (let count = 1 + chance.int(3); count > 0; count--) {
    bytes[chance.int(bytes.length)] = chance.int(256);
  }
  writeFileSync(file, bytes);
  await readOperations(file, options).catch((error: unknown) => {
    if (!(error instanceof FileFormatError)) throw error;
  });
}

/** Returns one record per event, with its time formatted and stored under `timeName`. */
function toEventLines(
  events: readonly HistoryEvent[],
  timeName: string,
  formatTime: (typeof TIMES)[number],
): Line[] {
  return events.map(({ index: _, time = 0, ...event }) => ({
    ...event,
    [timeName]: formatTime(BigInt(time)),
  }));
}

function toOperationLines(
  events: readonly HistoryEvent[],
  formatTime: (typeof TIMES)[number],
): Line[] {
  return toOperations(events).operations.map((operation) => {
    const { id: _, callAt, returnAt, ...rest } = operation;
    const hasReturned = returnAt !== Number.POSITIVE_INFINITY;
    const times = {
      callAt: formatTime(BigInt(callAt)),
      returnAt: hasReturned ? formatTime(BigInt(returnAt)) : null,
    };
    return { ...rest, ...times };
  });
}
