import type { NodeId } from '../../base/network.ts';
import type { ReplyForm } from './dialect.ts';
import { getLastIndex, getNumber, type ReadMessage } from './message-fields.ts';

/** A request that reached a node. */
export interface OpenRequest {
  readonly message: ReadMessage;
  /** The highest term in which the node had promised something when the request arrived. */
  readonly promisedTerm: number;
}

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
  readonly #form: ReplyForm;
  readonly #hasIndex: boolean;
  readonly #slots = new Map<string, Slot>();

  /** @param hasIndex whether the requests are AppendEntries */
  constructor(form: ReplyForm, hasIndex: boolean) {
    this.#form = form;
    this.#hasIndex = hasIndex;
  }

  add(from: NodeId, request: OpenRequest): void {
    const { ids } = this.#form;
    const content = describeRequest(request.message, this.#hasIndex);
    const key = `${from} ${ids === null ? content : request.message.ids[ids.request]}`;
    const known = this.#slots.get(key);
    if (known === undefined) {
      this.#slots.set(key, { ...request, count: 1, isAmbiguous: false });
      return;
    }
    known.count += 1;
    const { message } = known;
    const isSame =
      message.kind === request.message.kind && describeRequest(message, this.#hasIndex) === content;
    known.isAmbiguous ||= !isSame;
  }

  /** The request that a message of the node answers; null if there is none, or if that is unclear. */
  take(to: NodeId, reply: ReadMessage): OpenRequest | null {
    const { ids } = this.#form;
    const index = this.#hasIndex ? getNumber(reply, 'matchIndex') : '';
    const key = `${to} ${ids === null ? `${getNumber(reply, 'term')} ${index}` : reply.ids[ids.reply]}`;
    const slot = this.#slots.get(key);
    if (slot === undefined) return null;
    // Without ids, a reply may repeat the `matchIndex` of an earlier one.
    if ((ids !== null || !this.#hasIndex) && --slot.count === 0) this.#slots.delete(key);
    return slot.isAmbiguous ? null : slot;
  }

  clear(): void {
    this.#slots.clear();
  }
}

function describeRequest(request: ReadMessage, hasIndex: boolean): string {
  return `${getNumber(request, 'term')} ${hasIndex ? getLastIndex(request) : ''}`;
}
