import { crc32 } from 'node:zlib';
import {
  type Effect,
  type HardState,
  isReply,
  type NodeId,
  type Raft,
  type RaftMessage,
} from '../raft/index.ts';
import type { LinkCounters } from './protocol.ts';
import { CorruptionError, REPLACE_ADVICE } from './wal/corruption.ts';

type Send = Extract<Effect, { readonly type: 'send' }>;

/** The messages between nodes, for the code that only transports them. */
export { isReply, type NodeId, type RaftMessage as PeerMessage } from '../raft/index.ts';

/** Messages that wait for a write to become durable, in order. */
export class Outbox {
  readonly #send: (message: Send) => void;
  #waiting: Send[] = [];
  #durableSeq = 0;

  /** @param send sends a message whose writes are durable */
  constructor(send: (message: Send) => void) {
    this.#send = send;
  }

  /** Sends the message now if its write is durable, otherwise as soon as it is. */
  send(message: Send): void {
    if (message.after <= this.#durableSeq) this.#send(message);
    else this.#waiting.push(message);
  }

  /** All writes up to number `seq` are durable. */
  onDurable(seq: number): void {
    this.#durableSeq = seq;
    let sent = 0;
    for (const message of this.#waiting) {
      if (message.after > seq) break;
      this.#send(message);
      sent++;
    }
    if (sent > 0) this.#waiting = this.#waiting.slice(sent);
  }
}

/**
 * Counts the messages that this node sends to and receives from each peer. The nemesis reads these
 * counters to see whether a fault had an effect.
 */
export class LinkTraffic {
  readonly #byPeer = new Map<NodeId, LinkCounters>();

  constructor(peers: readonly NodeId[]) {
    for (const peer of peers) {
      this.#byPeer.set(peer, {
        requestsOffered: 0,
        requestsReceived: 0,
        repliesOffered: 0,
        repliesReceived: 0,
      });
    }
  }

  /** The counters as they are now, by peer. */
  copy(): Record<string, LinkCounters> {
    const copy: Record<string, LinkCounters> = {};
    for (const [peer, counters] of this.#byPeer) copy[peer] = { ...counters };
    return copy;
  }

  countSent(to: NodeId, message: RaftMessage): void {
    const counters = this.#byPeer.get(to);
    if (counters === undefined) return;
    if (isReply(message)) counters.repliesOffered++;
    else counters.requestsOffered++;
  }

  /**
   * Counts a received message.
   *
   * @returns false if the sender is not a known peer, so that the message must be ignored
   */
  countReceived(from: NodeId, message: RaftMessage): boolean {
    const counters = this.#byPeer.get(from);
    if (counters === undefined) return false;
    if (isReply(message)) counters.repliesReceived++;
    else counters.requestsReceived++;
    return true;
  }
}

/** Finds the votes that this server has actually sent, for the trace. */
export class SentVotes {
  readonly #id: NodeId;
  #last: HardState = { term: 0, votedFor: null };

  constructor(id: NodeId) {
    this.#id = id;
  }

  /**
   * Checks a message that is being sent. A vote request carries the candidate's vote for itself.
   *
   * @returns the vote in the message; null if there is none or it was sent before
   */
  findNew(to: NodeId, message: RaftMessage): { term: number; votedFor: NodeId } | null {
    const isGiven = message.type === 'voteReply' && message.granted;
    if (!isGiven && message.type !== 'voteRequest') return null;
    const votedFor = isGiven ? to : this.#id;
    const { term } = message;
    if (this.#last.term === term && this.#last.votedFor === votedFor) return null;
    this.#last = { term, votedFor };
    return { term, votedFor };
  }
}

/** Reminds a follower whose requests fail of what it has acknowledged in this term. */
export function addAcknowledged(message: RaftMessage, to: NodeId, raft: Raft): RaftMessage {
  if (message.type !== 'appendRequest' || message.term !== raft.term) return message;
  const acknowledgedIndex = raft.getProbedMatch(to);
  return acknowledgedIndex === 0 ? message : Object.assign({}, message, { acknowledgedIndex });
}

/**
 * A node that has lost entries may have lost its vote too, so it must not go on.
 *
 * @throws CorruptionError if the log lacks what the node has acknowledged to its leader
 */
export function checkAcknowledged(message: RaftMessage, { term, lastIndex }: Raft): void {
  const index = 'acknowledgedIndex' in message ? Number(message.acknowledgedIndex) : 0;
  if (message.term < term || index <= lastIndex) return;
  const problem = `this node has acknowledged entry ${index}, but its log ends at entry ${lastIndex}`;
  throw new CorruptionError(`${problem}, so its disk has lost data; ${REPLACE_ADVICE}`);
}

/** Adds a CRC to a message that carries a part of a snapshot. Other messages stay unchanged. */
export function addCrc(message: RaftMessage): RaftMessage {
  if (message.type !== 'snapshotRequest') return message;
  return Object.assign({}, message, { crc: crc32(message.data) });
}

/**
 * Whether a message arrived unchanged. A part of a snapshot with a wrong CRC counts as lost and is
 * sent again.
 */
export function isIntact(message: RaftMessage): boolean {
  if (message.type !== 'snapshotRequest') return true;
  return 'crc' in message && message.crc === crc32(message.data);
}
