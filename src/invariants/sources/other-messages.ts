import type { HiddenRole } from '../events.ts';
import type { Dialect, HarmlessCall } from './dialect.ts';
import type { SentMessage } from './form.ts';
import type { RaftRequest, Unanswered } from './inbox.ts';
import type { LeaderLogs } from './leader-logs.ts';
import {
  type Field,
  getEntries,
  getLastIndex,
  getNumber,
  hasField,
  mayHoldMore,
  type ReadMessage,
} from './message-fields.ts';
import { ANY_INDEX } from './possible-log.ts';
import type { SeenNode } from './seen-node.ts';
import { isSnapshotReply, type SnapshotEnd } from './snapshot-message.ts';

/**
 * Accounts for the messages of one group that are none of the four of Figure 2: pre-votes,
 * heartbeats and snapshots, and unclear ones. Such a message never shows that a node did something.
 * But an unclear one may say whatever its sender could say, so it can excuse a node. It offers no
 * more than it has room for, and a yes promises no more than was offered.
 */
export class OtherMessages {
  readonly #dialect: Dialect;
  readonly #leaders: LeaderLogs;
  /** The terms that may have had a leader before any was seen. */
  readonly #gaps = new Set<number>();

  constructor(dialect: Dialect, leaders: LeaderLogs) {
    this.#dialect = dialect;
    this.#leaders = leaders;
  }

  /**
   * Accounts for a snapshot or an unclear message.
   *
   * @param snapshot what the message names, if it is one
   * @returns what to call each time the message arrives
   */
  sent(
    sender: SeenNode,
    receiver: SeenNode,
    message: SentMessage,
    snapshot: SnapshotEnd | null,
  ): () => void {
    const answered = snapshot
      ? []
      : this.#takeAnswered(sender, message, findLargestNumber(message));
    this.#excuse(sender, message, answered, false);
    const isReply = !mayHoldMore(message) && (message.isYes || sender.inbox.hasReplyId(message));
    const mayLead = snapshot !== null || (!isReply && this.#mayBeAppend(message));
    const mayAsk = mayLead || !isReply;
    if (snapshot === null) this.#reportUnread(sender, message, answered, mayAsk);
    const terms = mayAsk ? listPossibleTerms(message) : [];
    // It may be a campaign. Then its sender may win, and append entries that it never sends.
    for (const term of terms) if (!this.#leaders.has(term)) sender.possibleLog.allow(term);
    const give = mayLead ? this.#mayLead(sender, receiver, message, snapshot) : null;
    const request: RaftRequest = {
      message,
      role: snapshot ? 'known' : 'unclear',
      replies: mayLead ? ['vote', 'append'] : mayAsk ? ['vote'] : [],
      promises: terms.map((term) => {
        return { term, index: mayLead ? this.#findLastOffered(message, term, snapshot) : 0 };
      }),
      incarnation: sender.incarnation,
    };
    return () => {
      receiver.receive(request);
      give?.();
    };
  }

  /** A pre-vote or a heartbeat brings no entries. But a heartbeat may ask for one that it names. */
  ask(sender: SeenNode, receiver: SeenNode, message: SentMessage, call: HarmlessCall): () => void {
    const term = getNumber(message, 'term');
    const index = getLastIndex(message);
    const entryTerm = this.#leaders.findEntryTerm(term, index);
    const prev = entryTerm === undefined ? undefined : { index, term: entryTerm };
    const request: RaftRequest = {
      message,
      role: 'known',
      replies: call.reply ? [] : index > 0 ? ['vote', 'append'] : ['vote'],
      promises: index > 0 ? [{ term, index, prev }] : [],
      incarnation: sender.incarnation,
    };
    if (index > 0) this.#noteGaps(sender, message);
    return () => {
      receiver.receive(request);
      if (index > 0) receiver.mayReplace(term, index - 1);
    };
  }

  /** The reply to a pre-vote, a heartbeat or a snapshot promises no more than these offer. */
  answerKnown(node: SeenNode, reply: SentMessage): () => void {
    // The trial may have taken some AppendEntries for heartbeats.
    const { ack } = this.#dialect;
    const isOpen =
      ack === null || reply.fields.success === true || reply.values.has(ack.flag ?? '');
    // A snapshot that may hold more counts as unclear.
    const mayAnswer = ({ role, index }: Unanswered) =>
      isOpen || role === 'known' || (index === ANY_INDEX && isSnapshotReply(reply));
    const answered = this.#takeAnswered(node, reply, 0, mayAnswer);
    const others = answered.filter(({ role }) => role !== 'known');
    this.#excuse(node, reply, answered, others.length === 0);
    if (others.length > 0) this.#reportUnread(node, reply, others, false);
    return () => {};
  }

  /**
   * An acknowledgement that names another entry than its request may cover more than is certain.
   */
  answerMore(node: SeenNode, reply: SentMessage, namedIndex: number): void {
    this.#excuse(node, reply, this.#takeAnswered(node, reply, namedIndex), true);
  }

  /**
   * The requests that a message may answer, and that its sender could accept.
   *
   * @param namedIndex the last entry that the message may name itself
   * @param mayAnswer what else is known about it
   */
  #takeAnswered(
    node: SeenNode,
    message: SentMessage,
    namedIndex: number,
    mayAnswer: (request: Unanswered) => boolean = () => true,
  ): readonly Unanswered[] {
    const { isYes, kind, terms } = message;
    const [ownTerm = 0] = terms;
    // Only a reply may have another term than that of its request.
    const isReply =
      isYes || node.inbox.hasReplyId(message) || this.#dialect.replyKinds.includes(kind);
    const hasAnyTerm = isReply || ownTerm === 0 || mayHoldMore(message);
    const isGrant = this.#dialect.grant.form.has(message);
    const isAck = this.#dialect.ack?.form.has(message) === true;
    const excluded = isGrant === isAck ? null : isGrant ? 'append' : 'vote';
    return node.inbox.takePossible(
      message,
      namedIndex,
      (request) =>
        mayAnswer(request) &&
        request.role !== excluded &&
        (hasAnyTerm || request.term === ownTerm) &&
        (!request.prev || !this.#dialect.log || node.possibleLog.mayHave(request.prev)),
    );
  }

  /** Lets a message count as a yes to these requests. */
  #excuse(
    node: SeenNode,
    message: SentMessage,
    answered: readonly Unanswered[],
    bindsNothing: boolean,
  ): void {
    const byTerm = new Map<number, number>();
    for (const { term, index } of answered)
      byTerm.set(term, Math.max(index, byTerm.get(term) ?? 0));
    for (const [term, index] of byTerm) {
      const about = this.#describe(message);
      node.report(term, { ev: 'unclear', index, about, ...(bindsNothing && { bindsNothing }) });
    }
  }

  /**
   * Says which messages of Figure 2 an unclear one may be, by its fields and by what it may answer.
   */
  #reportUnread(
    sender: SeenNode,
    message: SentMessage,
    answered: readonly Unanswered[],
    mayAsk: boolean,
  ): void {
    const { vote, grant, append, ack, replyKinds } = this.#dialect;
    const { kind, isYes, terms } = message;
    const isKnown = answered.length > 0 && answered.every(({ role }) => role === 'known');
    const has = (...fields: readonly Field[]) => fields.some((field) => message.fields[field]);
    const isReply = (isYes || replyKinds.includes(kind)) && !isKnown;
    const answers = (isAbout: (request: Unanswered) => boolean) =>
      answered.some((request) => request.role !== 'known' && isAbout(request));
    const mayStand = terms.some((term) => !this.#leaders.has(term) && !sender.campaigns.has(term));
    const mayAppend =
      mayAsk &&
      terms.length > 0 &&
      (mayHoldMore(message) ||
        getEntries(message).length > 0 ||
        has('prevLogIndex', 'leaderCommit') ||
        kind === append.kind);
    const roles: Readonly<Record<HiddenRole, boolean>> = {
      campaign: mayAsk && (mayStand || has('lastLogIndex') || (kind === vote.kind && !isReply)),
      vote:
        answers(({ index }) => index === 0) ||
        (isReply && (has('voteGranted') || kind === grant.form.kind)),
      election: mayAppend && terms.some((term) => !sender.commits.has(term)),
      append: mayAppend,
      acknowledgement:
        answers(({ index }) => index > 0) ||
        (isReply && (has('success') || kind === ack?.form.kind)),
    };
    const mayBe = (Object.keys(roles) as HiddenRole[]).filter((role) => roles[role]);
    if (mayBe.length === 0) return;
    const about = this.#describe(message);
    sender.report(getNumber(message, 'term'), { ev: 'unread', mayBe, about });
  }

  /** Whether an unclear message may change the log of its receiver. */
  #mayBeAppend(message: SentMessage): boolean {
    if (message.terms.length === 0) return false;
    if (mayHoldMore(message) || getLastIndex(message) !== 0) return true;
    if (message.kind === this.#dialect.append.kind) return true;
    // If all messages have all fields, a field says nothing about a message unless it has a value.
    const hasOther = (['lastLogIndex', 'voteGranted', 'success'] as const).some((field) =>
      hasField(message, 'prevLogIndex') ? message.fields[field] : hasField(message, field),
    );
    return !this.#dialect.replyKinds.includes(message.kind) && !hasOther;
  }

  /**
   * The last entry that a yes to this message can add to a majority. A snapshot adds none, because
   * its entries had a majority before it was sent. A message without data or a position can only
   * ask about the log with which the leader was elected.
   */
  #findLastOffered(message: SentMessage, term: number, snapshot: SnapshotEnd | null): number {
    if (snapshot) return 0;
    if (mayHoldMore(message)) return ANY_INDEX;
    const count = getEntries(message).length;
    if (hasField(message, 'prevLogIndex'))
      return getNumber(message, 'prevLogIndex') + Math.max(1, count);
    if (count > 0) return findLargestNumber(message) + count;
    return this.#leaders.get(term)?.base?.index ?? ANY_INDEX;
  }

  /**
   * The message may bring entries or a snapshot, even from a leader that nobody has seen.
   *
   * @returns what to call when it arrives
   */
  #mayLead(
    node: SeenNode,
    to: SeenNode,
    message: SentMessage,
    snapshot: SnapshotEnd | null,
  ): () => void {
    const { terms } = message;
    this.#noteGaps(node, message);
    const named = snapshot
      ? snapshot.index
      : mayHoldMore(message)
        ? undefined
        : findLargestNumber(message);
    // Programs count differently, so the index in a message may be off by one.
    const limit = named === undefined ? ANY_INDEX : named + getEntries(message).length + 1;
    const isLed = (term: number) => {
      const leader = this.#leaders.get(term);
      return leader?.id === node.id && leader.base !== null;
    };
    const highest = Math.max(...terms);
    const parts = isLed(highest)
      ? terms.filter(isLed).flatMap((term) => this.#leaders.listParts(term))
      : node.possibleLog.listParts();
    to.possibleLog.allowGuess(parts, limit, this.#describe(message));
    return () => {
      to.mayReplace(highest, Number.NEGATIVE_INFINITY);
      if (snapshot?.index !== undefined) to.possibleLog.allowParts(parts, snapshot.index);
      // A voter may hand its log to a candidate.
      for (const term of terms) {
        const campaign = to.campaigns.get(term);
        if (campaign !== undefined) campaign.end = null;
      }
    };
  }

  #noteGaps(node: SeenNode, message: SentMessage): void {
    for (const term of message.terms) {
      if (this.#leaders.has(term) || this.#gaps.has(term)) continue;
      this.#gaps.add(term);
      node.possibleLog.allow(term);
      node.report(term, { ev: 'gap', about: this.#describe(message) });
    }
  }

  /** The kind of an unclear message, and what is new in it. */
  #describe(message: SentMessage): string {
    const { vote, grant, append, ack } = this.#dialect;
    const form = [append, ack?.form, vote, grant.form].find(
      (candidate) => candidate?.kind === message.kind,
    );
    const difference = form?.findDifference(message);
    return `${message.title || 'a message'}${difference ? ` with a new '${difference}'` : ''}`;
  }
}

/** Any number in a message may be an index, except its term and its ids. */
function findLargestNumber({ values, ids, paths }: ReadMessage): number {
  let largest = 0;
  for (const [path, value] of values) {
    if (typeof value !== 'number' || path in ids) continue;
    if (path === paths.term || path === paths.entries) continue;
    largest = Math.max(largest, value);
  }
  return largest;
}

/** If the log is empty, a request for a vote is only a term, and that may have an unknown name. */
function listPossibleTerms({ terms, values, ids }: ReadMessage): readonly number[] {
  if (terms.length > 0) return [...new Set(terms)];
  return [...values].flatMap(([path, value]) =>
    typeof value !== 'number' || path in ids ? [] : value,
  );
}
