import type { RaftLog } from '../log/log.ts';
import { appendEntries, commitUpTo, truncateFrom } from '../log/log-changes.ts';
import type { AppendReply, AppendRequest, Entry, NodeId } from '../messages.ts';
import { retryForwardedReads } from '../reads/forwarded-reads.ts';
import { follow } from '../roles.ts';
import type { RaftState } from '../state.ts';

/** §5.3, Figure 2: the receiver's side of AppendEntries. */
export function onAppendRequest(state: RaftState, from: NodeId, request: AppendRequest): void {
  const { rules, log } = state;
  if (rules.rejectsStaleTerm(request.term, state.term)) {
    // readRound stays 0: the sender may have restarted and may now lead the current term. Then an
    // old round must not confirm its reads.
    reject(state, from, { rejectedIndex: request.prevLogIndex });
    return;
  }
  follow(state, from);
  retryForwardedReads(state);
  const { prevLogIndex, prevLogTerm, entries } = request;
  const isInSnapshot = rules.isInSnapshot(prevLogIndex, log);
  if (!isInSnapshot && !rules.matchesPrevious(prevLogIndex, prevLogTerm, log)) {
    const { readRound } = request;
    reject(state, from, { rejectedIndex: prevLogIndex, readRound, ...findConflict(log, request) });
    return;
  }
  appendNewEntries(
    state,
    entries.filter(({ index }) => index > log.base.index),
  );
  const matchIndex = rules.acknowledgedIndex(prevLogIndex, entries.length, log);
  const lastNewIndex = prevLogIndex + entries.length;
  const { leaderCommit } = request;
  commitUpTo(state, rules.followerCommit(leaderCommit, lastNewIndex, state.commitIndex, log));
  state.sendWhenDurable(from, {
    type: 'appendReply',
    term: state.term,
    success: true,
    matchIndex,
    rejectedIndex: 0,
    conflictTerm: 0,
    conflictIndex: 0,
    readRound: request.readRound,
  });
}

/**
 * Figure 2, AppendEntries 3 and 4: keeps entries that are already there. At the first conflict,
 * removes that entry and all after it.
 */
function appendNewEntries(state: RaftState, entries: readonly Entry[]): void {
  const { rules, log } = state;
  let presentCount = 0;
  for (const entry of entries) {
    const existing = log.termAt(entry.index);
    if (existing === undefined) break;
    if (rules.conflicts(existing, entry.term)) {
      truncateFrom(state, entry.index);
      break;
    }
    presentCount++;
  }
  if (presentCount < entries.length) appendEntries(state, entries.slice(presentCount));
}

/**
 * §5.3, fast backup: tells the leader where to continue. If the follower's term at `prevLogIndex`
 * is higher than the leader's there, the leader can skip all entries with higher terms at once.
 * Otherwise it can skip all entries of the conflicting term.
 */
function findConflict(log: RaftLog, { prevLogIndex, prevLogTerm }: AppendRequest) {
  const conflictTerm = log.termAt(prevLogIndex) ?? 0;
  const firstAbove = log.firstIndexAboveTerm(prevLogTerm);
  if (conflictTerm === 0 || conflictTerm > prevLogTerm) {
    return { conflictTerm: 0, conflictIndex: Math.min(log.lastIndex + 1, firstAbove) };
  }
  return { conflictTerm, conflictIndex: log.firstIndexOfTermAt(prevLogIndex) };
}

function reject(state: RaftState, to: NodeId, detail: Partial<AppendReply>): void {
  state.sendWhenDurable(to, {
    type: 'appendReply',
    term: state.term,
    success: false,
    matchIndex: 0,
    rejectedIndex: 0,
    conflictTerm: 0,
    conflictIndex: 0,
    readRound: 0,
    ...detail,
  });
}
