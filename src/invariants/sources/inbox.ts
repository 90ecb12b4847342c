import type { NodeId } from '../../base/network.ts';
import type { LogEnd } from '../events.ts';
import type { Dialect, IndexPath, ReplyForm } from './dialect.ts';
import type { SentMessage } from './form.ts';
import {
  getLastIndex,
  getNumber,
  hasField,
  mayHoldMore,
  type ReadMessage,
} from './message-fields.ts';

/** The two things that a request of Figure 2 can ask for. */
export type RaftQuestion = 'vote' | 'append';

/** A request that has reached a node. */
export interface RaftRequest {
  readonly message: SentMessage;
  /** `known` is a pre-vote, a heartbeat of its own type, or a snapshot. */
  readonly role: RaftQuestion | 'known' | 'unclear';
  /** The usual replies that it may get. Those to a pre-vote may look like votes. */
  readonly replies: readonly RaftQuestion[];
  /** What a yes can promise at most. */
  readonly promises: readonly RaftPromise[];
  /** Of its sender. A new process may use the same ids again. */
  readonly incarnation: number;
}

/** A vote in a term, and the entries of that term's leader up to `index`. */
export interface RaftPromise {
  readonly term: number;
  readonly index: number;
  /** The entry that the node must have to say yes. */
  readonly prev?: LogEnd | undefined;
}

/** The request that a reply certainly belongs to. */
export interface Answered {
  readonly role: RaftQuestion | 'known';
  readonly message: SentMessage;
  /** The highest term in which the node had promised something when the request arrived. */
  readonly promisedTerm: number;
}

/** The requests that wait for a reply under one id, or with one term and last entry. */
interface Slot {
  readonly request: RaftRequest;
  readonly promisedTerm: number;
  /** How many replies are still due. A faulty network delivers a request twice. */
  count: number;
  /** Whether different requests share it, as after a restart of their sender. */
  isAmbiguous: boolean;
}

/** A promise that a node may have made in a message that was not understood. */
export interface Unanswered extends RaftPromise {
  readonly from: NodeId;
  readonly role: RaftRequest['role'];
  /** Missing if the request has no id, or if this stands for several requests. */
  readonly id: string | undefined;
}

/**
 * The requests that have reached one node. A reply of Figure 2 does not say what it promises: only
 * its request does. So this finds the request of an understood reply, and all that an unclear
 * message may answer.
 */
export class Inbox {
  readonly #dialect: Dialect;
  readonly #slots = new Map<string, Slot>();
  #unanswered: Unanswered[] = [];

  constructor(dialect: Dialect) {
    this.#dialect = dialect;
  }

  add(request: RaftRequest, promisedTerm: number): void {
    const { message, role } = request;
    for (const question of request.replies) this.#open(question, request, promisedTerm);
    const { from } = message;
    // A message that holds others has more ids than it shows.
    const hasOneId = role !== 'unclear' || !mayHoldMore(message);
    const id = hasOneId ? this.#readId(message, 'request') : undefined;
    for (const { term, index, prev } of request.promises) {
      // Requests that nobody answers would pile up.
      const isAlike = (request: Unanswered) =>
        request.role === role && request.from === from && request.term === term;
      const i = role === 'unclear' ? this.#unanswered.findIndex(isAlike) : -1;
      const [earlier] = i < 0 ? [] : this.#unanswered.splice(i, 1);
      this.#unanswered.push(
        earlier
          ? { term, index: Math.max(index, earlier.index), prev, from, role, id: undefined }
          : { term, index, prev, from, role, id },
      );
    }
  }

  /** A new process answers no old request. But it may still have what it has accepted. */
  restart(): void {
    this.#slots.clear();
  }

  /**
   * Closes the request that a message answers.
   *
   * @param incarnation of the node that gets the message
   * @returns null if that is not certain, or if the reply to a request of Figure 2 is neither a yes
   *   in the usual form nor a no
   */
  takeRequest(reply: SentMessage, incarnation: number): Answered | null {
    const { grant, ack } = this.#dialect;
    const isGrant = grant.form.has(reply);
    const isAck = ack?.form.has(reply) === true;
    const hasId = this.hasReplyId(reply);
    // The reply to a pre-vote closes that request, whatever its kind.
    const mayBeGrant = isGrant || !isAck;
    const mayBeAck = isAck || (!isGrant && reply.kind === ack?.form.kind);
    const vote = mayBeGrant ? this.#close('vote', reply, incarnation) : null;
    const append =
      mayBeAck || (hasId && !isGrant) ? this.#close('append', reply, incarnation) : null;
    const isNo = this.isRefusal(reply);
    const isVote = vote?.role === 'vote' && (isGrant || (isNo && reply.kind === grant.form.kind));
    const isAppend = append?.role === 'append' && (isAck || (isNo && mayBeAck));
    if (isVote !== isAppend) return isVote ? vote : append;
    const known = [vote, append].find((request) => request?.role === 'known');
    return known && hasId && !mayHoldMore(reply) ? known : null;
  }

  /** Whether a message says no, and nothing else. Go can leave out a flag that is false. */
  isRefusal(message: SentMessage): boolean {
    if (message.isYes || mayHoldMore(message)) return false;
    if ((message.fields.voteGranted ?? message.fields.success) === false) return true;
    const { grant, ack } = this.#dialect;
    const flags = [grant.flag, ack?.flag].filter((path) => path !== undefined);
    const isReply = this.#dialect.replyKinds.includes(message.kind) && hasField(message, 'term');
    return isReply && this.hasReplyId(message) && flags.every((path) => !message.values.has(path));
  }

  /** The node said yes, so this request and those that it covers have their answer. */
  markAccepted(from: NodeId, term: number, index: number): void {
    this.#unanswered = this.#unanswered.filter(
      (request) => request.from !== from || request.term !== term || request.index > index,
    );
  }

  markRefused(question: RaftQuestion, message: SentMessage): void {
    // Without ids, a refusal may answer a request of an earlier term.
    if (!this.#getForm(question)?.ids?.isCertain) return;
    const id = this.#readId(message, 'request');
    const i = this.#unanswered.findLastIndex(
      (request) =>
        request.from === message.from &&
        request.id === id &&
        request.role === question &&
        request.term === getNumber(message, 'term'),
    );
    if (i >= 0) this.#unanswered.splice(i, 1);
  }

  /**
   * Removes all that a message may say yes to. An id limits that to one request, and to the entries
   * that the message names itself.
   *
   * @param isPossible whether the node can keep this promise
   */
  takePossible(
    message: SentMessage,
    namedIndex: number,
    isPossible: (promise: Unanswered) => boolean,
  ): readonly Unanswered[] {
    const id = mayHoldMore(message) ? undefined : this.#readId(message, 'reply');
    const isNamed = (request: Unanswered) =>
      (id ?? request.id) === (request.id ?? id) ||
      (request.role === 'append' && request.index <= namedIndex);
    const taken = new Set(
      this.#unanswered.filter(
        (request) => request.from === message.to && isNamed(request) && isPossible(request),
      ),
    );
    if (taken.size > 0)
      this.#unanswered = this.#unanswered.filter((request) => !taken.has(request));
    return [...taken];
  }

  /** Whether a message has an id that says which request it answers. */
  hasReplyId(message: ReadMessage): boolean {
    return this.#readId(message, 'reply') !== undefined;
  }

  #open(question: RaftQuestion, request: RaftRequest, promisedTerm: number): void {
    const form = this.#getForm(question);
    if (form === null) return;
    const { ids, index } = form;
    const describe = ({ message }: RaftRequest) =>
      `${getNumber(message, 'term')} ${ids || index ? getLastIndex(message) : ''}`;
    const id = ids === null ? describe(request) : request.message.ids[ids.request];
    if (id === undefined) return;
    const key = `${question} ${request.message.from} ${id}`;
    const known = this.#slots.get(key);
    if (known === undefined) {
      this.#slots.set(key, { request, promisedTerm, count: 1, isAmbiguous: false });
      return;
    }
    known.count += 1;
    known.isAmbiguous ||=
      request.role !== known.request.role || describe(known.request) !== describe(request);
  }

  #close(question: RaftQuestion, reply: SentMessage, incarnation: number): Answered | null {
    const form = this.#getForm(question);
    if (form === null) return null;
    const { ids, index } = form;
    const term = getNumber(reply, 'term');
    const content = `${term} ${index === null ? '' : readIndex(reply, index)}`;
    const key = `${question} ${reply.to} ${ids === null ? content : reply.ids[ids.reply]}`;
    const slot = this.#slots.get(key);
    if (slot === undefined) return null;
    // Without ids, a reply may repeat the index of an earlier one.
    if ((ids !== null || index === null) && --slot.count === 0) this.#slots.delete(key);
    const { request, promisedTerm, isAmbiguous } = slot;
    const { message, role } = request;
    const isSameTerm = hasField(reply, 'term') && term === getNumber(message, 'term');
    const isIdEnough = incarnation === request.incarnation && (ids?.isCertain || !form.repeatsTerm);
    if (role === 'unclear' || isAmbiguous || !(isSameTerm || isIdEnough)) return null;
    return { role, message, promisedTerm };
  }

  #getForm(question: RaftQuestion): ReplyForm | null {
    return question === 'vote' ? this.#dialect.grant : this.#dialect.ack;
  }

  #readId({ ids, values }: ReadMessage, end: 'request' | 'reply'): string | undefined {
    const paths = this.#dialect.ack?.ids;
    // If all messages have all properties, that of a request is empty.
    return paths?.isCertain && values.has(paths[end]) ? ids[paths[end]] : undefined;
  }
}

/** The last entry that a reply says the follower has. */
export function readIndex({ values }: ReadMessage, { path, offset }: IndexPath): number {
  return Number(values.get(path) ?? 0) - offset;
}
