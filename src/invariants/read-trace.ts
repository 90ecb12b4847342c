import { basename, join } from 'node:path';
import { readLines } from '../base/read-lines.ts';
import type { TraceLine } from './events.ts';

/** One node's trace, as far as it could be read. */
export interface NodeTrace {
  readonly node: number;
  readonly lines: readonly TraceLine[];
  /** What could not be read, in a phrase; null if nothing. */
  readonly unread: string | null;
}

/**
 * The traces of a run's nodes. The iterator reads `<folder>/<node>.jsonl` only when it gets there,
 * so that one trace at a time is in memory.
 */
export function tracesIn(folder: string, nodes: readonly number[]): Iterable<NodeTrace> {
  return {
    *[Symbol.iterator]() {
      for (const node of nodes) yield { node, ...readTrace(join(folder, `${node}.jsonl`)) };
    },
  };
}

/**
 * Reads the trace of one node. Skips lines that a kill cut off: the last line, and lines right
 * before the start of the next process. Stops at any other line that is not an event, because later
 * events could not be interpreted without it.
 */
function readTrace(file: string): Pick<NodeTrace, 'lines' | 'unread'> {
  const name = `nodes/${basename(file)}`;
  const texts = [...readLines(file)];
  const lines: TraceLine[] = [];
  for (const [i, text] of texts.entries()) {
    if (text === '') continue;
    const line = parseLine(text);
    if (line !== null) lines.push(line);
    else if (parseLine(texts[i + 1] ?? '')?.ev !== 'start') {
      return {
        lines,
        unread: `${name}:${i + 1} is not an event; the rest of the file was skipped`,
      };
    }
  }
  return { lines, unread: lines.length === 0 ? noEvents(name) : null };
}

export function noEvents(name: string): string {
  return `${name} is missing or has no events`;
}

export function parseLine(text: string): TraceLine | null {
  try {
    const value: unknown = JSON.parse(text);
    const isEvent = typeof value === 'object' && value !== null && 'ev' in value && 'term' in value;
    return isEvent ? (value as TraceLine) : null;
  } catch {
    return null;
  }
}
