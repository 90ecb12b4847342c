import type { NodeId } from '../../base/network.ts';
import type { Probe } from '../../contract/situations.ts';
import type { Cause, Line, LogEnd, RaftEvent, TraceRecord } from '../events.ts';
import type { Dialect } from './dialect.ts';
import type { SentMessage } from './form.ts';
import { HeardReplies } from './heard-replies.ts';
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
import { type OpenRequest, OpenRequests, readIndex } from './open-requests.ts';
import { type Offer, PossibleLog } from './possible-log.ts';
import { readSnapshot } from './snapshot-message.ts';

const NO_TERM = Number.NEGATIVE_INFINITY;
const LOG_FIELDS = ['prevLogIndex', 'entries', 'leaderCommit'] as const;
const ANY_INDEX = Number.MAX_SAFE_INTEGER;

/** A request that reached a node, and that no understood reply has answered. */
interface Unanswered {
  readonly from: NodeId;
  readonly term: number;
  /** Its last entry; 0 for a request for a vote. */
  readonly index: number;
  /** The entry that the node must have to accept it. */
  readonly prev?: LogEnd;
}

/** What the messages have shown of one node. */
interface SeenNode {
  readonly id: NodeId;
  incarnation: number;
  /** The highest term in which it has voted, acknowledged entries or led. */
  promisedTerm: number;
  /** `promisedTerm` when its process started. */
  startTerm: number;
  /** The highest term of the leaders whose entries or snapshots may have reached it. */
  receivedTerm: number;
  /** The term in which it was last seen as a candidate or a leader; null for a follower. */
  activeTerm: number | null;
  /** Where its log ended in each of its campaigns, by term; null if that is unknown. */
  readonly campaigns: Map<number, { readonly incarnation: number; end: LogEnd | null }>;
  /** The highest commit index that it has sent, for each term that it has led. */
  readonly commits: Map<number, number>;
  readonly voteRequests: OpenRequests;
  readonly appendRequests: OpenRequests | null;
  unanswered: Unanswered[];
  /** The last entry that its process named in a campaign, while no leader can have replaced it. */
  claim: { readonly term: number; readonly end: LogEnd } | null;
  readonly possibleLog: PossibleLog;
  heard: HeardReplies;
  /** The last entry that it has sent or acknowledged, with the term in which it did. */
  held: LogEnd;
}

/**
 * Infers the events of one Raft group from the messages between its nodes.
 *
 * A message shows its sender as it was at some earlier moment, because threads may send in any
 * order. Only two things are certain: a reply was made after its request arrived, and any message
 * was made after its sender started. A request for votes promises nothing, because it may be sent
 * before the term is on disk.
 *
 * A message that has none of the dialect's forms is unclear. It never shows that a node did
 * something, but it may say anything that its sender could say.
 */
export class GroupSource {
  readonly #dialect: Dialect;
  readonly #reader: MessageReader;
  readonly #emit: (node: NodeId, record: TraceRecord) => void;
  readonly #probe: Probe;
  readonly #nodes = new Map<NodeId, SeenNode>();
  readonly #leaders = new LeaderLogs();
  readonly #gaps = new Set<number>();

  constructor(
    dialect: Dialect,
    reader: MessageReader,
    emit: (node: NodeId, record: TraceRecord) => void,
    probe: Probe,
  ) {
    this.#probe = probe;
    this.#dialect = dialect;
    this.#reader = reader;
    this.#emit = emit;
  }

  started(id: NodeId, incarnation: number, hasLostPower: boolean): void {
    const node = this.#getNode(id);
    node.incarnation = incarnation;
    node.startTerm = node.promisedTerm;
    node.activeTerm = null;
    node.claim = null;
    node.voteRequests.clear();
    node.appendRequests?.clear();
    node.possibleLog.restart();
    node.heard = new HeardReplies();
    this.#add(node, Math.max(0, node.promisedTerm), { ev: 'start', hasLostPower });
  }

  /** @returns what to call each time the message arrives */
  sent(message: SentMessage): () => void {
    const { vote, append, harmless } = this.#dialect;
    const sender = this.#getNode(message.from);
    const receiver = this.#getNode(message.to);
    const from = sender.id;
    const term = getNumber(message, 'term');
    const { incarnation } = sender;
    const open = (isUnderstood: boolean, ...lists: readonly (OpenRequests | null)[]) => {
      const { promisedTerm } = receiver;
      for (const list of lists)
        list?.add(from, { message, promisedTerm, incarnation, isUnderstood });
    };
    if (vote.has(message)) {
      this.#campaign(sender, message);
      return () => {
        open(true, receiver.voteRequests);
        receiver.unanswered.push({ from, term, index: 0 });
      };
    }
    // Without its zeros, a message about an empty log shows too little.
    if (append.has(message) && LOG_FIELDS.some((field) => hasField(message, field))) {
      this.#lead(sender, message);
      const offer = this.#readOffer(message, receiver);
      const prev = readPrev(message);
      // Some heartbeats name no real entry.
      if (offer) this.#checkNamed(sender, message, 'prevLogTerm', prev);
      return () => {
        open(true, receiver.appendRequests);
        receiver.unanswered.push({ from, term, index: getLastIndex(message), prev });
        this.#receive(receiver, term, prev.index);
        if (offer) receiver.possibleLog.receive(offer);
      };
    }
    const hear = this.#reply(sender, receiver, message);
    if (hear !== null) return hear;
    const isHarmless = harmless.some((form) => form.has(message));
    if (!isHarmless) {
      this.#noteSnapshot(sender, message);
      this.#mayAccept(sender, message);
    }
    const mayLead = !isHarmless && this.#mayBeAppend(message);
    const mayAsk = mayLead || !message.isYes;
    const give = mayLead ? this.#mayLead(sender, receiver, message) : null;
    const terms = mayAsk && !isHarmless ? listPossibleTerms(message) : [];
    for (const one of terms) if (!this.#leaders.has(one)) sender.possibleLog.allow(one);
    return () => {
      // Its reply may look like any other.
      if (mayAsk) open(false, receiver.voteRequests, mayLead ? receiver.appendRequests : null);
      const index = mayLead ? ANY_INDEX : 0;
      for (const one of terms) receiver.unanswered.push({ from, term: one, index });
      give?.();
    };
  }

  /** The message still counts as unclear, because it may hold more than the snapshot. */
  #noteSnapshot(node: SeenNode, message: SentMessage): void {
    const term = getNumber(message, 'term');
    // A snapshot may be the first message of a new leader.
    const isLeader = this.#leaders.has(term) ? node.commits.has(term) : node.campaigns.has(term);
    const last = isLeader ? readSnapshot(message) : null;
    if (last === null) return;
    const { index = 0, term: lastTerm = 0 } = last;
    this.#add(node, term, { ev: 'snapshotSent', to: message.to, ...(index > 0 && { index }) });
    this.#checkNamed(node, message, 'lastIncludedTerm', { index, term: lastTerm });
  }

  /** An entry that a leader names must be in its log. */
  #checkNamed(
    node: SeenNode,
    request: SentMessage,
    field: Line<'wrongTerm'>['field'],
    { index, term: namedTerm }: LogEnd,
  ): void {
    const term = getNumber(request, 'term');
    // A thread may combine its old term with a later log.
    const isCurrent = term >= Math.max(node.receivedTerm, node.promisedTerm);
    // Some programs leave out the term of an entry that is committed.
    if (!isCurrent || this.#leaders.get(term)?.id !== node.id || index <= 0 || namedTerm <= 0)
      return;
    // The trial has not shown whether snapshots count entries as AppendEntries does.
    const offsets = field === 'prevLogTerm' ? [0] : [0, -1, 1];
    const terms = offsets.map(
      (offset) => this.#leaders.findEntryTerm(term, index + offset) ?? namedTerm,
    );
    if (terms.includes(namedTerm)) return;
    const [entryTerm = term] = terms;
    this.#add(node, term, { ev: 'wrongTerm', to: request.to, field, index, namedTerm, entryTerm });
  }

  /** A request reached the node that may replace its entries after this index. */
  #receive(node: SeenNode, term: number, index: number): void {
    const { claim } = node;
    node.receivedTerm = Math.max(node.receivedTerm, term);
    if (claim !== null && term >= claim.term && index < claim.end.index) node.claim = null;
  }

  #campaign(node: SeenNode, request: ReadMessage): void {
    const { incarnation } = node;
    const term = getNumber(request, 'term');
    // If the earlier requests were unclear, a late one may be the first that is understood.
    const known = node.campaigns.get(term);
    if (known ? known.incarnation === incarnation : node.commits.has(term)) return;
    const end = this.#readCandidateEnd(request);
    const isImpossible =
      end !== null && this.#leaders.namesEntry(end) && !node.possibleLog.mayHave(end);
    // It may win and append entries, but lose its leadership before it sends any.
    node.possibleLog.allow(term);
    node.campaigns.set(term, { incarnation, end });
    node.heard.term = term;
    if (term < node.startTerm) this.#goBack(node, term);
    // It is a late message of a campaign that is over.
    if (term < Math.max(node.promisedTerm, node.activeTerm ?? NO_TERM)) return;
    node.activeTerm = term;
    node.claim = end && node.receivedTerm < term ? { term, end } : null;
    const log = { ...toFields(end), ...(isImpossible && { lacks: end }) };
    this.#add(node, term, { ev: 'role', role: 'candidate', ...log });
  }

  #lead(node: SeenNode, request: ReadMessage): void {
    const term = getNumber(request, 'term');
    const { commitOffset = null, emptyIndex = 0 } = this.#dialect.log ?? {};
    if (!node.commits.has(term)) {
      const base = this.#findBase(node, request);
      if (!this.#leaders.has(term)) this.#leaders.set(term, { id: node.id, base });
      node.commits.set(term, emptyIndex);
      node.heard.term = term;
      node.activeTerm = Math.max(term, node.activeTerm ?? NO_TERM);
      node.possibleLog.allow(term);
      this.#promise(node, term, node.startTerm);
      if (term === this.#dialect.unelectedTerm) {
        for (const one of this.#nodes.values()) this.#add(one, term, { ev: 'unclear', index: 0 });
      }
      const heard = node.heard.votes;
      this.#add(node, term, { ev: 'role', role: 'leader', ...toFields(base), heard });
      this.#add(node, term, { ev: 'vote', voteTerm: term, votedFor: node.id });
    }
    this.#hold(node, term, getLastIndex(request));
    // A thread may combine its old term with a commit index of a later leader, which may be this node.
    if (commitOffset === null || term < Math.max(node.receivedTerm, node.promisedTerm)) return;
    const index = getNumber(request, 'leaderCommit') - commitOffset;
    if (index <= Math.max(0, node.commits.get(term) ?? 0)) return;
    node.commits.set(term, index);
    this.#add(node, term, { ev: 'commit', index, heard: node.heard.appends });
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

  /** @returns what to call when the message arrives; null if it is not an understood reply */
  #reply(node: SeenNode, to: SeenNode, reply: SentMessage): (() => void) | null {
    const { grant, ack } = this.#dialect;
    const isGrant = grant.form.has(reply);
    const isAck = ack?.form.has(reply) === true;
    const isFor = (kind: string | undefined, has: boolean) =>
      isGrant || isAck ? has : reply.kind === kind;
    // The reply to a pre-vote closes that request, whatever its kind.
    const asked = isAck && !isGrant ? null : node.voteRequests.take(to, reply);
    const vote = isFor(grant.form.kind, isGrant) ? asked : null;
    const append = isFor(ack?.form.kind, isAck) ? node.appendRequests?.take(to, reply) : null;
    const isRefusal = (reply.fields.voteGranted ?? reply.fields.success) === false && !reply.isYes;
    if (vote && append) return null;
    if (vote && isGrant) this.#vote(node, to.id, vote, reply);
    else if (append && isAck) this.#acknowledge(node, append, reply);
    else if (!isRefusal || isBulky(reply) || !(vote || append || this.#hasReplyKind(reply))) {
      return null;
    } else if ((vote ? grant : ack)?.ids?.isCertain) {
      // Without ids, a refusal may answer a request of an earlier term.
      this.#markRefused(node, to.id, (vote ?? append)?.message);
    }
    const request = (vote ?? append)?.message;
    let arrivals = 0;
    return () => {
      const term = Math.max(to.promisedTerm, to.heard.term);
      if (request) this.#probe('late-reply', getNumber(request, 'term') < term);
      this.#probe('repeated-reply', ++arrivals > 1);
      if (vote) to.heard.addVote(node.id, vote.message, reply);
      else if (append) to.heard.addAppend(node.id, append.message, reply);
    };
  }

  #vote(
    node: SeenNode,
    candidate: NodeId,
    { message, promisedTerm }: OpenRequest,
    reply: ReadMessage,
  ): void {
    const term = getNumber(message, 'term');
    this.#follow(node, term, promisedTerm);
    this.#markAnswered(node, candidate, term, 0);
    const end = this.#readCandidateEnd(message);
    const cause: Cause | undefined = end
      ? {
          from: candidate,
          type: 'voteRequest',
          term,
          index: end.index,
          entryTerm: end.term,
          ...readReplyTerm(reply, term),
        }
      : undefined;
    this.#add(node, term, { ev: 'vote', voteTerm: term, votedFor: candidate }, cause);
  }

  #acknowledge(node: SeenNode, { message, promisedTerm }: OpenRequest, reply: SentMessage): void {
    const term = getNumber(message, 'term');
    const prev = readPrev(message);
    const end = getLastIndex(message);
    const indexPath = this.#dialect.ack?.index;
    const named = indexPath ? readIndex(reply, indexPath) : end;
    const index = Math.min(end, named);
    const isHeartbeat = index <= prev.index;
    const cause: Cause = {
      from: reply.to,
      type: 'appendRequest',
      term,
      index: prev.index,
      entryTerm: prev.term,
      lastIndex: end,
      leaderCommit: getNumber(message, 'leaderCommit'),
      ...readReplyTerm(reply, term),
    };
    this.#follow(node, term, promisedTerm, cause);
    // Without ids, the reply may belong to another request that ends with the same entry.
    const last = { index: end, term: this.#reader.readTerm(getEntries(message).at(-1)) ?? term };
    const isConflict = !isHeartbeat && this.#contradictsClaim(node, term, prev);
    const isPossible =
      isHeartbeat || node.possibleLog.mayHave(prev) || node.possibleLog.mayHave(last);
    const details = {
      ...(isHeartbeat && { isHeartbeat }),
      ...((!isPossible || isConflict) && { lacks: prev }),
      ...(isConflict && { campaignTerm: node.claim?.term }),
    };
    this.#add(node, term, { ev: 'acknowledge', index, ...details }, cause);
    if (!isPossible) node.possibleLog.allowAnyUpTo(end);
    if (isConflict) node.claim = null;
    if (!isHeartbeat) this.#hold(node, term, index);
    this.#markAnswered(node, reply.to, term, index);
    if (named !== end || indexPath?.isExact === false) this.#mayAccept(node, reply);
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
  }

  /** Whether a log with this entry differs from the one with which the node stood for election. */
  #contradictsClaim({ claim }: SeenNode, term: number, entry: LogEnd): boolean {
    if (claim === null || term < claim.term || entry.index < claim.end.index) return false;
    return this.#leaders.excludes(entry, claim.end);
  }

  #markAnswered(node: SeenNode, from: NodeId, term: number, index: number): void {
    node.unanswered = node.unanswered.filter(
      (one) => one.from !== from || one.term !== term || one.index > index,
    );
  }

  #markRefused({ unanswered }: SeenNode, from: NodeId, request: ReadMessage | undefined): void {
    if (request === undefined) return;
    const term = getNumber(request, 'term');
    const index = getLastIndex(request);
    const i = unanswered.findIndex(
      (one) => one.from === from && one.term === term && one.index === index,
    );
    if (i >= 0) unanswered.splice(i, 1);
  }

  /** An unclear message may say yes to every request that its sender could accept. */
  #mayAccept(node: SeenNode, message: SentMessage): void {
    const byTerm = new Map<number, number>();
    node.unanswered = node.unanswered.filter(({ term, index, prev }) => {
      if (prev && this.#dialect.log && !node.possibleLog.mayHave(prev)) return true;
      byTerm.set(term, Math.max(index, byTerm.get(term) ?? index));
      return false;
    });
    const about = byTerm.size > 0 ? this.#describe(message) : '';
    for (const [term, index] of byTerm) this.#add(node, term, { ev: 'unclear', index, about });
  }

  /** Whether an unclear message may change the log of its receiver. */
  #mayBeAppend(message: SentMessage): boolean {
    if (message.terms.length === 0) return false;
    if (isBulky(message) || getLastIndex(message) !== 0 || message.terms.length > 1) return true;
    if (message.kind === this.#dialect.append.kind) return !message.isYes;
    // If all messages have all fields, a field says nothing about a message unless it has a value.
    const hasOther = (['lastLogIndex', 'voteGranted', 'success'] as const).some((field) =>
      hasField(message, 'prevLogIndex') ? message.fields[field] : hasField(message, field),
    );
    return !this.#hasReplyKind(message) && !hasOther;
  }

  /**
   * An unclear message may bring entries or a snapshot, even from a leader that nobody has seen.
   *
   * @returns what to call when it arrives
   */
  #mayLead(node: SeenNode, to: SeenNode, message: SentMessage): () => void {
    const { terms } = message;
    const highest = Math.max(...terms);
    for (const term of terms.filter((one) => !this.#leaders.has(one) && !this.#gaps.has(one))) {
      this.#gaps.add(term);
      node.possibleLog.allow(term);
      this.#add(node, term, { ev: 'gap', about: this.#describe(message) });
    }
    const isKnown = (term: number) => {
      const leader = this.#leaders.get(term);
      return leader?.id === node.id && leader.base !== null;
    };
    if (isKnown(highest)) for (const term of terms.filter(isKnown)) this.#allowLogOf(term, to);
    else to.possibleLog.allowAllOf(node.possibleLog);
    return () => {
      this.#receive(to, highest, Number.NEGATIVE_INFINITY);
      // A voter may hand its log to a candidate.
      for (const term of terms) {
        const campaign = to.campaigns.get(term);
        if (campaign !== undefined) campaign.end = null;
      }
    };
  }

  #allowLogOf(term: number, { possibleLog }: SeenNode): void {
    const parts = this.#leaders.listLog({ term, index: ANY_INDEX });
    for (const part of parts) possibleLog.allow(part.term, part.index);
    possibleLog.allowAnyUpTo(parts.at(-1)?.index ?? 0);
  }

  /** Whether only replies have this kind. */
  #hasReplyKind({ kind }: ReadMessage): boolean {
    const { vote, grant, append, ack } = this.#dialect;
    return (
      [grant.form.kind, ack?.form.kind].includes(kind) && ![vote.kind, append.kind].includes(kind)
    );
  }

  /** The kind of an unclear message, and what is new in it. */
  #describe(message: SentMessage): string {
    const { vote, grant, append, ack } = this.#dialect;
    const form = [append, ack?.form, vote, grant.form].find((one) => one?.kind === message.kind);
    const difference = form?.findDifference(message);
    return `${message.kind || 'a message'}${difference ? ` with a new '${difference}'` : ''}`;
  }

  #readCandidateEnd(request: ReadMessage): LogEnd | null {
    const { log } = this.#dialect;
    const index = getNumber(request, 'lastLogIndex') - (log?.lastIndexOffset ?? 0);
    return log && { index, term: getNumber(request, 'lastLogTerm') };
  }

  #readOffer(request: ReadMessage, receiver: SeenNode): Offer | null {
    const prev = readPrev(request);
    const entries = getEntries(request);
    const ends: LogEnd[] = [];
    if (entries.length === 0) return null;
    // Most requests have entries of one term, so only the first and the last are read.
    const [first, last] = [entries[0], entries.at(-1)].map((entry) => this.#reader.readTerm(entry));
    if (last === undefined) receiver.possibleLog.allowAnyUpTo(getLastIndex(request));
    else if (first === last) ends.push({ index: getLastIndex(request), term: last });
    else {
      for (const [i, entry] of entries.entries()) {
        ends.push({ index: prev.index + 1 + i, term: this.#reader.readTerm(entry) ?? last });
      }
    }
    return { prev, ends };
  }

  #follow(node: SeenNode, term: number, floor: number, cause?: Cause): void {
    this.#promise(node, term, floor, cause);
    if (node.activeTerm === null || term < node.activeTerm) return;
    node.activeTerm = null;
    this.#add(node, term, { ev: 'role', role: 'follower' });
  }

  /** @param floor a term that the node had certainly reached before it made this promise */
  #promise(node: SeenNode, term: number, floor: number, cause?: Cause): void {
    if (term < floor && term < node.promisedTerm) this.#goBack(node, term, cause);
    if (term <= node.promisedTerm) return;
    node.promisedTerm = term;
    this.#add(node, term, { ev: 'term' });
  }

  #goBack(node: SeenNode, term: number, cause?: Cause): void {
    node.promisedTerm = term;
    node.startTerm = Math.min(term, node.startTerm);
    this.#add(node, term, { ev: 'term' }, cause);
  }

  #add({ id, incarnation }: SeenNode, term: number, event: RaftEvent, cause?: Cause): void {
    this.#emit(id, { source: 'messages', incarnation, term, ...event, ...(cause && { cause }) });
  }

  #getNode(id: NodeId): SeenNode {
    const known = this.#nodes.get(id);
    if (known !== undefined) return known;
    const { grant, ack, log } = this.#dialect;
    const node = {
      id,
      incarnation: 0,
      promisedTerm: NO_TERM,
      startTerm: NO_TERM,
      activeTerm: null,
      receivedTerm: NO_TERM,
      campaigns: new Map(),
      commits: new Map(),
      unanswered: [],
      claim: null,
      voteRequests: new OpenRequests(grant),
      appendRequests: ack && new OpenRequests(ack),
      possibleLog: new PossibleLog(log?.emptyIndex ?? 0),
      heard: new HeardReplies(),
      held: { term: 0, index: 0 },
    };
    this.#nodes.set(id, node);
    return node;
  }
}

/** If the log is empty, a request for a vote is only a term, and that may have an unknown name. */
function listPossibleTerms({ terms, values, ids }: ReadMessage): readonly number[] {
  if (terms.length > 0) return terms;
  return [...values].flatMap(([path, one]) => (typeof one !== 'number' || path in ids ? [] : one));
}

function readReplyTerm(reply: ReadMessage, requestTerm: number): Pick<Cause, 'replyTerm'> {
  const replyTerm = getNumber(reply, 'term');
  return replyTerm > requestTerm ? { replyTerm } : {};
}

function readPrev(request: ReadMessage): LogEnd {
  return { index: getNumber(request, 'prevLogIndex'), term: getNumber(request, 'prevLogTerm') };
}

function toFields(end: LogEnd | null | undefined): { lastIndex?: number; lastTerm?: number } {
  return end ? { lastIndex: end.index, lastTerm: end.term } : {};
}
