import type { NodeId } from '../../base/network.ts';
import type { IndexPath, ReplyForm } from './dialect.ts';
import { getLastIndex, getNumber, hasField, type ReadMessage } from './message-fields.ts';

/** A request that reached a node. */
export interface OpenRequest {
  readonly message: ReadMessage;
  /** The highest term in which the node had promised something when the request arrived. */
  readonly promisedTerm: number;
  /** Of its sender. A new process may use the same ids again. */
  readonly incarnation: number;
  /** False for a request in another form, such as a pre-vote, whose reply may look the same. */
  readonly isUnderstood: boolean;
}

/** The requests that wait for a reply under one message id. */
interface Slot extends OpenRequest {
  /** How many replies are still due. A faulty network delivers a request twice. */
  count: number;
  /** Whether different requests have this id, as after a restart of their sender. */
  isAmbiguous: boolean;
}

/**
 * The requests of one kind that a node may answer. A reply of Figure 2 does not say what it
 * acknowledges: only its request does.
 */
export class OpenRequests {
  readonly #reply: ReplyForm;
  readonly #slots = new Map<string, Slot>();

  constructor(reply: ReplyForm) {
    this.#reply = reply;
  }

  add(from: NodeId, request: OpenRequest): void {
    const { ids, index } = this.#reply;
    const describe = ({ message }: OpenRequest) =>
      `${getNumber(message, 'term')} ${ids || index ? getLastIndex(message) : ''}`;
    const key = `${from} ${ids === null ? describe(request) : request.message.ids[ids.request]}`;
    const known = this.#slots.get(key);
    if (known === undefined) {
      this.#slots.set(key, { count: 1, isAmbiguous: false, ...request });
      return;
    }
    known.count += 1;
    known.isAmbiguous ||= !request.isUnderstood || describe(known) !== describe(request);
  }

  /** The request that a message of the node answers; null if there is none, or if that is unclear. */
  take(
    { id: to, incarnation }: { id: NodeId; incarnation: number },
    reply: ReadMessage,
  ): OpenRequest | null {
    const { ids, index } = this.#reply;
    const term = getNumber(reply, 'term');
    const content = `${term} ${index === null ? '' : readIndex(reply, index)}`;
    const key = `${to} ${ids === null ? content : reply.ids[ids.reply]}`;
    const slot = this.#slots.get(key);
    if (slot === undefined || (ids !== null && !(ids.reply in reply.ids))) return null;
    // Without ids, a reply may repeat the index of an earlier one.
    if ((ids !== null || index === null) && --slot.count === 0) this.#slots.delete(key);
    const isSameTerm = hasField(reply, 'term') && term === getNumber(slot.message, 'term');
    const isIdEnough =
      incarnation === slot.incarnation && (ids?.isCertain || !hasField(reply, 'term'));
    return slot.isUnderstood && !slot.isAmbiguous && (isSameTerm || isIdEnough) ? slot : null;
  }

  clear(): void {
    this.#slots.clear();
  }
}

/** The last entry that a reply says the follower has. */
export function readIndex({ values }: ReadMessage, { path, offset }: IndexPath): number {
  return Number(values.get(path) ?? 0) - offset;
}
