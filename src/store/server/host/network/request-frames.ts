import type { AppendRequest, RaftRequest } from '../../../raft/messages.ts';
import { encodeFrame } from './frames.ts';

/**
 * Encodes requests to peers. A leader often sends the same request to all followers, so the last
 * frame is reused if the request is equal.
 */
export class RequestFrames {
  #last: { readonly request: AppendRequest; readonly frame: Buffer } | null = null;

  frameOf(request: RaftRequest): Buffer {
    if (request.type !== 'appendRequest' || request.entries.length === 0) {
      return encodeFrame(request);
    }
    if (this.#last !== null && isEqual(this.#last.request, request)) return this.#last.frame;
    const frame = encodeFrame(request);
    this.#last = { request, frame };
    return frame;
  }
}

/**
 * Compares all fields, also those that the server adds to the core's. Entries are immutable, so
 * comparing their references is enough.
 */
function isEqual(a: AppendRequest, b: AppendRequest): boolean {
  const fields = Object.keys(a) as (keyof AppendRequest)[];
  return (
    fields.length === Object.keys(b).length &&
    fields.every((field) => field === 'entries' || a[field] === b[field]) &&
    a.entries.length === b.entries.length &&
    a.entries.every((entry, i) => entry === b.entries[i])
  );
}
