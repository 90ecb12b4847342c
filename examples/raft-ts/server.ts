// Raft, to be read beside the paper: "In Search of an Understandable Consensus Algorithm (Extended
// Version)" by Ongaro and Ousterhout. There are no snapshots and no membership changes.

import { randomInt } from 'node:crypto';
import type { Disk } from './disk.ts';
import {
  type AppendEntries,
  type AppendEntriesReply,
  ERRORS,
  type Message,
  type Request,
  type RequestVote,
  type RequestVoteReply,
} from './messages.ts';
import { Store } from './store.ts';

const HEARTBEAT_MS = 50;
const ELECTION_TIMEOUT_MS = 300;
/** Limits a message to a follower that is far behind. The rest follows with the next ones. */
const MAX_ENTRIES = 1000;

export class Server {
  readonly id: string;
  readonly others: string[];
  /** The persistent state: currentTerm, votedFor and log. */
  readonly disk: Disk;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  leader: string | null = null;
  commitIndex = 0;
  store = new Store();
  /** The requests of clients that asked this node. */
  waiting = new Set<string>();
  votes = new Set<string>();
  nextIndex: Record<string, number> = {};
  matchIndex: Record<string, number> = {};
  /** Whether the log or commitIndex have changed since the last AppendEntries. */
  hasNews = false;
  /** The next heartbeat of a leader, or the election timeout of others. */
  timer: NodeJS.Timeout | undefined;
  outbox: string[] = [];
  lastMessageId = 0;
  isFlushPlanned = false;

  constructor(id: string, all: string[], disk: Disk) {
    this.id = id;
    this.others = all.filter((other) => other !== id);
    this.disk = disk;
    this.resetElectionTimer();
  }

  get lastIndex(): number {
    return this.disk.log.length - 1;
  }

  handle({ src, body }: Message): void {
    const reply = (answer: object) => this.send(src, { ...answer, in_reply_to: body.msg_id });
    if ('term' in body) this.observeTerm(body.term);
    if (body.type === 'RequestVote') reply(this.onRequestVote(body));
    else if (body.type === 'RequestVoteReply') this.onRequestVoteReply(src, body);
    else if (body.type === 'AppendEntries') reply(this.onAppendEntries(body));
    else if (body.type === 'AppendEntriesReply') this.onAppendEntriesReply(src, body);
    else if (body.type === 'forward') this.propose(body.request);
    else if (body.type === 'leads') reply({ type: 'leads_ok', value: this.role === 'leader' });
    else if (body.type === 'read' || body.type === 'write' || body.type === 'cas') {
      const { msg_id: id, ...command } = body;
      if (this.leader !== null) this.onRequest(this.leader, { client: src, id, command });
      else reply({ type: 'error', code: ERRORS.unavailable, text: 'no leader is known' });
    } else reply({ type: 'error', code: ERRORS.notSupported, text: `unknown type ${body.type}` });
  }

  // Terms: section 5.1.

  observeTerm(term: number): void {
    if (term <= this.disk.currentTerm) return;
    if (this.role === 'leader') this.resetElectionTimer();
    this.disk.setTerm(term, null);
    this.role = 'follower';
    this.leader = null;
  }

  // Leader election: section 5.2.

  /** The timeout is random, so that split votes are rare. */
  resetElectionTimer(): void {
    const delayMs = ELECTION_TIMEOUT_MS + randomInt(ELECTION_TIMEOUT_MS);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.startElection(), delayMs);
  }

  startElection(): void {
    this.role = 'candidate';
    this.leader = null;
    this.disk.setTerm(this.disk.currentTerm + 1, this.id);
    this.votes = new Set([this.id]);
    this.resetElectionTimer();
    for (const other of this.others) {
      this.call(other, {
        type: 'RequestVote',
        term: this.disk.currentTerm,
        candidateId: this.id,
        lastLogIndex: this.lastIndex,
        lastLogTerm: this.disk.log[this.lastIndex].term,
      });
    }
    this.countVotes();
  }

  onRequestVote({ term, candidateId, lastLogIndex, lastLogTerm }: RequestVote): RequestVoteReply {
    const { currentTerm, votedFor, log } = this.disk;
    // The election restriction (section 5.4.1): a leader must have all committed entries.
    const lastTerm = log[this.lastIndex].term;
    const isUpToDate =
      lastLogTerm > lastTerm || (lastLogTerm === lastTerm && lastLogIndex >= this.lastIndex);
    const isFree = votedFor === null || votedFor === candidateId;
    const voteGranted = term === currentTerm && isFree && isUpToDate;
    if (voteGranted) {
      this.disk.setTerm(currentTerm, candidateId);
      this.resetElectionTimer();
    }
    return { type: 'RequestVoteReply', term: currentTerm, voteGranted };
  }

  onRequestVoteReply(from: string, { term, voteGranted }: RequestVoteReply): void {
    if (this.role !== 'candidate' || term !== this.disk.currentTerm || !voteGranted) return;
    this.votes.add(from);
    this.countVotes();
  }

  countVotes(): void {
    if (this.votes.size <= (this.others.length + 1) / 2) return;
    this.role = 'leader';
    this.leader = this.id;
    for (const other of this.others) {
      this.nextIndex[other] = this.lastIndex + 1;
      this.matchIndex[other] = 0;
    }
    // Entries of older terms can only be committed together with one of this term (section 8).
    this.propose();
  }

  // Log replication: section 5.3.

  /** Sends each follower what is new to it. Without news, this is a heartbeat. */
  sendAppendEntries(): void {
    this.hasNews = false;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.sendAppendEntries(), HEARTBEAT_MS);
    for (const other of this.others) {
      const next = this.nextIndex[other];
      const entries = this.disk.log.slice(next, next + MAX_ENTRIES);
      this.call(other, {
        type: 'AppendEntries',
        term: this.disk.currentTerm,
        leaderId: this.id,
        prevLogIndex: next - 1,
        prevLogTerm: this.disk.log[next - 1].term,
        entries,
        leaderCommit: this.commitIndex,
      });
      // Do not wait for the reply. If this message is lost, the follower rejects the next one.
      this.nextIndex[other] += entries.length;
    }
  }

  onAppendEntries(request: AppendEntries): AppendEntriesReply {
    const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
    const { currentTerm, log } = this.disk;
    const reply = { type: 'AppendEntriesReply', term: currentTerm, success: false } as const;
    if (term < currentTerm) return { ...reply, matchIndex: 0 };
    this.role = 'follower';
    this.leader = leaderId;
    this.resetElectionTimer();
    if (prevLogIndex > this.lastIndex) return { ...reply, matchIndex: this.lastIndex };
    if (log[prevLogIndex].term !== prevLogTerm) {
      // Skip the whole term, to find the match in fewer steps (end of section 5.3).
      const first = log.findIndex((entry) => entry.term === log[prevLogIndex].term);
      return { ...reply, matchIndex: first - 1 };
    }
    // Cut the log only at a conflict: this message may be older than the last one.
    const firstNew = entries.findIndex(
      (entry, i) => log[prevLogIndex + 1 + i]?.term !== entry.term,
    );
    if (firstNew >= 0) this.disk.setLog(prevLogIndex + 1 + firstNew, entries.slice(firstNew));
    const matchIndex = prevLogIndex + entries.length;
    this.commit(Math.min(leaderCommit, matchIndex));
    return { ...reply, success: true, matchIndex };
  }

  onAppendEntriesReply(from: string, { term, success, matchIndex }: AppendEntriesReply): void {
    if (this.role !== 'leader' || term !== this.disk.currentTerm) return;
    if (success) {
      this.matchIndex[from] = Math.max(this.matchIndex[from], matchIndex);
      this.nextIndex[from] = Math.max(this.nextIndex[from], matchIndex + 1);
      this.advanceCommitIndex();
    } else this.nextIndex[from] = Math.min(this.nextIndex[from], matchIndex + 1);
  }

  /** Commits what a majority has, if its last entry is of this term (section 5.4.2, Figure 8). */
  advanceCommitIndex(): void {
    const indices = [this.lastIndex, ...Object.values(this.matchIndex)].sort((a, b) => b - a);
    const index = indices[Math.floor(indices.length / 2)];
    if (index <= this.commitIndex || this.disk.log[index].term !== this.disk.currentTerm) return;
    this.commit(index);
    this.hasNews = true;
    this.planFlush();
  }

  /** Every node executes the same requests in the same order. The one that was asked answers. */
  commit(index: number): void {
    while (this.commitIndex < index) {
      const { request } = this.disk.log[++this.commitIndex];
      const answer = request && this.store.execute(request);
      if (answer && this.waiting.delete(`${request.client} ${request.id}`)) {
        this.send(request.client, { ...answer, in_reply_to: request.id });
      }
    }
  }

  // Clients: section 8. Reads go through the log like writes, so they need no further rules.

  /** From now on, the request may be executed at any time. So an error would be a wrong answer. */
  onRequest(leader: string, request: Request): void {
    this.waiting.add(`${request.client} ${request.id}`);
    if (leader === this.id) this.propose(request);
    else this.send(leader, { type: 'forward', request });
  }

  propose(request?: Request): void {
    if (this.role !== 'leader') return;
    this.disk.setLog(this.lastIndex + 1, [{ term: this.disk.currentTerm, request }]);
    this.hasNews = true;
    this.planFlush();
    this.advanceCommitIndex(); // a single node is its own majority
  }

  // Sending.

  call(dest: string, request: RequestVote | AppendEntries): void {
    this.send(dest, { ...request, msg_id: ++this.lastMessageId });
  }

  send(dest: string, body: object): void {
    this.outbox.push(`${JSON.stringify({ src: this.id, dest, body })}\n`);
    this.planFlush();
  }

  /** All that has arrived by then shares one sync, and one message to each follower. */
  planFlush(): void {
    if (!this.isFlushPlanned) setImmediate(() => this.flush());
    this.isFlushPlanned = true;
  }

  /** Every vote, entry and answer is on the disk before a message that depends on it leaves. */
  flush(): void {
    if (this.role === 'leader' && this.hasNews) this.sendAppendEntries();
    this.disk.sync();
    process.stdout.write(this.outbox.join(''));
    this.outbox = [];
    this.isFlushPlanned = false;
  }
}
