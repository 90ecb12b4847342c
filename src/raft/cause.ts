import type { NodeId, RaftMessage } from './messages.ts';

/** The message that a server was handling when it traced an event, without its entries and data. */
export interface Cause {
  readonly from: NodeId;
  readonly type: RaftMessage['type'];
  readonly term: number;
  /**
   * The entry that the message names: the one before its entries, the last one of a candidate or a snapshot, or the
   * last one that a follower acknowledges.
   */
  readonly index?: number;
  readonly entryTerm?: number;
  readonly leaderCommit?: number;
}

export function causeOf(from: NodeId, message: RaftMessage): Cause {
  const { type, term } = message;
  switch (message.type) {
    case 'appendRequest': {
      const { prevLogIndex: index, prevLogTerm: entryTerm, leaderCommit } = message;
      return { from, type, term, index, entryTerm, leaderCommit };
    }
    case 'voteRequest':
      return { from, type, term, index: message.lastLogIndex, entryTerm: message.lastLogTerm };
    case 'snapshotRequest':
      return { from, type, term, index: message.index, entryTerm: message.lastTerm };
    case 'appendReply':
      return { from, type, term, index: message.matchIndex };
    case 'snapshotReply':
      return { from, type, term, index: message.index };
    default:
      return { from, type, term };
  }
}
