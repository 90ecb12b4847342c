import { statSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { type NodeId, nodeName } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { OLDER_SUFFIX } from '../../contract/node-files.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { RunFile } from '../../run/records/results.ts';

const CHUNK_BYTES = 256 * 1024;
/** The rest of a longer line is skipped. */
const MAX_LINE_BYTES = 16 * 1024 * 1024;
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
export async function openNodesFolder(folder: string, run: RunFile): Promise<NodesFolder | null> {
  const { nodes, system } = run.config;
  const { hasVirtualTime } = getTraits(run.config);
  let start: Readonly<Record<string, unknown>> | undefined;
  let isSkewed = false;
  await readLines(join(folder, 'observations.jsonl'), (line) => {
    if (line.startsWith('{"type":"start"')) start ??= parseObject(line) ?? undefined;
    isSkewed ||= !hasVirtualTime && /^{"type":"fault".*"kind":"skew","state":"done"/.test(line);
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
export async function readHalves(file: string, onLine: (line: string) => void): Promise<void> {
  await readLines(file + OLDER_SUFFIX, onLine);
  await readLines(file, onLine);
}

/** Reads a file of any size, as far as it can be read. The last line may be incomplete. */
export async function readLines(file: string, onLine: (line: string) => void): Promise<void> {
  const handle = measureFile(file) > 0 ? await open(file).catch(() => null) : null;
  if (handle === null) return;
  try {
    let parts: Buffer[] = [];
    for (;;) {
      const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
      const { bytesRead } = await handle.read(buffer).catch(() => ({ bytesRead: 0 }));
      if (bytesRead === 0) break;
      const chunk = buffer.subarray(0, bytesRead);
      let from = 0;
      for (let end = chunk.indexOf(10); end >= 0; end = chunk.indexOf(10, from)) {
        // Each line is a string of its own, because a slice would keep its whole chunk in memory.
        if (parts.length === 0) onLine(chunk.toString('utf8', from, end));
        else onLine(Buffer.concat([...parts.splice(0), chunk.subarray(from, end)]).toString());
        from = end + 1;
      }
      const hasRoom = parts.length * CHUNK_BYTES < MAX_LINE_BYTES;
      if (from < bytesRead && hasRoom) parts = [...parts, chunk.subarray(from)];
    }
    if (parts.length > 0) onLine(Buffer.concat(parts).toString());
  } finally {
    await handle.close();
  }
}

/** Cuts a text to at most this length, and lets go of the long original. */
export function cutText(text: string, length: number): string {
  if (text.length <= length) return text;
  const start = text.slice(0, length - 1).replace(/[\ud800-\udbff]$/, '');
  return Buffer.from(`${start}…`).toString();
}
