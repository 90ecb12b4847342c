import { keyOf, type TraceLine } from '../events.ts';
import type { NodeTrace } from '../read-trace.ts';
import { TracedNodeState } from './node-state.ts';

/** Events that happen often enough to compare those that went wrong with the others. */
const NAMES: Readonly<Partial<Record<TraceLine['ev'], string>>> = {
  start: 'restarts',
  vote: 'votes',
  append: 'appends',
  commit: 'commits',
  capture: 'snapshots',
  restore: 'loads of a snapshot',
  role: 'elections',
  lease: 'reads by a lease',
};

/** What may set an event apart. Each gets the state of the node before the event. */
const CIRCUMSTANCES: Readonly<
  Record<string, (state: TracedNodeState, line: TraceLine) => boolean>
> = {
  'in which a leader counted copies of an earlier term’s entry': ({ role, log }, line) =>
    line.ev === 'commit' && role === 'leader' && (log.termAt(line.index) ?? line.term) < line.term,
  'caused by a message of an earlier term': (_, line) =>
    'cause' in line && line.cause.term < line.term,
  'when the node had already voted in that term': ({ votedFor, term }, line) =>
    (line.ev === 'start' || line.ev === 'vote') && votedFor !== null && term === line.term,
  'while committed entries were not applied yet': (state) => state.appliedIndex < state.commitIndex,
  'while entries were not reported as synced yet': ({ log }) => log.durableIndex < log.lastIndex,
  'during a change of members': ({ isJoint }) => isJoint,
  'after the node had cut off a torn tail': (_, line) =>
    line.ev === 'start' && (line.repairedBytes ?? 0) > 0,
  'after the node had taken a snapshot': ({ sinceStart }) => 'snapshot' in sinceStart,
  'after the node had taken two snapshots': ({ sinceStart }) => (sinceStart.snapshot ?? 0) >= 2,
  'after the node had received a snapshot': ({ sinceStart }) => 'install' in sinceStart,
  'after the node had removed entries': ({ sinceStart }) => 'truncate' in sinceStart,
  'after the node had handed over leadership': ({ sinceStart }) => 'transfer' in sinceStart,
  'after the node had restarted': (_, line) => line.ev !== 'start' && line.incarnation > 1,
  'of a node that had led more than once': ({ termsLed }) => termsLed > 1,
  'of the leader': ({ role }) => role === 'leader',
};

/**
 * Among so many circumstances, one often fits by chance. It is named only if that is less likely
 * than this.
 */
const MAX_CHANCE = 0.01;

/** How many cases there were, and in how many of them a node did the wrong thing. */
interface Count {
  all: number;
  wrong: number;
}

/**
 * Compares the events that went wrong with others of their kind: `In this run, it went wrong in 7
 * of 7 restarts after the node had taken two snapshots, and in 0 of 3 others.` Undefined if there
 * is nothing to compare.
 *
 * @param wrong the keys of the events that broke one invariant
 */
export function contrastOf(
  traces: Iterable<NodeTrace>,
  ev: TraceLine['ev'],
  wrong: ReadonlySet<string>,
): string | undefined {
  const name = NAMES[ev];
  if (name === undefined) return undefined;
  const total: Count = { all: 0, wrong: 0 };
  const groups = Object.entries(CIRCUMSTANCES).map(([text, holds]) => ({ text, holds, ...total }));
  for (const { lines } of traces) {
    const state = new TracedNodeState();
    for (const line of lines) {
      if (line.ev === ev && isComparable(line)) {
        const isWrong = wrong.has(keyOf(line));
        for (const count of [total, ...groups.filter(({ holds }) => holds(state, line))]) {
          count.all += 1;
          if (isWrong) count.wrong += 1;
        }
      }
      state.add(line);
    }
  }
  if (total.wrong === 0) return undefined;
  const [best] = groups.filter((group) => explains(group, total)).sort((a, b) => a.all - b.all);
  const start = `In this run, it went wrong in ${total.wrong} of ${(best ?? total).all} ${name}`;
  if (best === undefined) return `${start}.`;
  return `${start} ${best.text}, and in 0 of ${total.all - best.all} others.`;
}

/** What matters of a role is who leads, and of a start whether something was there before. */
function isComparable(line: TraceLine): boolean {
  if (line.ev === 'role') return line.role === 'leader';
  return line.ev !== 'start' || line.incarnation > 1;
}

/**
 * Whether all wrong events are in this group, although as many random ones hardly would be
 * (Fisher's exact test).
 */
function explains(group: Count, total: Count): boolean {
  if (group.wrong < total.wrong) return false;
  let chance = 1;
  for (let i = 0; i < total.wrong; i++) chance *= (group.all - i) / (total.all - i);
  return chance <= MAX_CHANCE;
}
