import { assert } from '../assert.ts';
import type { TracedAppend } from '../effects.ts';
import {
  committedConfiguration,
  recordRemoval,
  updateConfiguration,
} from '../membership/current-configuration.ts';
import type { Entry, Snapshot } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { totalLength } from './log.ts';

/** Appends entries to the log in memory and writes them to disk. */
export function appendEntries(state: RaftState, entries: readonly Entry[]): void {
  for (const entry of entries) state.log.append(entry);
  if (state.configurations.appendFrom(entries)) updateConfiguration(state);
  state.uncommittedLength += totalLength(entries);
  state.persist(null, null, entries);
  state.trace({ ev: 'append', entries: entries.map(toTracedAppend) });
}

/** Removes the entry at `from` and all after it, in memory and on disk. */
export function truncateFrom(state: RaftState, from: number): void {
  assert(from > state.commitIndex, 'a committed entry would be removed', () => ({
    from,
    commitIndex: state.commitIndex,
  }));
  assert(state.role !== 'leader', 'a leader would remove entries from its own log', () => ({
    from,
    term: state.term,
  }));
  state.uncommittedLength -= totalLength(state.log.slice(from, state.log.lastIndex));
  state.log.truncateFrom(from);
  if (state.configurations.latest.index >= from && state.rules.rollsConfigurationBack) {
    state.configurations.truncateFrom(from);
    updateConfiguration(state);
  }
  state.durableIndex = Math.min(state.durableIndex, from - 1);
  for (const write of state.writes) write.lastIndex = Math.min(write.lastIndex, from - 1);
  state.persist(null, from, []);
  state.trace({ ev: 'truncate', from });
}

/** §7: replaces the state by a snapshot from the leader that goes beyond the commit index. */
export function installSnapshot(state: RaftState, snapshot: Snapshot, keepsSuffix: boolean): void {
  const { index, term, configuration } = snapshot;
  assert(index > state.commitIndex, 'the commit index would decrease', () => ({
    from: state.commitIndex,
    to: index,
  }));
  if (keepsSuffix) {
    state.log.compactTo(index);
    state.configurations.compactTo(index);
  } else {
    state.log.resetTo({ index, term });
    state.configurations.resetTo({ index, configuration });
  }
  state.commitIndex = index;
  updateConfiguration(state);
  state.uncommittedLength = totalLength(state.log.slice(index + 1, state.log.lastIndex));
  const seq = ++state.persistSeq;
  if (!keepsSuffix) {
    state.durableIndex = Math.min(state.durableIndex, index);
    for (const write of state.writes) write.lastIndex = Math.min(write.lastIndex, index);
  }
  state.writes.push({ seq, term: state.term, lastIndex: state.log.lastIndex });
  state.effects.push({ type: 'install', seq, snapshot, keepsSuffix });
  state.trace({ ev: 'install', index, lastTerm: term, keepsSuffix, configuration });
}

/** Advances the commit index. An `apply` effect delivers the newly committed entries, each once. */
export function commitUpTo(state: RaftState, index: number): void {
  if (index === state.commitIndex) return;
  assert(index > state.commitIndex, 'the commit index would decrease', () => ({
    from: state.commitIndex,
    to: index,
  }));
  assert(index <= state.log.lastIndex, 'the commit index is beyond the end of the log', () => ({
    index,
    lastIndex: state.log.lastIndex,
  }));
  const entries = state.log.slice(state.commitIndex + 1, index);
  const before = committedConfiguration(state);
  state.commitIndex = index;
  state.uncommittedLength -= totalLength(entries);
  // The log now contains everything in this snapshot, so its parts are no longer needed.
  if (state.incomingSnapshot !== null && state.incomingSnapshot.index <= index)
    state.incomingSnapshot = null;
  state.trace({ ev: 'commit', index });
  state.effects.push({ type: 'apply', entries });
  const last = entries.findLast(({ configuration }) => configuration !== undefined);
  if (last === undefined) return;
  updateConfiguration(state);
  recordRemoval(state, before, last.index);
}

/** Describes an entry in a trace. */
function toTracedAppend({ index, term, command, configuration }: Entry): TracedAppend {
  if (configuration === undefined) return [index, term, hashCommand(command)];
  return [index, term, hashCommand(JSON.stringify(configuration)), configuration];
}

/** A short hash (FNV-1a, 32 bits) that represents a command in traces. */
export function hashCommand(command: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < command.length; i++) {
    hash = Math.imul(hash ^ command.charCodeAt(i), 0x01000193);
  }
  return (hash >>> 0).toString(16);
}
