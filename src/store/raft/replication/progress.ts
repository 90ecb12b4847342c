import type { RaftConfig } from '../config.ts';
import { totalLength } from '../log/log.ts';
import type { Entry, Snapshot } from '../messages.ts';

/** Earlier than any time, so that no lease starts from it. */
export const NEVER_MS: number = Number.MIN_SAFE_INTEGER;

/** An unanswered request with entries. */
interface Inflight {
  readonly lastIndex: number;
  /** The number of characters in its commands. */
  readonly length: number;
  readonly sentMs: number;
}

/**
 * What a leader knows about one follower, and how it replicates to it:
 *
 * * `probe`: it does not know where the logs match, and sends one request at a time;
 * * `replicate`: it sends requests without waiting for replies, as far as the window allows;
 * * `snapshot`: the follower needs compacted entries, and receives a snapshot part by part.
 *
 * Invariant: `matchIndex < nextIndex`.
 */
export class Progress {
  mode: 'probe' | 'replicate' | 'snapshot' = 'probe';
  /** The next entry to send. */
  nextIndex: number;
  /** The last entry known to be in the follower's log and on its disk. */
  matchIndex = 0;
  /** The latest round of heartbeats that this follower answered in this term. */
  ackedRound = 0;
  /**
   * When that round started. For an election timeout from then on, the follower ignores candidates.
   */
  ackedRoundStartMs: number = NEVER_MS;
  /** Whether the follower has replied since the last quorum check. */
  isActive = false;
  /** The time of its last reply. */
  lastReplyMs: number = NEVER_MS;
  /** The snapshot that this follower is receiving; null except in `snapshot` mode. */
  outgoingSnapshot: OutgoingSnapshot | null = null;
  readonly catchUp: CatchUp;
  #inflight: Inflight[] = [];
  #inflightLength = 0;

  constructor(nextIndex: number, nowMs: number) {
    this.nextIndex = nextIndex;
    this.catchUp = new CatchUp(nextIndex - 1, nowMs);
  }

  get isIdle(): boolean {
    return this.#inflight.length === 0;
  }

  /** Whether another request with entries may be sent now. */
  canSend({ maxInflightRequests, maxInflightLength }: RaftConfig): boolean {
    if (this.mode === 'snapshot') return false;
    if (this.mode === 'probe') return this.isIdle;
    return this.#inflight.length < maxInflightRequests && this.#inflightLength < maxInflightLength;
  }

  /** Records a request with entries. In `replicate` mode the next request continues after it. */
  recordRequest(entries: readonly Entry[], nowMs: number): void {
    const last = entries.at(-1);
    if (last === undefined) return;
    const length = totalLength(entries);
    this.#inflight.push({ lastIndex: last.index, length, sentMs: nowMs });
    this.#inflightLength += length;
    if (this.mode === 'replicate') this.nextIndex = last.index + 1;
  }

  /**
   * The logs match up to `matchIndex`, so requests up to there are answered.
   *
   * @param firstIndex where the leader's log begins
   */
  recordMatch(matchIndex: number, firstIndex: number): void {
    this.matchIndex = matchIndex;
    while (this.#inflight[0] !== undefined && this.#inflight[0].lastIndex <= matchIndex) {
      this.#inflightLength -= this.#inflight[0].length;
      this.#inflight.shift();
    }
    // A late reply does not end a transfer: the follower still needs compacted entries.
    const snapshotIndex = this.outgoingSnapshot?.snapshot.index ?? 0;
    if (matchIndex < Math.min(snapshotIndex, firstIndex - 1)) return;
    this.mode = 'replicate';
    this.outgoingSnapshot = null;
    const sentUpTo = this.#inflight.at(-1)?.lastIndex ?? 0;
    this.nextIndex = Math.max(this.nextIndex, matchIndex + 1, sentUpTo + 1);
  }

  /** Searches again for the last matching entry, starting before `nextIndex`. */
  probeFrom(nextIndex: number): void {
    this.mode = 'probe';
    this.nextIndex = Math.max(this.matchIndex + 1, nextIndex);
    this.#inflight = [];
    this.#inflightLength = 0;
  }

  /** Switches to `snapshot` mode, because the follower needs compacted entries. */
  startSnapshot(outgoing: OutgoingSnapshot): void {
    this.probeFrom(this.nextIndex);
    this.mode = 'snapshot';
    this.outgoingSnapshot = outgoing;
  }

  /** The follower replied to a message of this term. */
  recordReply(nowMs: number): void {
    this.isActive = true;
    this.lastReplyMs = nowMs;
  }

  /** Whether the follower has replied within the last `durationMs`. */
  hasRepliedWithin(durationMs: number, nowMs: number): boolean {
    return nowMs - this.lastReplyMs < durationMs;
  }

  /** The last entry that the follower has, or will have once its snapshot is installed. */
  get reachedIndex(): number {
    return Math.max(this.matchIndex, this.outgoingSnapshot?.snapshot.index ?? 0);
  }

  /** Whether the oldest unanswered request is so old that it, or its reply, must have been lost. */
  hasTimedOut(nowMs: number, retryAfterMs: number): boolean {
    const oldest = this.#inflight[0];
    return oldest !== undefined && nowMs - oldest.sentMs >= retryAfterMs;
  }
}

/**
 * Measures how fast a follower catches up with the log (thesis 4.2.1). A round ends when the
 * follower has all entries that the leader had when the round started. Then the next round starts.
 * A slow follower has long rounds, and the round of a follower that does not reply never ends.
 */
class CatchUp {
  #target: number;
  #startMs: number;
  #lastMs = Number.POSITIVE_INFINITY;

  constructor(lastIndex: number, nowMs: number) {
    this.#target = lastIndex;
    this.#startMs = nowMs;
  }

  /** The follower has all entries up to `matchIndex`. The leader's log ends at `lastIndex`. */
  recordReply(matchIndex: number, lastIndex: number, nowMs: number): void {
    if (matchIndex < this.#target) return;
    this.#lastMs = nowMs - this.#startMs;
    this.#target = lastIndex;
    this.#startMs = nowMs;
  }

  /** The duration of the last complete round or of the current one, whichever is longer. */
  roundMs(nowMs: number): number {
    return Math.max(this.#lastMs, nowMs - this.#startMs);
  }
}

/**
 * A snapshot that a leader sends to one follower, part by part. It is sent to the end even if a
 * newer one is taken meanwhile. Otherwise a transfer that takes longer than the time between two
 * snapshots would never finish.
 */
export class OutgoingSnapshot {
  readonly snapshot: Snapshot;
  /** The number of the current part, from 0. */
  part = 0;
  /**
   * The `readRound` of the request that carried the current part. Later requests have higher ones.
   */
  sentRound = 0;

  constructor(snapshot: Snapshot) {
    this.snapshot = snapshot;
  }

  /** The number of characters in the parts before the current one. */
  get offset(): number {
    return this.snapshot.parts.slice(0, this.part).reduce((sum, { length }) => sum + length, 0);
  }
}
