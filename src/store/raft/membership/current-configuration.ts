import type { Configuration } from '../messages.ts';
import type { RaftState } from '../state.ts';
import { isVoter } from './configuration.ts';
import { Quorum } from './quorum.ts';

/**
 * Must be called after each change to the log or commit index that can affect the configuration.
 */
export function updateConfiguration(state: RaftState): void {
  state.configuration = state.configurations.inForce(state.commitIndex, state.rules);
  state.quorum = new Quorum(state.configuration, state.config.id, state.rules);
}

/** The last index known to be committed. After a restart that may be only `removedAtIndex`. */
export function knownCommitIndex({ commitIndex, removedAtIndex }: RaftState): number {
  return Math.max(commitIndex, removedAtIndex);
}

/** The last configuration known to be committed. */
export function committedConfiguration(state: RaftState): Configuration {
  return state.configurations.at(knownCommitIndex(state));
}

/**
 * Thesis 4.2.2: once its removal is committed, a server starts no more elections. This records the
 * removal on disk, so that it holds after a restart too.
 */
export function recordRemoval(state: RaftState, before: Configuration, index: number): void {
  const { id } = state.config;
  if (!isVoter(before, id) || isVoter(committedConfiguration(state), id)) return;
  state.removedAtIndex = index;
  state.persistHardState();
}
