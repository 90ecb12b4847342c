import { createReadStream, existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';

/** A line that a node printed. */
export interface LogLine {
  readonly node: number;
  /** On the run's clock. */
  readonly atNs: number;
  readonly text: string;
}

/** A message between two nodes. */
export interface MessageLine {
  /** When it was sent, on the run's clock. */
  readonly atNs: number;
  readonly from: string;
  readonly to: string;
  /** Whether it arrived a second time at `atNs`. */
  readonly repeated?: boolean | undefined;
  readonly text: string;
}

/** What may have led to a violation is printed before it. */
const BEFORE_NS = 3e9;
const AFTER_NS = 0.5e9;
/** Only the last lines of each node are kept. */
const MAX_LINES = 20;
/** Of lines that differ only in numbers, such as refused connections, only the first are kept. */
const MAX_SIMILAR = 3;
const NUMBERS = /\d+|\b[0-9a-f]{6,}\b/gi;
const MAX_LENGTH = 400;

/**
 * What nodes in containers printed around a time of the run, in order of time.
 *
 * @param folder the folder of the run
 */
export async function readNodeLogs(
  folder: string,
  nodes: readonly number[],
  atNs: number,
): Promise<readonly LogLine[]> {
  const startNs = await startOf(join(folder, 'observations.jsonl'));
  if (startNs === null) return [];
  const logs = nodes.map(async (node) => {
    const near: LogLine[] = [];
    const similar = new Map<string, number>();
    for await (const line of linesOf(join(folder, 'nodes', `${node}.log`))) {
      // Docker puts the time before each line, with nine digits after the second.
      const end = line.indexOf(' ');
      const lineNs = Date.parse(line.slice(0, end)) * 1e6 - startNs;
      if (lineNs > atNs + AFTER_NS) break;
      if (!(lineNs >= atNs - BEFORE_NS)) continue;
      // Many programs print colours.
      const text = stripVTControlCharacters(line.slice(end + 1));
      const kind = text.replaceAll(NUMBERS, '#');
      const times = (similar.get(kind) ?? 0) + 1;
      similar.set(kind, times);
      if (times > MAX_SIMILAR) continue;
      near.push({ node, atNs: lineNs, text: text.slice(0, MAX_LENGTH) });
      if (near.length > MAX_LINES) near.shift();
    }
    return near;
  });
  return (await Promise.all(logs)).flat().sort((a, b) => a.atNs - b.atNs);
}

/** The messages of a moment are more than enough. */
const MESSAGES_BEFORE_NS = 0.5e9;
const MESSAGES_AFTER_NS = 0.02e9;
const MAX_MESSAGES = 60;

/**
 * What nodes sent each other around a time of the run, if the system recorded it.
 *
 * @param folder the folder of the run
 */
export async function readMessages(folder: string, atNs: number): Promise<readonly MessageLine[]> {
  const startNs = await startOf(join(folder, 'observations.jsonl'));
  if (startNs === null) return [];
  const near: MessageLine[] = [];
  for await (const line of linesOf(join(folder, 'nodes', 'messages.jsonl'))) {
    // Only a few lines need to be parsed.
    const sentNs = Number(/^{"time":(\d+(?:\.\d+)?)/.exec(line)?.[1] ?? 0) - startNs;
    if (sentNs > atNs + MESSAGES_AFTER_NS) break;
    if (sentNs < atNs - MESSAGES_BEFORE_NS) continue;
    const { from, to, repeated } = JSON.parse(line) as MessageLine;
    // The body comes last. Parsing it would round its long numbers.
    const body = line.slice(line.indexOf('"body":') + '"body":'.length, line.lastIndexOf('}'));
    near.push({ atNs: sentNs, from, to, repeated, text: body.slice(0, MAX_LENGTH) });
    if (near.length > MAX_MESSAGES) near.shift();
  }
  return near;
}

/** When the run began on the nodes' wall clocks; null if that is not known. */
async function startOf(observations: string): Promise<number | null> {
  for await (const line of linesOf(observations)) {
    const { type, traceNs } = JSON.parse(line) as { readonly type: string; traceNs?: number };
    return type === 'start' ? (traceNs ?? null) : null;
  }
  return null;
}

/**
 * Yields nothing if the file does not exist. Reads line by line, because a log may be too large for
 * memory.
 */
async function* linesOf(file: string): AsyncGenerator<string> {
  if (!existsSync(file)) return;
  const input = createReadStream(file);
  try {
    yield* createInterface({ input });
  } finally {
    // The reader may stop early, which only pauses the stream.
    input.destroy();
  }
}
