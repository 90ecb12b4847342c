import assert from 'node:assert/strict';
import type { NodeId } from '../../base/network.ts';
import type { Probe } from '../../contract/situations.ts';
import type { Cause, LineOfKind, LogEnd } from '../events.ts';
import type { Dialect } from './dialect.ts';
import type { SentMessage } from './form.ts';
import {
  type Answered,
  type RaftPromise,
  type RaftQuestion,
  type RaftRequest,
  readIndex,
} from './inbox.ts';
import { LeaderLogs } from './leader-logs.ts';
import {
  getEntries,
  getLastIndex,
  getNumber,
  hasField,
  isBulky,
  type MessageReader,
  type ReadMessage,
} from './message-fields.ts';
import { OtherMessages } from './other-messages.ts';
import { ANY_INDEX, type Offer } from './possible-log.ts';
import { type Emit, SeenNode } from './seen-node.ts';
import { isSnapshotReply, readSnapshot, type SnapshotEnd } from './snapshot-message.ts';

const LOG_FIELDS = ['prevLogIndex', 'entries', 'leaderCommit'] as const;
const UNELECTED = 'a first leader without an election';
const NO_ENTRY_TERMS = 'entries without a term';

/** What to call each time a message arrives. */
type Arrival = () => void;

/**
 * Infers the events of one Raft group from its four messages of Figure 2, each in the form that the
 * trial has shown. Only these can accuse a node. `OtherMessages` gets all others.
 * `../README.md` follows some messages through this class.
 */
export class GroupSource {
  readonly #dialect: Dialect;
  readonly #reader: MessageReader;
  readonly #emit: Emit;
  readonly #probe: Probe;
  readonly #nodes = new Map<NodeId, SeenNode>();
  readonly #leaders = new LeaderLogs();
  readonly #others: OtherMessages;

  constructor(dialect: Dialect, reader: MessageReader, emit: Emit, probe: Probe) {
    this.#dialect = dialect;
    this.#reader = reader;
    this.#emit = emit;
    this.#probe = probe;
    this.#others = new OtherMessages(dialect, this.#leaders);
  }

  started(id: NodeId, incarnation: number, hasLostPower: boolean): void {
    this.#getNode(id).restart(incarnation, hasLostPower);
  }

  /** When a node last sent entries or a heartbeat. */
  findLastLedNs(id: NodeId): number | undefined {
    return this.#nodes.get(id)?.lastLedNs;
  }

  sent(message: SentMessage): Arrival {
    const { vote, append, harmless, replyKinds } = this.#dialect;
    const sender = this.#getNode(message.from);
    const receiver = this.#getNode(message.to);
    if (vote.has(message)) return this.#requestVote(sender, receiver, message);
    // Without its zeros, a message about an empty log shows too little.
    if (append.has(message) && LOG_FIELDS.some((field) => hasField(message, field))) {
      return this.#appendEntries(sender, receiver, message);
    }
    const call = harmless.find(({ request }) => request.has(message));
    if (call !== undefined) {
      const term = getNumber(message, 'term');
      if (call.namesLog) this.#preVote(sender, message);
      else if (sender.commits.has(term)) {
        sender.lastLedNs = message.sent?.[1];
        this.#commit(sender, term, getNumber(message, 'leaderCommit'));
      }
      return this.#others.ask(sender, receiver, message, call);
    }
    if (harmless.some(({ reply }) => reply?.has(message))) {
      return this.#others.answerKnown(sender, message);
    }
    if (this.#isForwarded(message)) return () => {};
    const answered = sender.inbox.takeRequest(message, receiver.incarnation);
    if (answered?.role === 'known' || isSnapshotReply(message)) {
      return this.#others.answerKnown(sender, message);
    }
    if (answered !== null) return this.#reply(sender, receiver, message, answered);
    if (replyKinds.includes(message.kind) && sender.inbox.isRefusal(message)) {
      return () => receiver.hearTerm(message);
    }
    const snapshot = this.#noteSnapshot(sender, message);
    const arrive = this.#others.sent(
      sender,
      receiver,
      message,
      snapshot?.holdsMore ? null : snapshot,
    );
    if (snapshot === null) return arrive;
    const { from, sent } = message;
    return () => {
      arrive();
      receiver.hearTerm(message);
      receiver.snapshot = { from, sent, lastIndex: snapshot.index, lastTerm: snapshot.term };
    };
  }

  /**
   * A follower passes a client's request to its leader, in their term or as an entry without one.
   */
  #isForwarded(message: SentMessage): boolean {
    if (!message.isOfClient) return false;
    const isLed = (term: number) => term === 0 || this.#leaders.get(term)?.id === message.to;
    return message.terms.every(isLed) && !isBulky(message);
  }

  // RequestVote.

  #requestVote(node: SeenNode, voter: SeenNode, message: SentMessage): Arrival {
    const term = getNumber(message, 'term');
    const known = node.campaigns.get(term);
    // If the earlier requests were unclear, a late one may be the first that is understood.
    const isNew = known ? known.incarnation !== node.incarnation : !node.commits.has(term);
    if (isNew) this.#campaign(node, term, this.#readCandidateEnd(message));
    const request = makeRequest(node, message, 'vote', { term, index: 0 });
    return () => {
      voter.receive(request);
      voter.hearTerm(message);
    };
  }

  #campaign(node: SeenNode, term: number, end: LogEnd | null): void {
    const named = end && this.#leaders.namesEntry(end) && node.possibleLog.judge(end);
    // It may win and append entries, but lose its leadership before it sends any.
    if (!this.#leaders.has(term)) node.possibleLog.allow(term);
    if (!node.stand(term, end)) return;
    node.report(term, { ev: 'role', role: 'candidate', ...showLog(node, end), ...named });
  }

  /**
   * A pre-vote has no term of its own, so a thread may send it after any later answer. It certainly
   * shows the log only if its process has not answered a leader yet.
   */
  #preVote(node: SeenNode, request: ReadMessage): void {
    const end = this.#readCandidateEnd(request);
    if (end === null || node.hasShownLog) return;
    node.hasShownLog = true;
    node.report(Math.max(0, node.promisedTerm), {
      ev: 'role',
      role: 'follower',
      ...showLog(node, end),
    });
  }

  #readCandidateEnd(request: ReadMessage): LogEnd | null {
    const { log } = this.#dialect;
    const index = getNumber(request, 'lastLogIndex') - (log?.lastIndexOffset ?? 0);
    return log && { index, term: getNumber(request, 'lastLogTerm') };
  }

  // AppendEntries.

  #appendEntries(node: SeenNode, follower: SeenNode, message: SentMessage): Arrival {
    const term = getNumber(message, 'term');
    const prev = readPrev(message);
    const index = getLastIndex(message);
    // No message says that a node has won. Its first AppendEntries shows it.
    if (!node.commits.has(term)) this.#lead(node, term, this.#findBase(node, message));
    node.lastLedNs = message.sent?.[1];
    this.#hold(node, term, index);
    this.#commit(node, term, getNumber(message, 'leaderCommit'));
    const offer = this.#readOffer(message, follower);
    // Some heartbeats name no real entry.
    if (offer) this.#checkNamed(node, message, 'prevLogTerm', prev);
    const request = makeRequest(node, message, 'append', { term, index, prev });
    return () => {
      follower.receive(request);
      follower.hearTerm(message);
      follower.mayReplace(term, prev.index);
      if (offer) follower.possibleLog.receive(offer);
    };
  }

  #lead(node: SeenNode, term: number, base: LogEnd | null): void {
    if (!this.#leaders.has(term)) {
      this.#leaders.set(term, { id: node.id, base });
      for (const loser of this.#nodes.values()) loser.possibleLog.forbid(term);
    }
    const { deposedBy } = node;
    node.lead(term, this.#dialect.log?.emptyIndex ?? 0);
    if (term === this.#dialect.unelectedTerm) {
      for (const voter of this.#nodes.values()) {
        voter.report(term, { ev: 'unclear', index: 0, about: UNELECTED });
      }
    }
    node.report(term, {
      ev: 'role',
      role: 'leader',
      ...toFields(base),
      heard: node.heard.votes,
      ...(deposedBy && { deposedBy }),
    });
    node.report(term, { ev: 'vote', voteTerm: term, votedFor: node.id });
  }

  /** Where the log of a new leader ends. Its first request must agree with its campaign. */
  #findBase(node: SeenNode, request: ReadMessage): LogEnd | null {
    const term = getNumber(request, 'term');
    const prev = readPrev(request);
    const claimed = node.campaigns.get(term)?.end ?? null;
    const isFirstOwn = this.#reader.readTerm(getEntries(request)[0]) === term && prev.term < term;
    if (isFirstOwn && this.#dialect.log)
      return prev.index < (claimed?.index ?? prev.index) ? null : prev;
    if (claimed === null || prev.index < claimed.index || prev.term >= term) return claimed;
    return prev.index === claimed.index && prev.term === claimed.term ? claimed : null;
  }

  #commit(node: SeenNode, term: number, leaderCommit: number): void {
    const offset = this.#dialect.log?.commitOffset ?? null;
    const last = node.commits.get(term);
    assert(last !== undefined, 'only a leader commits');
    if (offset === null || !node.isCurrent(term)) return;
    const index = leaderCommit - offset;
    if (index <= Math.max(0, last)) return;
    node.commits.set(term, index);
    node.report(term, { ev: 'commit', index, heard: node.heard.appends });
  }

  #readOffer(request: SentMessage, receiver: SeenNode): Offer | null {
    const prev = readPrev(request);
    const entries = getEntries(request);
    if (entries.length === 0) return null;
    // Most requests have entries of one term, so only the first and the last are read.
    const [first, last] = [entries[0], entries.at(-1)].map((entry) => this.#reader.readTerm(entry));
    const index = getLastIndex(request);
    const term = getNumber(request, 'term');
    if (last !== undefined && first === last) return { prev, ends: [{ index, term: last }] };
    if (last !== undefined) {
      const terms = entries.map((entry) => this.#reader.readTerm(entry) ?? last);
      return {
        prev,
        ends: terms.map((entryTerm, i) => ({ index: prev.index + 1 + i, term: entryTerm })),
      };
    }
    // The elections show the terms of a leader's entries.
    const isKnown = this.#leaders.get(term)?.id === request.from && this.#leaders.get(term)?.base;
    if (!isKnown) receiver.possibleLog.allowGuess([{ term: null, index }], index, NO_ENTRY_TERMS);
    const parts = isKnown ? this.#leaders.listParts(term) : [];
    const ends = parts.map((part) => ({ term: part.term, index: Math.min(index, part.index) }));
    return { prev, ends };
  }

  /**
   * Reports a leader's snapshot, and checks its label.
   *
   * @returns null unless the message is a snapshot
   */
  #noteSnapshot(node: SeenNode, message: SentMessage): SnapshotEnd | null {
    const term = getNumber(message, 'term');
    // A snapshot may be the first message of a new leader.
    const isLeader = this.#leaders.has(term) ? node.commits.has(term) : node.campaigns.has(term);
    const snapshot = isLeader ? readSnapshot(message) : null;
    if (snapshot === null) return null;
    const { index = 0, term: lastTerm = 0 } = snapshot;
    const { to, sent } = message;
    node.report(term, { ev: 'snapshotSent', to, sent, ...(index > 0 && { index }) });
    this.#checkNamed(node, message, 'lastIncludedTerm', { index, term: lastTerm });
    return snapshot;
  }

  /** An entry that a leader names must be in its log. */
  #checkNamed(
    node: SeenNode,
    request: SentMessage,
    field: LineOfKind<'wrongTerm'>['field'],
    { index, term: namedTerm }: LogEnd,
  ): void {
    const term = getNumber(request, 'term');
    const isLeader = node.isCurrent(term) && this.#leaders.get(term)?.id === node.id;
    // Some programs leave out the term of an entry that is committed.
    if (!isLeader || index <= 0 || namedTerm <= 0) return;
    // The trial has not shown whether snapshots count entries as AppendEntries does.
    const offsets = field === 'prevLogTerm' ? [0] : [0, -1, 1];
    const terms = offsets.map(
      (offset) => this.#leaders.findEntryTerm(term, index + offset) ?? namedTerm,
    );
    if (terms.includes(namedTerm)) return;
    const [entryTerm = term] = terms;
    node.report(term, { ev: 'wrongTerm', to: request.to, field, index, namedTerm, entryTerm });
  }

  // The replies. The request says what a reply is about, whatever term the reply has.

  #reply(node: SeenNode, to: SeenNode, reply: SentMessage, answered: Answered): Arrival {
    const { role, message: request } = answered;
    assert(role !== 'known', 'only a request of Figure 2 gets a promise');
    assert(request.from === to.id && request.to === node.id, 'a reply returns to its caller');
    if (!reply.isYes) node.inbox.markRefused(role, request);
    else if (role === 'vote') this.#vote(node, answered, reply);
    else this.#acknowledge(node, answered, reply);
    let arrivals = 0;
    return () => {
      const term = Math.max(to.promisedTerm, to.heard.term);
      this.#probe('late-reply', getNumber(request, 'term') < term);
      this.#probe('repeated-reply', ++arrivals > 1);
      to.hearTerm(reply);
      if (role === 'vote') to.heard.addVote(node.id, request, reply);
      else to.heard.addAppend(node.id, request, reply);
    };
  }

  #vote(node: SeenNode, { message, promisedTerm }: Answered, reply: ReadMessage): void {
    const { from } = message;
    const term = getNumber(message, 'term');
    const end = this.#readCandidateEnd(message);
    const cause: Cause | null = end && {
      from,
      type: 'voteRequest',
      term,
      index: end.index,
      entryTerm: end.term,
      replyTerm: readLaterTerm(reply, term),
      sent: message.sent,
    };
    node.follow(term, promisedTerm);
    node.inbox.markAccepted(from, term, 0);
    node.report(term, { ev: 'vote', voteTerm: term, votedFor: from }, cause ?? undefined);
  }

  #acknowledge(node: SeenNode, { message, promisedTerm }: Answered, reply: SentMessage): void {
    const { from } = message;
    const term = getNumber(message, 'term');
    const prev = readPrev(message);
    const end = getLastIndex(message);
    const indexPath = this.#dialect.ack?.index;
    const named = indexPath ? readIndex(reply, indexPath) : end;
    const index = Math.min(end, named);
    const cause: Cause = {
      from,
      type: 'appendRequest',
      term,
      index: prev.index,
      entryTerm: prev.term,
      lastIndex: end,
      leaderCommit: getNumber(message, 'leaderCommit'),
      replyTerm: readLaterTerm(reply, term),
      sent: message.sent,
    };
    node.follow(term, promisedTerm, cause);
    const isHeartbeat = index <= prev.index;
    const details = isHeartbeat ? { isHeartbeat } : this.#judgeAccepted(node, message);
    node.report(term, { ev: 'acknowledge', index, ...details }, cause);
    if (!isHeartbeat) this.#hold(node, term, index);
    node.inbox.markAccepted(from, term, index);
    if (named !== end || indexPath?.isExact === false) this.#others.answerMore(node, reply, named);
  }

  /** Whether a follower can have the entry before those that it has accepted. */
  #judgeAccepted(
    node: SeenNode,
    request: ReadMessage,
  ): Pick<LineOfKind<'acknowledge'>, 'lacks' | 'excuse' | 'campaignTerm'> {
    const { claim, possibleLog } = node;
    const term = getNumber(request, 'term');
    const prev = readPrev(request);
    const isClaimed = claim !== null && term >= claim.term && prev.index >= claim.end.index;
    if (isClaimed && this.#leaders.excludes(prev, claim.end)) {
      node.claim = null;
      return { lacks: prev, campaignTerm: claim.term };
    }
    const judged = possibleLog.judge(prev);
    if (judged.lacks === undefined && judged.excuse === undefined) return judged;
    // Without ids, the reply may belong to another request that ends with the same entry.
    const index = getLastIndex(request);
    const last = { index, term: this.#reader.readTerm(getEntries(request).at(-1)) ?? term };
    const result = judged.lacks && possibleLog.mayHave(last) ? possibleLog.judge(last) : judged;
    // By its own word, it now has these entries. So a mistake or an excuse counts only once.
    possibleLog.allow(result.lacks ? null : last.term, index);
    return result;
  }

  /** Entries of earlier terms cannot survive beyond the log with which a leader was elected. */
  #hold(node: SeenNode, term: number, index: number): void {
    const { held } = node;
    if (term < held.term || (term === held.term && index <= held.index)) return;
    const leader = this.#leaders.get(term);
    if (term > held.term && leader?.base && leader.id !== node.id) {
      const kept = this.#leaders.listLog(leader.base).find((part) => part.term <= held.term);
      this.#probe('replaced-entries', held.index > Math.max(0, kept?.index ?? ANY_INDEX));
    }
    node.held = { term, index };
    node.snapshot = undefined;
  }

  #getNode(id: NodeId): SeenNode {
    const node = this.#nodes.get(id) ?? new SeenNode(id, this.#dialect, this.#emit);
    this.#nodes.set(id, node);
    return node;
  }
}

function makeRequest(
  { incarnation }: SeenNode,
  message: SentMessage,
  role: RaftQuestion,
  promise: RaftPromise,
): RaftRequest {
  return { message, role, replies: [role], promises: [promise], incarnation };
}

function readLaterTerm(reply: ReadMessage, requestTerm: number): number | undefined {
  const replyTerm = getNumber(reply, 'term');
  return replyTerm > requestTerm ? replyTerm : undefined;
}

function readPrev(request: ReadMessage): LogEnd {
  return { index: getNumber(request, 'prevLogIndex'), term: getNumber(request, 'prevLogTerm') };
}

function showLog({ snapshot }: SeenNode, end: LogEnd | null) {
  return { ...toFields(end), ...(snapshot && { snapshot }) };
}

function toFields(end: LogEnd | null): { lastIndex?: number; lastTerm?: number } {
  return end ? { lastIndex: end.index, lastTerm: end.term } : {};
}
