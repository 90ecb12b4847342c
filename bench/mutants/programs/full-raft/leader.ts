import type { Disk } from './disk.ts';
import type {
  AppendEntries,
  AppendEntriesReply,
  InstallSnapshot,
  InstallSnapshotReply,
  Request,
} from './messages.ts';
import type { Outbox } from './outbox.ts';
import { Progress } from './progress.ts';
import type { Replica } from './replica.ts';
import {
  ELECTION_TIMEOUT_MS,
  HEARTBEAT_MS,
  LEASE_MS,
  READS,
  readClockMs,
  SNAPSHOT_CHUNK_LENGTH,
  SNAPSHOT_RETRY_MS,
} from './settings.ts';

/** What a leader uses of its server. */
interface ServerParts {
  readonly id: string;
  readonly others: readonly string[];
  readonly majority: number;
  readonly disk: Disk;
  readonly outbox: Outbox;
  readonly replica: Replica;
}

/** A read that waits until a majority has confirmed the leadership. */
interface PendingRead {
  /** The node that the client asked. */
  origin: string;
  request: Request;
  readIndex: number;
  /** The first round that begins after the read has arrived. */
  round: number;
}

/** The work of a leader in one term. */
export class Leader {
  readonly #server: ServerParts;
  readonly #followers = new Map<string, Progress>();
  /** The index of this term's first entry. */
  readonly #firstIndex: number;
  #round = 0;
  /** When each round began that a majority has not answered yet. */
  readonly #roundStartsMs = new Map<number, number>();
  #leaseEndMs = -Infinity;
  #reads: PendingRead[] = [];
  #isRoundDue = false;
  #heartbeat: NodeJS.Timeout | undefined;

  constructor(server: ServerParts) {
    this.#server = server;
    this.#firstIndex = server.disk.lastIndex + 1;
    for (const id of server.others) this.#followers.set(id, new Progress(this.#firstIndex));
    this.#propose();
  }

  /** Whether a majority has answered lately (thesis 6.2). */
  get hasQuorum(): boolean {
    const nowMs = readClockMs();
    return nowMs - this.#findMajorityValue('lastReplyMs', nowMs) < ELECTION_TIMEOUT_MS;
  }

  onRequest(origin: string, request: Request): void {
    if (request.command.type === 'read') this.#startRead(origin, request);
    else this.#propose(request);
  }

  onReply(from: string, reply: AppendEntriesReply | InstallSnapshotReply): void {
    const follower = this.#followers.get(from);
    if (follower === undefined || reply.term !== this.#server.disk.currentTerm) return;
    follower.lastReplyMs = readClockMs();
    if ('round' in reply) follower.round = Math.max(follower.round, reply.round);
    if ('success' in reply && !reply.success) follower.rewind(reply.matchIndex);
    else follower.acknowledge(reply.matchIndex);
    this.#advanceCommitIndex();
    this.#confirmReads();
  }

  // Replication: sections 5.3 and 7.

  sendRoundIfDue(): void {
    if (!this.#isRoundDue) return;
    this.#isRoundDue = false;
    clearTimeout(this.#heartbeat);
    this.#heartbeat = setTimeout(() => this.#planRound(), HEARTBEAT_MS);
    this.#roundStartsMs.set(++this.#round, readClockMs());
    for (const [id, follower] of this.#followers) this.#replicate(id, follower);
    this.#confirmReads(); // a single node is its own majority
  }

  #planRound(): void {
    this.#isRoundDue = true;
    this.#server.outbox.planFlush();
  }

  #propose(request?: Request): void {
    const { disk } = this.#server;
    disk.setLog(disk.lastIndex + 1, [{ term: disk.currentTerm, ...(request && { request }) }]);
    this.#planRound();
    this.#advanceCommitIndex();
  }

  #replicate(dest: string, follower: Progress): void {
    const { id, disk, outbox, replica } = this.#server;
    const needsSnapshot = follower.nextIndex <= disk.snapshot.lastIncludedIndex;
    if (needsSnapshot) this.#sendSnapshot(dest, follower);
    const prevLogIndex = needsSnapshot ? disk.snapshot.lastIncludedIndex : follower.nextIndex - 1;
    const entries = needsSnapshot ? [] : disk.entriesAfter(prevLogIndex).slice(0, follower.room);
    outbox.call(dest, {
      type: 'AppendEntries',
      term: disk.currentTerm,
      leaderId: id,
      prevLogIndex,
      prevLogTerm: disk.termAt(prevLogIndex),
      entries,
      leaderCommit: replica.commitIndex,
      round: this.#round,
    } satisfies AppendEntries);
    follower.addBatch(entries.length);
  }

  #sendSnapshot(dest: string, follower: Progress): void {
    const { transfer } = follower;
    if (transfer !== null && readClockMs() - transfer.startMs < SNAPSHOT_RETRY_MS) return;
    const { id, disk, outbox } = this.#server;
    const { lastIncludedIndex, lastIncludedTerm, data } = disk.snapshot;
    follower.transfer = { index: lastIncludedIndex, startMs: readClockMs() };
    for (let offset = 0; offset < data.length; offset += SNAPSHOT_CHUNK_LENGTH) {
      const end = offset + SNAPSHOT_CHUNK_LENGTH;
      outbox.call(dest, {
        type: 'InstallSnapshot',
        term: disk.currentTerm,
        leaderId: id,
        lastIncludedIndex,
        lastIncludedTerm,
        offset,
        data: data.slice(offset, end),
        done: end >= data.length,
      } satisfies InstallSnapshot);
    }
  }

  #advanceCommitIndex(): void {
    const { disk, replica } = this.#server;
    const index = this.#findMajorityValue('matchIndex', disk.lastIndex);
    if (index <= replica.commitIndex || disk.termAt(index) !== disk.currentTerm) return;
    replica.commit(index);
    this.#planRound();
  }

  /** Returns the highest value that a majority has reached. */
  #findMajorityValue(field: 'matchIndex' | 'round' | 'lastReplyMs', own: number): number {
    const values = [own, ...[...this.#followers.values()].map((follower) => follower[field])];
    return values.sort((a, b) => b - a)[this.#server.majority - 1] ?? 0;
  }

  // Reads: thesis 6.4.

  #startRead(origin: string, request: Request): void {
    // An earlier leader may have committed any entry before this term's first.
    const readIndex = Math.max(this.#server.replica.commitIndex, this.#firstIndex);
    const read = { origin, request, readIndex, round: this.#round + 1 };
    if (READS === 'lease' && readClockMs() < this.#leaseEndMs) return this.#releaseRead(read);
    this.#reads.push(read);
    this.#planRound();
  }

  #confirmReads(): void {
    const confirmedRound = this.#findMajorityValue('round', this.#round);
    for (const [round, startMs] of this.#roundStartsMs) {
      if (round > confirmedRound) break;
      this.#leaseEndMs = startMs + LEASE_MS;
      this.#roundStartsMs.delete(round);
    }
    for (const read of this.#reads) if (read.round <= confirmedRound) this.#releaseRead(read);
    this.#reads = this.#reads.filter(({ round }) => round > confirmedRound);
  }

  #releaseRead({ origin, request: { client, id }, readIndex }: PendingRead): void {
    const { disk, outbox, replica } = this.#server;
    if (origin === this.#server.id) return replica.setReadIndex(client, id, readIndex);
    outbox.send(origin, { type: 'ReadIndexReply', term: disk.currentTerm, client, id, readIndex });
  }
}
