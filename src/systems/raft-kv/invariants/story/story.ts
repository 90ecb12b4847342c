import type { StoryEvent } from '../../../trace-check.ts';
import type { TraceLine } from '../finding.ts';
import type { NodeTrace } from '../read-trace.ts';

/** How many changes of roles, votes and snapshots are told, and how many steps of single entries. */
const CHANGES_MAX = 16;
const ENTRIES_MAX = 10;
/** For what one node does with several entries. */
const AT_ONCE_NS = 5e6;
/** What a node does a moment later may still belong to it. */
const AFTER_NS = 1e6;
/** They say what happened to entries. All others say what happened to a node. */
const OF_ENTRIES: readonly TraceLine['ev'][] = ['append', 'commit'];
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
): readonly StoryEvent[] {
  const keys = new Set(contradicting.map(keyOf));
  const indexes = new Set(contradicting.flatMap(indexesOf).flatMap((index) => [index - 1, index]));
  const changes: Told[] = [];
  const entries: Told[] = [];
  const needed: Told[] = [];
  const leaders = new Map<number, number>();
  for (const { lines } of traces) {
    for (const line of lines) {
      if (line.time > momentNs + AFTER_NS) break;
      if (line.ev === 'role' && line.role === 'leader') leaders.set(line.term, line.node);
      const isNeeded = keys.has(keyOf(line));
      const text = textOf(line, isNeeded);
      const isOther = line.ev === 'snapshot' && !indexes.has(line.index);
      if (text === null || (isOther && !isNeeded)) continue;
      const told = { line, text };
      if (isNeeded) needed.push(told);
      else if (!OF_ENTRIES.includes(line.ev)) changes.push(told);
      // If only clients saw what is wrong, the last entries may matter.
      else if (contradicting.length === 0 || indexesOf(line).some((index) => indexes.has(index))) {
        entries.push(told);
      }
    }
  }
  const last = (some: Told[], count: number) => inOrder(some).slice(-count);
  const changed = withVotes(last(changes, CHANGES_MAX), changes);
  const all = [...needed, ...changed, ...last(joined(entries), ENTRIES_MAX)];
  // At equal times, the order of the contradiction decides.
  const wrongLine = contradicting.toSorted((a, b) => a.time - b.time).at(-1);
  const wrong = needed.find(({ line }) => wrongLine && keyOf(line) === keyOf(wrongLine));
  return inOrder(all).map((told): StoryEvent => {
    const { line, text } = told;
    const { node, time } = line;
    return {
      ...{ node, time, text },
      ...messageOf(line, leaders.get(line.term)),
      ...leadershipOf(line),
      ...(told === wrong && { isWrong: true }),
      ...(told !== wrong && needed.includes(told) && { isPremise: true }),
    };
  });
}

interface Told {
  readonly line: TraceLine;
  readonly text: string;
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
function joined(entries: readonly Told[]): Told[] {
  const told: Told[] = [];
  const latest = new Map<string, number>();
  for (const { line, text } of inOrder(entries)) {
    const about = `${line.node} ${line.ev}`;
    const place = latest.get(about) ?? -1;
    const before = told[place]?.line;
    const next = before && line.time - before.time <= AT_ONCE_NS ? join(before, line) : null;
    if (next !== null) told[place] = { line: next, text: textOf(next, false) ?? text };
    else latest.set(about, told.push({ line, text }) - 1);
  }
  return told;
}

/** One event for both; null if they do not continue each other. */
function join(one: TraceLine, next: TraceLine): TraceLine | null {
  if (one.ev === 'commit' && next.ev === 'commit') return { ...one, index: next.index };
  if (one.ev !== 'append' || next.ev !== 'append') return null;
  const [last, first] = [one.entries.at(-1), next.entries[0]];
  const continues = last?.[0] === (first?.[0] ?? 0) - 1 && last?.[1] === first?.[1];
  return continues ? { ...one, entries: [...one.entries, ...next.entries] } : null;
}

/** Where a message went that this event is about, or came from. */
function messageOf(line: TraceLine, leader: number | undefined): Pick<StoryEvent, 'from' | 'to'> {
  const { node, ev } = line;
  if (ev === 'vote') return line.votedFor === node ? {} : { to: line.votedFor };
  if (ev === 'transfer') return { to: line.to };
  const isFromLeader = ev === 'append' || ev === 'install';
  return isFromLeader && leader !== undefined && leader !== node ? { from: leader } : {};
}

/** A node that stops or starts does not lead. */
function leadershipOf(line: TraceLine): Pick<StoryEvent, 'leads'> {
  if (line.ev === 'role') return { leads: line.role === 'leader' };
  return STOPPED.includes(line.ev) ? { leads: false } : {};
}

function inOrder(told: readonly Told[]): Told[] {
  return told.toSorted((a, b) => a.line.time - b.line.time);
}

/** The entries that an event is about. */
function indexesOf(line: TraceLine): readonly number[] {
  if (line.ev === 'append') return line.entries.map(([index]) => index);
  return 'index' in line ? [line.index] : [];
}

function keyOf(line: TraceLine): string {
  return `${line.node} ${line.time} ${line.ev} ${'index' in line ? line.index : ''}`;
}

/** What a node did, as the rest of a sentence that begins with its name. Null if it is not worth a word. */
function textOf(line: TraceLine, isNeeded: boolean): string | null {
  switch (line.ev) {
    case 'start':
      if (line.incarnation <= 1 && !isNeeded) return null;
      return `restarts in term ${line.term}, ${votedText(line.votedFor)}, ${logText(line)}`;
    case 'vote':
      return `votes for ${line.votedFor === line.node ? 'itself' : `n${line.votedFor}`} in term ${line.voteTerm}`;
    case 'role':
      return roleText(line);
    case 'append': {
      const [[first] = [0], last] = [line.entries[0], line.entries.at(-1)];
      const range = first === last?.[0] ? `entry ${first}` : `entries ${first} to ${last?.[0]}`;
      return `appends ${range} of term ${last?.[1]}`;
    }
    case 'truncate':
      return `removes its entries from ${line.from} on`;
    case 'durable':
      // A vote is written, too, which changes no entry.
      return isNeeded
        ? `has term ${line.durableTerm} and entries up to ${line.index} on disk`
        : null;
    case 'commit':
      return `commits up to entry ${line.index}`;
    case 'transfer':
      return `hands leadership to n${line.to}`;
    case 'snapshot':
      return `has a snapshot up to entry ${line.index}`;
    case 'install':
      return `takes the leader's snapshot up to entry ${line.index}`;
    case 'restore':
      return isNeeded ? `loads a snapshot up to entry ${line.index}` : null;
    case 'capture':
      return isNeeded ? `labels a snapshot with entry ${line.index}` : null;
    case 'apply':
      return isNeeded ? `applies up to entry ${line.index}` : null;
    case 'lease':
      return isNeeded ? `answers reads by its lease, up to entry ${line.index}` : null;
    default:
      return `stops: ${line.message}`;
  }
}

function votedText(votedFor: number | null): string {
  return votedFor === null ? 'with no vote' : `with its vote for n${votedFor}`;
}

function logText({
  lastIndex,
  lastTerm,
}: {
  readonly lastIndex: number;
  readonly lastTerm: number;
}): string {
  return lastIndex === 0
    ? 'with an empty log'
    : `with a log up to entry ${lastIndex} of term ${lastTerm}`;
}

function roleText(line: Extract<TraceLine, { readonly ev: 'role' }>): string {
  const { role, term } = line;
  if (role === 'leader') return `leads term ${term}, ${logText(line)}`;
  return role === 'candidate' ? `stands for election in term ${term}` : `follows in term ${term}`;
}
