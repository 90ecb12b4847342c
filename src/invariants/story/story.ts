import type { NodeNames } from '../../base/network.ts';
import type { StoryEvent } from '../../contract/trace-check.ts';
import { type Cause, findLogEnd, keyOf, type TraceLine } from '../events.ts';
import { wrongAmong } from '../finding.ts';
import type { NodeTrace } from '../read-trace.ts';
import { TracedNodeState } from './node-state.ts';
import { messageText, textOf } from './wording.ts';

/**
 * How many changes of roles, votes and snapshots are told, and how many steps of single entries.
 */
const MAX_CHANGES = 16;
const MAX_ENTRIES = 15;
/** For what one node does with several entries. */
const AT_ONCE_NS = 5e6;
/** What a node does a moment later may still belong to it. */
const AFTER_NS = 1e6;
/** They say what happened to entries. All others say what happened to a node. */
const OF_ENTRIES: readonly TraceLine['ev'][] = [
  'append',
  'durable',
  'log',
  'acknowledge',
  'commit',
];
const STOPPED: readonly TraceLine['ev'][] = [
  'start',
  'diskFailed',
  'corrupted',
  'assertion',
  'fatal',
];

/**
 * What the nodes did before a moment, and what went wrong there.
 *
 * @param contradicting the events that contradict each other, the last of which must not happen
 */
export function storyOf(
  traces: Iterable<NodeTrace>,
  momentNs: number,
  contradicting: readonly TraceLine[],
  names: NodeNames,
): readonly StoryEvent[] {
  const { needed, changes, entries, requests } = collect(traces, momentNs, contradicting, names);
  const last = (some: Told[], count: number) => inOrder(some).slice(-count);
  const changed = withVotes(last(dropRepeatedSnapshots(changes), MAX_CHANGES), changes);
  const all = inOrder([...needed, ...changed, ...last(joined(entries, names), MAX_ENTRIES)]);
  const wrongLine = wrongAmong(contradicting);
  const wrong = needed.find(({ line }) => wrongLine && keyOf(line) === keyOf(wrongLine));
  const states = statesAt(traces, all, names);
  return all.map((told, at): StoryEvent => {
    const { line, text } = told;
    const { node, time } = line;
    return {
      node,
      time,
      text,
      states: states[at] ?? {},
      ...describeMessage(line, requests, names),
      ...leadershipOf(line),
      ...(told === wrong && { isWrong: true }),
      ...(told !== wrong && needed.includes(told) && { isPremise: true }),
    };
  });
}

/**
 * All events that the story could tell, and the candidates' requests for votes, by term and node.
 */
function collect(
  traces: Iterable<NodeTrace>,
  momentNs: number,
  contradicting: readonly TraceLine[],
  names: NodeNames,
) {
  const keys = new Set(contradicting.map(keyOf));
  const indexes = [
    ...new Set(contradicting.flatMap(indexesOf).flatMap((index) => [index - 1, index])),
  ];
  const needed: Told[] = [];
  const changes: Told[] = [];
  const entries: Told[] = [];
  const requests = new Map<string, Cause>();
  for (const { lines } of traces) {
    const state = new TracedNodeState();
    for (const [position, line] of lines.entries()) {
      if (line.time > momentNs + AFTER_NS) break;
      const end = line.ev === 'role' && line.role === 'candidate' && findLogEnd(line);
      if (end) {
        const { node: from, term } = line;
        const { index, term: entryTerm } = end;
        requests.set(`${term} ${from}`, { from, type: 'voteRequest', term, index, entryTerm });
      }
      const [after, upTo] = rangeOf(line, state);
      state.add(line);
      const isAbout = indexes.some((index) => after < index && index <= upTo);
      const isNeeded = keys.has(keyOf(line));
      const text = textOf(line, isNeeded, names);
      if (text === null) continue;
      if (isNeeded) needed.push({ line, text, position });
      else if (OF_ENTRIES.includes(line.ev)) {
        // If only clients saw what is wrong, the last entries may matter.
        if (isAbout || (contradicting.length === 0 && after < upTo))
          entries.push({ line, text, position });
      } else if (isAbout || line.ev !== 'snapshot') changes.push({ line, text, position });
    }
  }
  return { needed, changes, entries, requests };
}

/** The entries to which something happens in this event. */
function rangeOf(line: TraceLine, before: TracedNodeState): readonly [after: number, upTo: number] {
  if (line.ev === 'durable') return [before.log.durableIndex, line.index];
  if (line.ev === 'commit') return [before.commitIndex, line.index];
  if (line.ev === 'acknowledge') return [before.shownEnd.index, line.index];
  if (line.ev === 'log') return [before.shownEnd.index, line.lastIndex];
  const indexes = indexesOf(line);
  return [(indexes[0] ?? 1) - 1, indexes.at(-1) ?? 0];
}

/** The state of all nodes at the moment of each event. */
function statesAt(traces: Iterable<NodeTrace>, story: readonly Told[], names: NodeNames) {
  const states = story.map((): Record<number, readonly string[]> => ({}));
  for (const { node, lines } of traces) {
    const state = new TracedNodeState();
    let next = 0;
    for (const [at, { line: moment }] of story.entries()) {
      for (let line = lines[next]; line && line.time <= moment.time; line = lines[next]) {
        state.add(line);
        next += 1;
        // After a pause, a node does much at one moment. But a vote is traced just before the write
        // that it waited for.
        if (line.ev !== 'vote' && keyOf(line) === keyOf(moment)) break;
      }
      states[at] = { ...states[at], [node]: state.describe(names) };
    }
  }
  return states;
}

/** An event of the story, in words. */
interface Told {
  readonly line: TraceLine;
  readonly text: string;
  /** Orders the events of one node that have the same time. */
  readonly position: number;
}

/** A leader may send a snapshot with every heartbeat. The last one to each node is enough. */
function dropRepeatedSnapshots(changes: readonly Told[]): Told[] {
  const getKey = (told: Told) => (told.line.ev === 'snapshotSent' ? told.line.to : told);
  return [...new Map(inOrder(changes).map((told) => [getKey(told), told])).values()];
}

/** Adds all votes for the leaders among these changes. A few would look like too few. */
function withVotes(chosen: readonly Told[], changes: readonly Told[]): readonly Told[] {
  const terms = new Set(
    chosen.flatMap(({ line }) => (line.ev === 'role' && line.role === 'leader' ? line.term : [])),
  );
  const votes = changes.filter(({ line }) => line.ev === 'vote' && terms.has(line.voteTerm));
  return [...new Set([...chosen, ...votes])];
}

/** What a node does with entries in quick succession is told once. */
function joined(entries: readonly Told[], names: NodeNames): Told[] {
  const told: Told[] = [];
  const latest = new Map<string, { readonly place: number; readonly sinceNs: number }>();
  for (const { line, text, position } of inOrder(entries)) {
    const about = `${line.node} ${line.ev}`;
    const { place = -1, sinceNs = 0 } = latest.get(about) ?? {};
    const before = told[place]?.line;
    const next = before && line.time - sinceNs <= AT_ONCE_NS ? join(before, line) : null;
    if (next !== null)
      told[place] = { line: next, text: textOf(next, false, names) ?? text, position };
    else latest.set(about, { place: told.push({ line, text, position }) - 1, sinceNs: line.time });
  }
  return told;
}

/** One event for both; null if they do not continue each other. */
function join(line: TraceLine, next: TraceLine): TraceLine | null {
  if (line.ev !== 'append' || next.ev !== 'append') return next;
  const last = line.entries.at(-1);
  const first = next.entries[0];
  const continues = last?.[0] === (first?.[0] ?? 0) - 1 && last?.[1] === first?.[1];
  return continues ? { ...line, entries: [...line.entries, ...next.entries] } : null;
}

/** The message that caused this event, and where the answer went. */
function describeMessage(
  line: TraceLine,
  requests: ReadonlyMap<string, Cause>,
  names: NodeNames,
): Pick<StoryEvent, 'from' | 'to' | 'message'> {
  if ('to' in line) return { to: line.to };
  if (line.ev === 'vote' && line.votedFor !== line.node) {
    const request = requests.get(`${line.voteTerm} ${line.votedFor}`);
    return { to: line.votedFor, ...(request && { message: messageText(request, names) }) };
  }
  if (!('cause' in line)) return {};
  // The votes that change a role have arrows of their own.
  return {
    message: messageText(line.cause, names),
    ...(line.ev !== 'role' && { from: line.cause.from }),
  };
}

/** A node that stops or starts does not lead. */
function leadershipOf(line: TraceLine): Pick<StoryEvent, 'leads'> {
  if (line.ev === 'role') return { leads: line.role === 'leader' };
  return STOPPED.includes(line.ev) ? { leads: false } : {};
}

function inOrder(told: readonly Told[]): Told[] {
  return told.toSorted((a, b) => a.line.time - b.line.time || a.position - b.position);
}

/** The entries that an event is about. */
function indexesOf(line: TraceLine): readonly number[] {
  if (line.ev === 'append') return line.entries.map(([index]) => index);
  if (line.ev === 'log') return [line.lastIndex];
  return 'index' in line ? [line.index] : [];
}
