import type { NodeId } from '../../../base/network.ts';
import { nodeName } from '../../../base/network.ts';
import type { PeerMessage } from '../../../store/server/peer-messages.ts';

/**
 * The promise that a leader's lease relies on (thesis 6.4.1): a node that answers a heartbeat votes
 * for nobody else until an election timeout after that heartbeat has arrived, except if the leader
 * hands over its leadership.
 */
export class LeasePromise {
  readonly #timeoutMs: number;
  /**
   * The leader that the node heard last, and when each of its rounds of heartbeats arrived first.
   */
  #heard: { readonly leader: NodeId; readonly term: number; readonly rounds: Map<number, number> } =
    { leader: 0, term: 0, rounds: new Map() };
  #given = { leader: 0, term: 0, untilMs: 0 };
  /**
   * The candidates whose election a leader has asked for, each as term and node. Votes can be late,
   * and a leader can ask several nodes in turn, so there may be several in a term.
   */
  readonly #successors = new Set<string>();

  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  arrived(from: NodeId, message: PeerMessage, nowMs: number): void {
    if (message.type === 'voteRequest' && message.isTransfer) {
      this.#successors.add(`${message.term} ${from}`);
    }
    if (message.type !== 'appendRequest' && message.type !== 'snapshotRequest') return;
    const { term, readRound } = message;
    // The node refuses what an earlier leader sent.
    if (term < this.#heard.term) return;
    if (this.#heard.leader !== from || this.#heard.term !== term) {
      this.#heard = { leader: from, term, rounds: new Map() };
    }
    const { rounds } = this.#heard;
    if (!rounds.has(readRound)) rounds.set(readRound, nowMs);
  }

  /** @returns what the node did wrong; null if it kept its promise */
  sent(to: NodeId, message: PeerMessage, nowMs: number): string | null {
    switch (message.type) {
      case 'appendReply':
      case 'snapshotReply':
        this.#promise(to, message.term, message.readRound);
        return null;
      case 'voteReply':
        return message.granted ? this.#vote(to, message.term, nowMs) : null;
      default:
        return null;
    }
  }

  #promise(leader: NodeId, term: number, round: number): void {
    const { rounds } = this.#heard;
    const arrivedMs = rounds.get(round);
    if (arrivedMs === undefined || this.#heard.leader !== leader || this.#heard.term !== term)
      return;
    const untilMs = arrivedMs + this.#timeoutMs;
    if (term > this.#given.term || untilMs > this.#given.untilMs)
      this.#given = { leader, term, untilMs };
    for (const earlier of rounds.keys()) if (earlier < round) rounds.delete(earlier);
  }

  #vote(candidate: NodeId, term: number, nowMs: number): string | null {
    const { leader, term: ledTerm, untilMs } = this.#given;
    const isTransfer = this.#successors.has(`${term} ${candidate}`);
    if (term <= ledTerm || candidate === leader || isTransfer || nowMs >= untilMs) return null;
    const earlyMs = Math.ceil(untilMs - nowMs);
    return `voted for ${nodeName(candidate)} in term ${term}, ${earlyMs} ms before its promise to ${nodeName(leader)}, the leader of term ${ledTerm}, had ended`;
  }
}
