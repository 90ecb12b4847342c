import type { NodeId } from '../../../base/network.ts';
import type { Random } from '../../../base/random.ts';
import { isReply, type RaftMessage } from '../../../store/raft/messages.ts';
import { encodeFrame, FrameDecoder } from '../../../store/server/host/network/frames.ts';
import {
  MalformedRequest,
  makeRefusal,
  parseRequest,
} from '../../../store/server/host/network/parse-request.ts';
import { RequestFrames } from '../../../store/server/host/network/request-frames.ts';
import type { ClientReply, ClientRequest } from '../../../store/server/protocol.ts';

/**
 * Sends everything through the code that servers use for sockets: what arrives is what they would
 * read from the bytes. That takes time, so only some seeds do it.
 */
export class SimulatedWire {
  readonly #random: Random;
  readonly #requests = new Map<NodeId, RequestFrames>();

  constructor(random: Random) {
    this.#random = random;
  }

  /** A message as the other node receives it. */
  message(from: NodeId, message: RaftMessage): RaftMessage {
    if (isReply(message)) return this.#pass(encodeFrame(message)) as RaftMessage;
    const frames = this.#requests.get(from) ?? new RequestFrames();
    this.#requests.set(from, frames);
    return this.#pass(frames.frameOf(message)) as RaftMessage;
  }

  /** A client's request as the node parses it, or the refusal of a malformed one. */
  request(node: NodeId, request: ClientRequest): ClientRequest | { readonly refusal: ClientReply } {
    try {
      return parseRequest(this.#pass(encodeFrame({ id: 1, ...request })));
    } catch (error) {
      if (!(error instanceof MalformedRequest)) throw error;
      return { refusal: makeRefusal(node, 'bad_request', error.message) };
    }
  }

  reply(reply: ClientReply): ClientReply {
    return this.#pass(encodeFrame(reply)) as ClientReply;
  }

  /** Bytes arrive in chunks of any length. */
  #pass(frame: Buffer): unknown {
    const decoder = new FrameDecoder();
    const at = this.#random.int(frame.length);
    const [received] = [
      ...decoder.push(frame.subarray(0, at)),
      ...decoder.push(frame.subarray(at)),
    ];
    return received?.value;
  }
}
