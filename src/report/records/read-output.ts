import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { findTopic, LogEntry } from '../../base/logs/entries.ts';
import { splitLine } from '../../base/logs/lines.ts';
import type { NodeId } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { shortenStack } from '../../base/uncaught.ts';
import { LOG_BYTES, LOG_MARK } from '../../contract/node-files.ts';
import { joinLine } from '../format.ts';
import { Excerpt, type Kept } from './excerpt.ts';
import type { OutputLine } from './node-records.ts';
import { cutText, measureHalves, type NodesFolder, readHalves, toRunTime } from './run-folder.ts';

const MAX_ENTRIES = 20_000;
const MAX_UNUSUAL = 1000;
const MAX_OUTPUT_LENGTH = 2_000_000;
const MAX_LINE_LENGTH = 400;
/** This much of a line is searched for colours and for its message. */
const MAX_RAW_LENGTH = 50 * MAX_LINE_LENGTH;
/** If logs have more, the kinds must contain values. Further ones count as usual. */
const MAX_KINDS = 20_000;
/** The time before each line. Kubernetes may use the time zone of its machine. */
const TIME = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)(?: |$)/;

/** An entry, with the number of entries that have its topic, and their nodes. */
type Counted = OutputLine & { readonly topic: { count: number; readonly nodes: Set<NodeId> } };

/**
 * What the nodes printed, and how usual each entry is in the whole logs. An excerpt also has the
 * unusual entries from outside of its time.
 */
export function readOutput(folder: NodesFolder, focusNs: number): Kept<OutputLine> {
  const { nodes, cluster, system } = folder.run.config;
  const measure = (line: Counted) => joinLine(line).length + (line.stack?.join('').length ?? 0);
  const excerpt = new Excerpt(focusNs, { count: MAX_ENTRIES, size: MAX_OUTPUT_LENGTH, measure });
  const firsts = new Map<string, Counted>();
  const topics = new Map<string, Counted['topic']>();
  const isBounded = cluster === 'sim' || cluster === 'processes';
  for (const node of nodes) {
    const file = join(folder.path, `${node}.log`);
    let mayBeCut = isBounded && measureHalves(file) >= LOG_BYTES;
    readEntries(file, folder.logNs, (entry, atNs) => {
      if (mayBeCut && atNs > 0) excerpt.beginAt(atNs);
      mayBeCut = false;
      const kind = entry.findKind(system.nodeNames);
      const first = firsts.get(kind);
      const isFirst = first ? atNs < first.atNs : firsts.size < MAX_KINDS;
      const topic = first?.topic ?? topics.get(findTopic(kind)) ?? { count: 0, nodes: new Set() };
      topic.count += 1;
      topic.nodes.add(node);
      if (!isFirst && !excerpt.wants(atNs)) return;
      const counted = { atNs, node, ...showEntry(entry), topic };
      excerpt.add(counted);
      if (!isFirst) return;
      firsts.set(kind, counted);
      topics.set(findTopic(kind), topic);
    });
  }
  const { items, span } = excerpt.finish();
  const few = new Excerpt(focusNs, { count: MAX_UNUSUAL, size: MAX_OUTPUT_LENGTH, measure });
  // What the nodes print when they first start is usual.
  for (const first of firsts.values()) if (first.atNs > 0) few.add(first);
  const unusual = new Set(few.finish().items);
  const all = [...new Set([...items, ...unusual])].sort((a, b) => a.atNs - b.atNs);
  return {
    items: all.map((counted) => {
      const { topic, ...entry } = counted;
      if (!unusual.has(counted)) return { ...entry, alike: topic.count };
      const others = [...topic.nodes].filter((node) => node !== entry.node);
      return {
        ...entry,
        alike: topic.count,
        isUnusual: true,
        ...(others.length > 0 && { others }),
      };
    }),
    span,
  };
}

/** Reads a saved log. An entry has the time of its first line, on the run's clock. */
function readEntries(
  file: string,
  logNs: number,
  onEntry: (entry: LogEntry, atNs: number) => void,
): void {
  let open: [entry: LogEntry, atNs: number] | undefined;
  let atNs: number | null = null;
  readHalves(file, (saved) => {
    const [prefix = '', second, fraction = '', zone] = TIME.exec(saved) ?? [];
    // A page has starts and exits as events of their own.
    if (saved.startsWith(LOG_MARK, prefix.length)) return;
    // A line without a time was printed with the one before it.
    if (second !== undefined) {
      const secondNs = Date.parse(`${second}${zone}`) * NS_PER_MS - logNs;
      atNs = toRunTime(secondNs + Number(fraction.padEnd(9, '0')), 0);
    }
    const line = stripVTControlCharacters(cutText(saved.slice(prefix.length), MAX_RAW_LENGTH));
    if (atNs === null || line.trim() === '' || open?.[0].add(line)) return;
    if (open) onEntry(...open);
    open = [new LogEntry(line), atNs];
  });
  if (open) onEntry(...open);
}

function showEntry({ line, exception, rootCause, level, stack }: LogEntry) {
  const cut = (text: string) => cutText(text.trimEnd(), MAX_LINE_LENGTH);
  const { prefix, text, fields } = splitLine(line);
  return {
    ...(prefix && { prefix: cut(prefix) }),
    text: [text, exception, rootCause].flatMap((part) => (part ? cut(part) : [])).join(' · '),
    ...(fields && { fields: cut(fields) }),
    ...(level !== 'other' && { level }),
    ...(stack.length > 0 && { stack: shortenStack(stack).map(cut) }),
  };
}
