import type { NodeId } from '../messages.ts';
import type { RaftState } from '../state.ts';

/** Whether a transfer has started, or why not. @internal */
export type TransferOutcome =
  | 'begun'
  | 'not_leader'
  | 'unknown_target'
  | 'not_voter'
  | 'transfer_in_progress';

/**
 * Thesis 3.10: starts to transfer leadership to `to`, or to the most up-to-date voter if `to` is
 * null. The leader accepts no commands until another server leads or an election timeout has
 * passed.
 */
export function startTransfer(state: RaftState, to: NodeId | null): TransferOutcome {
  if (state.role !== 'leader') return 'not_leader';
  if (state.transfer !== null) return 'transfer_in_progress';
  const target = to ?? chooseSuccessor(state);
  if (target === null || !state.progress.has(target)) return 'unknown_target';
  if (!state.configuration.voters.includes(target)) return 'not_voter';
  state.hasStartedTransfer = true;
  state.transfer = { to: target, deadlineMs: state.nowMs + state.config.electionTimeoutMs };
  state.trace({ ev: 'transfer', to: target });
  sendTimeoutNow(state);
  return 'begun';
}

/** Tells the target to start an election, if it has the whole log. Every heartbeat repeats this. */
export function sendTimeoutNow(state: RaftState): void {
  const { transfer } = state;
  if (transfer === null) return;
  const matchIndex = state.progress.get(transfer.to)?.matchIndex ?? 0;
  if (!state.rules.mayTransferTo(matchIndex, state.log.lastIndex)) return;
  state.send(transfer.to, { type: 'timeoutNow', term: state.term });
}

/** Gives up a transfer whose target did not take over in time. Otherwise tells the target again. */
export function retryOrAbortTransfer(state: RaftState): void {
  const { transfer } = state;
  if (transfer === null) return;
  if (state.nowMs >= transfer.deadlineMs) state.transfer = null;
  else sendTimeoutNow(state);
}

/** The responding voter with the longest matching log. If none responds, any other voter. */
export function chooseSuccessor(state: RaftState): NodeId | null {
  const voters = state.configuration.voters.filter((id) => id !== state.config.id);
  let best: NodeId | null = null;
  let bestMatch = -1;
  for (const id of voters) {
    const { matchIndex = 0, isActive = false } = state.progress.get(id) ?? {};
    const rank = isActive ? matchIndex : -1;
    if (rank > bestMatch) {
      best = id;
      bestMatch = rank;
    }
  }
  return best ?? voters[0] ?? null;
}
