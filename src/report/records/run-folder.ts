import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type NodeId, nodeName } from '../../base/network.ts';
import { readLines } from '../../base/read-lines.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { OLDER_SUFFIX } from '../../contract/node-files.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { RunObservation } from '../../run/records/records.ts';
import type { RunFile } from '../../run/records/results.ts';

/** About 100 days. Integers are exact up to here. */
const MAX_TIME_NS = Number.MAX_SAFE_INTEGER;

/** The `nodes/` folder of a run, with what is needed to put its files on the run's clock. */
export interface NodesFolder {
  readonly path: string;
  readonly run: RunFile;
  /** The start of the run on the clock of traces and messages, and on that of logs. */
  readonly traceNs: number;
  readonly logNs: number;
  /** Whether the nodes' own wall clocks were set to wrong times. */
  readonly isSkewed: boolean;
  readonly nodesByName: ReadonlyMap<unknown, NodeId>;
}

/** Null if the start of the run is unknown. */
export function openNodesFolder(folder: string, run: RunFile): NodesFolder | null {
  const { nodes, system } = run.config;
  const { hasVirtualTime } = getTraits(run.config);
  let start: Readonly<Record<string, unknown>> | undefined;
  let isSkewed = false;
  forEachLine(join(folder, 'observations.jsonl'), (line) => {
    const seen = parseObject(line) as RunObservation | null;
    if (seen?.type === 'start') start ??= seen;
    if (seen?.type === 'fault' && !hasVirtualTime)
      isSkewed ||= seen.fault?.kind === 'skew' && seen.fault.state === 'done';
  });
  // A run that did not start has no history whose times could differ.
  const hasHistory = measureFile(join(folder, 'history.jsonl')) > 0;
  const createdNs = hasVirtualTime ? 0 : Date.parse(run.startedAt) * NS_PER_MS;
  const { traceNs = hasHistory ? null : createdNs, logNs = traceNs } = start ?? {};
  if (typeof traceNs !== 'number' || typeof logNs !== 'number') return null;
  const nodesByName = new Map(nodes.map((node) => [nodeName(node, system.nodeNames), node]));
  return { path: join(folder, 'nodes'), run, traceNs, logNs, isSkewed, nodesByName };
}

/** A recorded time on the run's clock; null if the value is no time. */
export function toRunTime(time: unknown, startNs: number): number | null {
  // Adding 0 turns -0 into 0.
  const atNs = typeof time === 'number' ? Math.round(time - startNs) + 0 : Number.NaN;
  return Math.abs(atNs) <= MAX_TIME_NS ? atNs : null;
}

/** Null if the text is no JSON object. */
export function parseObject(text: string): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? (value as Record<string, unknown> | null) : null;
  } catch {
    return null;
  }
}

/** In bytes; 0 if there is no such file. */
export function measureFile(file: string): number {
  try {
    const stats = statSync(file);
    return stats.isFile() ? stats.size : 0;
  } catch {
    return 0;
  }
}

/** The size of a file of which a killed run may have left two halves. */
export function measureHalves(file: string): number {
  return measureFile(file + OLDER_SUFFIX) + measureFile(file);
}

/** Reads the lines of such a file. */
export function readHalves(file: string, onLine: (line: string) => void): void {
  forEachLine(file + OLDER_SUFFIX, onLine);
  forEachLine(file, onLine);
}

/**
 * A page shows what can be read, so it takes a last line that is incomplete, and does without a
 * file that is closed to it.
 */
export function forEachLine(file: string, onLine: (line: string) => void): void {
  try {
    for (const line of readLines(file, 'keep')) onLine(line);
  } catch (error) {
    if (!Object(error).syscall) throw error;
  }
}

/** Cuts a text to at most this length, and lets go of the long original. */
export function cutText(text: string, length: number): string {
  if (text.length <= length) return text;
  const start = text.slice(0, length - 1).replace(/[\ud800-\udbff]$/, '');
  return Buffer.from(`${start}…`).toString();
}
