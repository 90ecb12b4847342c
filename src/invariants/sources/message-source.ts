import type { NodeId } from '../../base/network.ts';
import type { Cause, LogEnd, RaftEvent, TraceRecord } from '../events.ts';
import type { Dialect, LogDialect } from './dialect.ts';
import { HeardReplies } from './heard-replies.ts';
import {
  getEntries,
  getLastIndex,
  getNumber,
  hasNumber,
  isPreVote,
  type MessageReader,
  type ReadMessage,
} from './message-fields.ts';
import { type OpenRequest, OpenRequests } from './open-requests.ts';
import { type Offer, PossibleLog } from './possible-log.ts';

const NO_TERM = Number.NEGATIVE_INFINITY;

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
  readonly campaigns: Map<number, { readonly incarnation: number; readonly end: LogEnd | null }>;
  /** The highest commit index that it has sent, for each term that it has led. */
  readonly commits: Map<number, number>;
  readonly voteRequests: OpenRequests;
  readonly appendRequests: OpenRequests | null;
  readonly possibleLog: PossibleLog;
  heard: HeardReplies;
}

/**
 * Infers Raft's events from the messages between the nodes of an unchanged program.
 *
 * A message shows its sender as it was at some earlier moment, because threads may send in any
 * order. Only two things are certain: a reply was made after its request arrived, and any message
 * was made after its sender started. A request for votes promises nothing, because it may be sent
 * before the term is on disk.
 */
export class MessageSource {
  readonly #dialect: Dialect;
  readonly #reader: MessageReader;
  readonly #emit: (node: NodeId, record: TraceRecord) => void;
  readonly #nodes = new Map<NodeId, SeenNode>();
  /** The highest index that any leader has sent. No snapshot goes further. */
  #lastIndex = 0;

  constructor(
    dialect: Dialect,
    reader: MessageReader,
    emit: (node: NodeId, record: TraceRecord) => void,
  ) {
    this.#dialect = dialect;
    this.#reader = reader;
    this.#emit = emit;
  }

  started(id: NodeId, hasLostPower = false): void {
    const node = this.#getNode(id);
    node.incarnation += 1;
    node.startTerm = node.promisedTerm;
    node.activeTerm = null;
    node.voteRequests.clear();
    node.appendRequests?.clear();
    node.possibleLog.restart();
    node.heard = new HeardReplies();
    this.#add(node, Math.max(0, node.promisedTerm), { ev: 'start', hasLostPower });
  }

  /** @returns what to call each time the message arrives */
  sent(from: NodeId, to: NodeId, body: object): () => void {
    const { voteLabel, appendKind, log } = this.#dialect;
    const [sender, receiver] = [this.#getNode(from), this.#getNode(to)];
    const message = this.#reader.read(body);
    const arrive = (...lists: readonly (OpenRequests | null)[]) => {
      for (const list of lists) list?.add(from, { message, promisedTerm: receiver.promisedTerm });
    };
    if (message.label === voteLabel) {
      this.#campaign(sender, message);
      return () => arrive(receiver.voteRequests);
    }
    if (message.kind === appendKind) {
      this.#lead(sender, message);
      const offer = log && this.#readOffer(message, receiver);
      return () => {
        arrive(receiver.appendRequests);
        receiver.receivedTerm = Math.max(receiver.receivedTerm, getNumber(message, 'term'));
        if (message.hasSnapshot) receiver.possibleLog.allowAnyUpTo(this.#lastIndex);
        if (offer) receiver.possibleLog.receive(offer);
      };
    }
    const hear = this.#reply(sender, receiver, message);
    if (hear !== null || !hasNumber(message, 'term')) return hear ?? (() => {});
    this.#sendOther(sender, receiver, message);
    // A pre-vote or a snapshot may get a reply that looks like any other.
    const isNumbered = this.#dialect.voteReply.ids !== null && !message.isYes;
    return isNumbered ? () => arrive(receiver.voteRequests) : () => {};
  }

  #campaign(node: SeenNode, request: ReadMessage): void {
    const { incarnation } = node;
    const term = getNumber(request, 'term');
    if (node.campaigns.get(term)?.incarnation === incarnation) return;
    const end = this.#readCandidateEnd(request);
    // It may win and append entries, but lose its leadership before it sends any.
    node.possibleLog.lead(term);
    node.campaigns.set(term, { incarnation, end });
    node.heard.term = term;
    if (term < node.startTerm) this.#goBack(node, term);
    // It is a late message of a campaign that is over.
    if (term < Math.max(node.promisedTerm, node.activeTerm ?? NO_TERM)) return;
    node.activeTerm = term;
    this.#add(node, term, { ev: 'role', role: 'candidate', ...toFields(end) });
  }

  #lead(node: SeenNode, request: ReadMessage): void {
    const term = getNumber(request, 'term');
    const { commitOffset = null, emptyIndex = 0 } = this.#dialect.log ?? {};
    if (!node.commits.has(term)) {
      node.commits.set(term, emptyIndex);
      node.heard.term = term;
      node.activeTerm = Math.max(term, node.activeTerm ?? NO_TERM);
      node.possibleLog.lead(term);
      this.#promise(node, term, node.startTerm);
      this.#add(node, term, {
        ev: 'role',
        role: 'leader',
        ...toFields(node.campaigns.get(term)?.end),
        heard: node.heard.votes,
      });
      this.#add(node, term, { ev: 'vote', voteTerm: term, votedFor: node.id });
    }
    this.#lastIndex = Math.max(this.#lastIndex, getLastIndex(request));
    // A thread may combine its old term with a commit index of a later leader, which may be this node.
    if (commitOffset === null || term < Math.max(node.receivedTerm, node.promisedTerm)) return;
    const index = getNumber(request, 'leaderCommit') - commitOffset;
    if (index <= Math.max(0, node.commits.get(term) ?? 0)) return;
    node.commits.set(term, index);
    this.#add(node, term, { ev: 'commit', index, heard: node.heard.appends });
  }

  /**
   * @returns what to call when the message arrives; null if it answers neither a request for a vote
   *   nor an AppendEntries request
   */
  #reply(node: SeenNode, to: SeenNode, reply: ReadMessage): (() => void) | null {
    const { voteReply, voteLabel, log, labels } = this.#dialect;
    const forms = [voteReply, log?.reply].filter((form) => form?.kind === reply.kind);
    if (forms.length === 0) return null;
    const vote = forms.includes(voteReply) ? node.voteRequests.take(to.id, reply) : null;
    const append = forms.includes(log?.reply) ? node.appendRequests?.take(to.id, reply) : null;
    const hear = () => {
      if (vote?.message.label === voteLabel) to.heard.addVote(node.id, vote.message, reply);
      else if (append) to.heard.addAppend(node.id, append.message, reply);
    };
    if (!reply.isYes) return hear;
    const isGrant = vote && reply.label === voteReply.label;
    const isAck = append && log && (forms.length === 1 || reply.label === log.reply.label);
    if (isGrant && !isAck) {
      if (vote.message.label === voteLabel) this.#vote(node, to.id, vote, reply);
    } else if (isAck && !isGrant) {
      this.#acknowledge(node, to.id, append, reply, log);
    } else if (
      append ||
      forms.some((form) => form?.label === reply.label) ||
      !labels.has(reply.label)
    ) {
      const terms = [getNumber(reply, 'term'), [...to.campaigns.keys()].at(-1) ?? 0];
      for (const term of new Set(terms)) this.#add(node, term, { ev: 'gap' });
    }
    return hear;
  }

  #vote(
    node: SeenNode,
    candidate: NodeId,
    { message, promisedTerm }: OpenRequest,
    reply: ReadMessage,
  ): void {
    const term = getNumber(message, 'term');
    this.#follow(node, term, promisedTerm);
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

  #acknowledge(
    node: SeenNode,
    from: NodeId,
    { message, promisedTerm }: OpenRequest,
    reply: ReadMessage,
    log: LogDialect,
  ): void {
    const term = getNumber(message, 'term');
    const prev = readPrev(message);
    const end = getLastIndex(message);
    const index = log.hasMatchIndex ? Math.min(end, getNumber(reply, 'matchIndex')) : end;
    const isHeartbeat = index <= prev.index;
    const cause: Cause = {
      from,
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
    const isPossible =
      isHeartbeat || node.possibleLog.mayHave(prev) || node.possibleLog.mayHave(last);
    const details = { ...(isHeartbeat && { isHeartbeat }), ...(!isPossible && { lacks: prev }) };
    this.#add(node, term, { ev: 'acknowledge', index, ...details }, cause);
    if (!isPossible) node.possibleLog.allowAnyUpTo(end);
  }

  /** A message with a term that is none of the four kinds that the sample has shown. */
  #sendOther(node: SeenNode, to: SeenNode, message: ReadMessage): void {
    const term = getNumber(message, 'term');
    // It may be a snapshot.
    if (node.commits.has(term) || node.campaigns.has(term)) {
      to.possibleLog.allowAnyUpTo(Math.max(this.#lastIndex, getLastIndex(message)));
      to.receivedTerm = Math.max(to.receivedTerm, term);
    }
    if (this.#dialect.labels.has(message.label) || isPreVote(message)) return;
    const mayAskForVote = hasNumber(message, 'lastLogIndex') && !node.commits.has(term);
    if (mayAskForVote) node.possibleLog.lead(term);
    const mayLeadUnseen = node.campaigns.has(term) && !node.commits.has(term);
    if (mayAskForVote || mayLeadUnseen || getEntries(message).length > 0)
      this.#add(node, term, { ev: 'gap' });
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
    // Most requests have entries of one term, so only the first and the last are read.
    const [first, last] = [entries[0], entries.at(-1)].map((entry) => this.#reader.readTerm(entry));
    if (entries.length === 0) return null;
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
    const { voteReply, log } = this.#dialect;
    const node = {
      ...{ id, incarnation: 0, promisedTerm: NO_TERM, startTerm: NO_TERM, activeTerm: null },
      receivedTerm: NO_TERM,
      campaigns: new Map(),
      commits: new Map(),
      voteRequests: new OpenRequests(voteReply, false),
      appendRequests: log && new OpenRequests(log.reply, true),
      possibleLog: new PossibleLog(log?.emptyIndex ?? 0),
      heard: new HeardReplies(),
    };
    this.#nodes.set(id, node);
    return node;
  }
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
