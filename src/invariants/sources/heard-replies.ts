import type { NodeId } from '../../base/network.ts';
import type { HeardReply } from '../events.ts';
import type { SentMessage } from './form.ts';
import { getLastIndex, getNumber, type ReadMessage } from './message-fields.ts';

/** Enough for some campaigns. */
const MAX_VOTES = 16;

/** The replies that have reached one process, from which it may have counted votes and copies. */
export class HeardReplies {
  /** The last term in which the process has stood for election or led. */
  term = 0;
  #votes: readonly HeardReply[] = [];
  /** By sender; refusals under its negative number. */
  readonly #appends = new Map<number, HeardReply>();

  get votes(): readonly HeardReply[] {
    return this.#votes;
  }

  get appends(): readonly HeardReply[] {
    return [...this.#appends.values()];
  }

  addVote(from: NodeId, request: ReadMessage, { isYes, sent }: SentMessage): void {
    const vote = { from, term: getNumber(request, 'term'), isYes, inTerm: this.term, sent };
    this.#votes = [...this.#votes.slice(1 - MAX_VOTES), vote];
  }

  addAppend(from: NodeId, request: ReadMessage, reply: SentMessage): void {
    const { isYes, sent } = reply;
    const term = getNumber(request, 'term');
    const lastIndex = getLastIndex(request);
    const matchIndex = reply.fields.matchIndex as number | undefined;
    const heard = { matchIndex, from, term, isYes, inTerm: this.term, lastIndex, sent };
    this.#appends.set(isYes ? from : -from, heard);
  }
}
