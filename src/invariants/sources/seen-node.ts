import assert from 'node:assert/strict';
import type { NodeId } from '../../base/network.ts';
import type { Cause, HeardSnapshot, HeardTerm, LogEnd, RaftEvent, TraceRecord } from '../events.ts';
import type { Dialect } from './dialect.ts';
import type { SentMessage } from './form.ts';
import { HeardReplies } from './heard-replies.ts';
import { Inbox, type RaftRequest } from './inbox.ts';
import { getNumber } from './message-fields.ts';
import { PossibleLog } from './possible-log.ts';

const NO_TERM = Number.NEGATIVE_INFINITY;

/** Gets each event that the messages show. */
export type Emit = (node: NodeId, record: TraceRecord) => void;

/** A node's request for votes in one term. */
interface Campaign {
  readonly incarnation: number;
  /** Where its log ended; null if that is unknown. */
  end: LogEnd | null;
}

/**
 * What the messages have shown of one node: its terms and its role, which only the methods change,
 * and bounds of its log.
 *
 * A message shows its sender as it was at some earlier moment, because threads may send in any
 * order. Only two things are certain: a reply was made after its request arrived, and any message
 * was made after its sender started. So a term counts as too low only against one of these floors.
 */
export class SeenNode {
  readonly id: NodeId;
  readonly inbox: Inbox;
  readonly possibleLog: PossibleLog;
  /** By term. */
  readonly campaigns = new Map<number, Campaign>();
  /** The highest commit index that it has sent, for each term that it has led. */
  readonly commits = new Map<number, number>();
  heard: HeardReplies = new HeardReplies();
  /** The last entry that it has sent or acknowledged, with the term in which it did. */
  held: LogEnd = { term: 0, index: 0 };
  /** The last snapshot that has reached it since then. */
  snapshot: HeardSnapshot | undefined;
  /** The last entry that its process named in a campaign, while no leader can have replaced it. */
  claim: { readonly term: number; readonly end: LogEnd } | null = null;
  /** Whether its process has named its last entry, led or said yes. */
  hasShownLog = false;
  /** When it last sent entries or a heartbeat. */
  lastLedNs: number | undefined;
  readonly #emit: Emit;
  #incarnation = 0;
  /** The highest term in which it has voted, acknowledged entries or led. */
  #promisedTerm = NO_TERM;
  /** `#promisedTerm` when its process started. */
  #startTerm = NO_TERM;
  /** The highest term of the leaders whose entries or snapshots may have reached it. */
  #receivedTerm = NO_TERM;
  /** The term in which it was last seen as a candidate or a leader; null for a follower. */
  #activeTerm: number | null = null;
  /** The last term that its process has led, and the first higher one that has reached it since. */
  #led: { readonly term: number; deposedBy?: HeardTerm } | null = null;

  constructor(id: NodeId, dialect: Dialect, emit: Emit) {
    this.id = id;
    this.inbox = new Inbox(dialect);
    this.possibleLog = new PossibleLog(dialect.log?.emptyIndex ?? 0);
    this.#emit = emit;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  get promisedTerm(): number {
    return this.#promisedTerm;
  }

  get deposedBy(): HeardTerm | undefined {
    return this.#led?.deposedBy;
  }

  /** False if a thread may have combined this old term with a later log or commit index. */
  isCurrent(term: number): boolean {
    return term >= Math.max(this.#receivedTerm, this.#promisedTerm);
  }

  report(term: number, event: RaftEvent, cause?: Cause): void {
    assert(Number.isFinite(term), 'an event has a term');
    assert(this.#startTerm <= this.#promisedTerm, 'a process starts with the promises of the last');
    const incarnation = this.#incarnation;
    this.#emit(this.id, {
      source: 'messages',
      incarnation,
      term,
      ...event,
      ...(cause && { cause }),
    });
  }

  /** Its promises stay. What its process knew is gone. */
  restart(incarnation: number, hasLostPower: boolean): void {
    assert(incarnation > this.#incarnation, 'each process has a higher number');
    this.#incarnation = incarnation;
    this.#startTerm = this.#promisedTerm;
    this.#activeTerm = null;
    this.#led = null;
    this.claim = null;
    this.hasShownLog = false;
    this.heard = new HeardReplies();
    this.inbox.restart();
    this.possibleLog.restart();
    this.report(Math.max(0, this.#promisedTerm), { ev: 'start', hasLostPower });
  }

  receive(request: RaftRequest): void {
    assert(request.message.to === this.id, 'a request reaches its receiver');
    this.inbox.add(request, this.#promisedTerm);
  }

  /** A message has arrived whose term a node must adopt, unlike that of a pre-vote. */
  hearTerm(message: SentMessage): void {
    if (this.#led === null) return;
    const { from, title, sent } = message;
    const term = getNumber(message, 'term');
    if (term > this.#led.term) this.#led.deposedBy ??= { from, title, term, sent };
  }

  /** A request of a leader has arrived, which may replace the entries after this index. */
  mayReplace(term: number, index: number): void {
    const { claim } = this;
    this.#receivedTerm = Math.max(this.#receivedTerm, term);
    if (claim !== null && term >= claim.term && index < claim.end.index) this.claim = null;
  }

  /**
   * A request for votes promises nothing, because it may be sent before the term is on disk.
   *
   * @returns false for a late message of a campaign that is over
   */
  stand(term: number, end: LogEnd | null): boolean {
    this.hasShownLog = true;
    this.campaigns.set(term, { incarnation: this.#incarnation, end });
    this.heard.term = term;
    if (term < this.#startTerm) this.#enter(term);
    if (term < Math.max(this.#promisedTerm, this.#activeTerm ?? NO_TERM)) return false;
    this.#activeTerm = term;
    this.claim = end && this.#receivedTerm < term ? { term, end } : null;
    return true;
  }

  /** @param emptyIndex its commit index so far */
  lead(term: number, emptyIndex: number): void {
    assert(!this.commits.has(term), 'a node begins to lead a term once');
    this.commits.set(term, emptyIndex);
    this.#led = { term };
    this.heard.term = term;
    this.#activeTerm = Math.max(term, this.#activeTerm ?? NO_TERM);
    this.possibleLog.allow(term);
    this.#promise(term, this.#startTerm);
  }

  /**
   * It said yes to a request of this term.
   *
   * @param floor its promised term when the request arrived
   */
  follow(term: number, floor: number, cause?: Cause): void {
    this.#promise(term, floor, cause);
    if (this.#activeTerm === null || term < this.#activeTerm) return;
    this.#activeTerm = null;
    this.report(term, { ev: 'role', role: 'follower' });
  }

  /** @param floor a term that the node had certainly reached before it made this promise */
  #promise(term: number, floor: number, cause?: Cause): void {
    this.hasShownLog = true;
    if (term > this.#promisedTerm) this.#enter(term);
    else if (term < Math.min(floor, this.#promisedTerm)) this.#enter(term, cause);
  }

  /** A lower term is a mistake of the node. It is reported once, and then counts as its term. */
  #enter(term: number, cause?: Cause): void {
    this.#promisedTerm = term;
    this.#startTerm = Math.min(term, this.#startTerm);
    this.report(term, { ev: 'term' }, cause);
  }
}
