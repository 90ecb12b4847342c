import { messageOf, UsageError } from '../../base/errors.ts';
import type { NodeId } from '../../base/network.ts';
import { maskKnownSecrets } from '../../base/secrets/known-secrets.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { TraceLine } from '../events.ts';
import { isRecord } from './message-fields.ts';
import { readState, StateSource } from './state-source.ts';

/** A user's function that finds an event of Raft in a line of a node's log. */
export type LogLineReader = (line: string) => unknown;

/** What the function found in one line. */
interface LineEvent {
  readonly node: NodeId;
  readonly time: number;
  readonly line: string;
  readonly found: Readonly<Record<string, unknown>>;
}

/** Docker puts the time before each line. */
const DATED_LINE = /^(\d{4}-\S+Z) (.*)$/s;
const FIELDS = ['id', 'started', 'term', 'votedFor', 'role'];

/**
 * Finds the events of Raft in the ordinary logs of a store.
 *
 * Stores log a term or a vote before it is on disk, so a crash may undo it. Terms and votes can
 * therefore be checked only between two starts, and only if the function reports starts.
 *
 * @param logs the lines of each node
 * @param names of the nodes, which `votedFor` may use instead of their ids
 * @throws UsageError if the function throws or returns something wrong
 */
export function readLogEvents(
  logs: ReadonlyMap<NodeId, Iterable<string>>,
  readLine: LogLineReader,
  names: readonly string[],
): readonly TraceLine[] {
  const events = [...logs].flatMap(([node, lines]) => findAll(node, lines, readLine));
  const nodes = new Map<unknown, NodeId>(names.map((name, i) => [name, i + 1]));
  for (const { node, found } of events) nodes.set(found.id, node);
  const seesStarts = [...logs.keys()].every((node) =>
    events.some((event) => event.node === node && event.found.started === true),
  );
  const lines: TraceLine[] = [];
  const sources = new Map<NodeId, StateSource>();
  let nowNs = 0;
  for (const { node, time, line, found } of events) {
    const { id, started, votedFor, ...rest } = found;
    const source =
      sources.get(node) ??
      new StateSource('logs', (record) => lines.push({ time: nowNs, node, ...record }));
    if (started === true || !sources.has(node)) source.started();
    sources.set(node, source);
    if (rest.term === undefined && rest.role === undefined && votedFor === undefined) continue;
    const isKnown = votedFor !== undefined && nodes.has(votedFor);
    const state = readState({ ...rest, ...(isKnown && { votedFor: 'known' }) }, () =>
      nodes.get(votedFor),
    );
    if (typeof state === 'string')
      throw makeError(`returned ${JSON.stringify(found)}, but ${state},`, line);
    nowNs = time;
    source.report(state);
  }
  return seesStarts ? lines : lines.filter((line) => line.ev === 'role' && line.role === 'leader');
}

function findAll(node: NodeId, lines: Iterable<string>, readLine: LogLineReader): LineEvent[] {
  const events: LineEvent[] = [];
  for (const dated of lines) {
    const [, date, line] = DATED_LINE.exec(dated) ?? [];
    if (date === undefined || line === undefined) continue;
    let found: unknown;
    try {
      found = readLine(line);
    } catch (error) {
      throw makeError(`threw '${messageOf(error)}'`, line);
    }
    if (!found) continue;
    const isPlain = isRecord(found) && !(found instanceof Promise);
    if (!isPlain || Object.keys(found as object).some((key) => !FIELDS.includes(key))) {
      throw makeError(`must return null or an object with some of ${FIELDS.join(', ')}`, line);
    }
    events.push({
      node,
      time: Date.parse(date) * NS_PER_MS,
      line,
      found: found as LineEvent['found'],
    });
  }
  return events;
}

function makeError(problem: string, line: string): UsageError {
  const shown = maskKnownSecrets(line).slice(0, 300);
  return new UsageError(
    `the client's raftEvent ${maskKnownSecrets(problem)} for this line: ${shown}`,
  );
}
