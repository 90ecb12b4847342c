import { stripVTControlCharacters } from 'node:util';
import {
  compilePattern,
  isCritical,
  readKind,
  readLevel,
  readMessage,
  readWholeKind,
  readWholeMessage,
} from '../../base/logs/lines.ts';
import { matchesMasked } from '../../base/secrets/known-secrets.ts';
import { NS_PER_MS, parseTimestamp } from '../../base/time.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { LoggedLine } from '../findings/finding.ts';
import { parseLogLine } from '../records/node-logs.ts';
import { findLast, type RunRecords } from '../records/records.ts';
import type { RunEnding } from '../records/results.ts';
import type { LogsPart } from '../records/verdict-parts/nodes.ts';

/** How many distinct lines are kept: this many error lines, and this many for each pattern. */
const MAX_DISTINCT = 50;

/** What the nodes' logs show. Lines that differ only in their values count as one. */
export interface ScannedLogs {
  /** The lines that match `logFindings`, and other lines at error level, earliest first. */
  readonly lines: readonly LoggedLine[];
  /** How many further lines were dropped because they exceeded the limit on distinct lines. */
  readonly omitted: number;
}

/**
 * Scans the saved logs of a run that ran in real time. Simulated runs are skipped, because most of
 * them save no logs.
 */
export function scanLogs(records: RunRecords, ending: RunEnding): ScannedLogs {
  const { logFindings = [], nodeNames } = records.run.config.system;
  const patterns = logFindings.map(compilePattern);
  const byPattern = new Map<string | undefined, Map<string, LoggedLine>>();
  // Lines after the end are ignored in two cases: the nodes of a killed run keep running until
  // their logs are saved, and a correct node may complain that its date was set back.
  const endsEarly = ending.how === 'killed' || findLast(records.observations, 'date set back');
  let omitted = 0;
  for (const { node, atNs, text: whole } of readPrintedLines(records)) {
    if (endsEarly && atNs > ending.atNs) continue;
    const pattern = logFindings[patterns.findIndex((one) => matchesMasked(one, whole))];
    if (pattern === undefined && readLevel(whole) !== 'error') continue;
    const distinct = byPattern.get(pattern) ?? new Map<string, LoggedLine>();
    byPattern.set(pattern, distinct);
    // The text of a finding names its bug, and stored names must keep matching.
    const text = (pattern === undefined ? readWholeMessage : readMessage)(whole);
    const key = (pattern === undefined ? readWholeKind : readKind)(whole, nodeNames);
    const known = distinct.get(key);
    if (known === undefined && distinct.size >= MAX_DISTINCT) omitted += 1;
    else {
      const first = known !== undefined && known.atNs <= atNs ? known : { node, atNs, text };
      const nodes = [...new Set(known?.nodes).add(node)];
      const count = (known?.count ?? 0) + 1;
      distinct.set(key, {
        ...first,
        nodes,
        count,
        ...(isCritical(whole) && { isCritical: true }),
        ...(pattern !== undefined && { pattern }),
      });
    }
  }
  const lines = [...byPattern.values()].flatMap((distinct) => [...distinct.values()]);
  return { lines: lines.sort((a, b) => a.atNs - b.atNs), omitted };
}

function* readPrintedLines({ run, observations, readLog }: RunRecords) {
  const { hasVirtualTime, isShared } = getTraits(run.config);
  const start = findLast(observations, 'start');
  if (hasVirtualTime || readLog === undefined || start === undefined) return;
  // The log of a pod begins before the run.
  const sinceMs = isShared ? (parseTimestamp(run.startedAt) ?? 0) : -Infinity;
  for (const node of run.config.nodes) {
    let timeMs = start.traceNs / NS_PER_MS;
    for (const saved of readLog(node)) {
      const line = parseLogLine(saved);
      timeMs = line.timeMs ?? timeMs;
      if (line.isMark || timeMs < sinceMs) continue;
      const atNs = Math.round(timeMs * NS_PER_MS - start.traceNs);
      yield { node, atNs, text: stripVTControlCharacters(line.text) };
    }
  }
}

export function summarizeLogs(logged: ScannedLogs): LogsPart {
  return logged.lines.length > 0 ? { logged } : {};
}
