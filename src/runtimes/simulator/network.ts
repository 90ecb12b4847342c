import type { Scheduler, Timer } from '../../base/clock.ts';
import type { Endpoint, Link } from '../../base/network.ts';
import { hashOf, type Random } from '../../base/random.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Loss } from '../../contract/system.ts';

/** How long a message takes in one direction: most of them, and the few that are late. */
const DELAY_US = { from: 200, to: 1_500 };
const LATE_US = { from: 5_000, to: 40_000 };
/**
 * A packet that gets lost on a connection is sent again after such a time. Many clients have
 * repeated their request by then.
 */
const RESENT_US = { from: 200_000, to: 1_500_000 };
/** In ten thousand. */
const RESENT_PER_10K = 40;
const LATE_PER_10K = 100;
const LOST_PER_10K = 20;
const TWICE_PER_10K = 20;

type Carried = 'requests' | 'replies';

/** What happens to messages because of faults. */
interface Faults {
  isBlocked: boolean;
  latencyMs: number;
  jitterMs: number;
  loss: Loss | null;
  /** Messages to deliver when the hold ends; null if there is none. */
  held: (() => void)[] | null;
}

/** One connection, in one direction. */
interface Stream extends Faults {
  readonly seed: number;
  /** Number of messages so far. */
  sent: number;
  /** When the last message that must not be overtaken arrives. */
  lastNs: number;
  /** The end of the last block and of the last hold, if they end later. */
  readonly healing: Partial<Record<'block' | 'hold', Timer>>;
}

/** One direction of a link. */
interface LinkDirection {
  readonly name: string;
  /** The connection without a name, which most messages use. */
  readonly main: Stream;
  readonly others: Map<string, Stream>;
  /** Whether a new connection is blocked or held. Those that exist may heal later. */
  isBlocked: boolean;
  isHeld: boolean;
  /** How to send the messages that wait, by their type or by `RECONNECTING`. */
  readonly waiting: Map<string | symbol, (() => void)[]>;
  /** How many messages have had to wait since the start, with the same keys. */
  readonly waited: Map<string | symbol, number>;
}

/** Messages of all types wait, because their receiver has restarted. */
const RECONNECTING = Symbol('reconnecting');

/** Learns what happens to the copies of one message, and changes nothing. */
export interface CopyWatcher {
  /** There is one more copy. */
  duplicated(): void;
  /** A copy will never be delivered. */
  dropped(): void;
}

/** Returns the next random number below `limit`, for one message. */
type Draw = (limit: number) => number;

/**
 * The links between nodes and client hosts. Messages take a random time, so that a later one may
 * arrive first. A few are lost, and a few arrive twice. What happens to a message depends only on
 * the seed, its stream and its number on that stream. So a change of one link does not change the
 * randomness of others.
 */
export class SimNetwork {
  readonly #scheduler: Scheduler;
  readonly #random: Random;
  readonly #latencyMs: number;
  /** By sender, then by receiver. */
  readonly #directions = new Map<Endpoint, Map<Endpoint, Record<Carried, LinkDirection>>>();

  /** @param latencyMs how much longer each message takes than in a local network */
  constructor(scheduler: Scheduler, random: Random, latencyMs = 0) {
    this.#scheduler = scheduler;
    this.#random = random;
    this.#latencyMs = latencyMs;
  }

  /** Sends a message between nodes. It may be lost, duplicated or overtaken. */
  sendMessage(
    from: Endpoint,
    to: Endpoint,
    carries: Carried,
    deliver: () => void,
    type = '',
    watcher?: CopyWatcher,
  ): void {
    const direction = this.#getDirection(from, to, carries);
    const stream = direction.main;
    const draw = drawsOf(stream);
    const { dropPercent, duplicatePercent, reorderMs } = stream.loss ?? NO_LOSS;
    const fate = draw(10_000);
    if (fate < LOST_PER_10K + 100 * dropPercent) return watcher?.dropped();
    if (this.#keepWaiting(direction, stream, type, deliver, watcher)) return;
    const isTwice = fate >= 10_000 - TWICE_PER_10K - 100 * duplicatePercent;
    if (isTwice) watcher?.duplicated();
    this.#deliver(stream, draw, draw(1000 * reorderMs + 1), deliver, false, watcher);
    if (isTwice) this.#deliverAgain(stream, draw, deliver, watcher);
  }

  /** Sends data on a client's connection. It is lost only if the link is blocked. */
  send(from: Endpoint, to: Endpoint, carries: Carried, deliver: () => void): void {
    const stream = this.#getDirection(from, to, carries).main;
    const draw = drawsOf(stream);
    if (draw(10_000) >= RESENT_PER_10K) return this.#deliver(stream, draw, 0, deliver);
    const laterUs = RESENT_US.from + draw(RESENT_US.to - RESENT_US.from);
    // By then, the link may be blocked.
    this.#scheduler.after(1000 * laterUs, () => this.#deliver(stream, draw, 0, deliver));
  }

  /**
   * Sends a message between nodes that rely on connections: only faults lose it or let it be
   * overtaken.
   *
   * @param connection its name, if the nodes have several. After a fault, each comes back at a time
   * of its own
   */
  sendInOrder(
    from: Endpoint,
    to: Endpoint,
    carries: Carried,
    connection: string,
    deliver: () => void,
    type = '',
    watcher?: CopyWatcher,
  ): void {
    const direction = this.#getDirection(from, to, carries);
    const stream = connection === '' ? direction.main : this.#connection(direction, connection);
    const draw = drawsOf(stream);
    const { dropPercent, duplicatePercent, reorderMs } = stream.loss ?? NO_LOSS;
    const fate = draw(10_000);
    if (fate < 100 * dropPercent) return watcher?.dropped();
    if (this.#keepWaiting(direction, stream, type, deliver, watcher)) return;
    const isTwice = fate >= 10_000 - 100 * duplicatePercent;
    if (isTwice) watcher?.duplicated();
    this.#deliver(stream, draw, draw(1000 * reorderMs + 1), deliver, reorderMs === 0, watcher);
    if (isTwice) this.#deliverAgain(stream, draw, deliver, watcher);
  }

  block(links: readonly Link[]): void {
    for (const direction of this.#findDirections(links)) direction.isBlocked = true;
    for (const stream of this.#of(links)) {
      stream.healing.block?.cancel();
      stream.isBlocked = true;
    }
  }

  /** @param jitterMs each stream heals after a random part of this time */
  unblock(links: readonly Link[], jitterMs = 0): void {
    for (const direction of this.#findDirections(links)) direction.isBlocked = false;
    for (const stream of this.#of(links)) {
      this.#end(stream, 'block', jitterMs, () => {
        stream.isBlocked = false;
      });
    }
  }

  slow(links: readonly Link[], latencyMs: number, jitterMs: number): void {
    for (const stream of this.#of(links)) Object.assign(stream, { latencyMs, jitterMs });
  }

  hold(links: readonly Link[]): void {
    for (const direction of this.#findDirections(links)) direction.isHeld = true;
    for (const stream of this.#of(links)) {
      stream.healing.hold?.cancel();
      stream.held ??= [];
    }
  }

  /**
   * Delivers everything that was held, in the order in which it was sent.
   *
   * @param jitterMs as for `unblock`
   */
  release(links: readonly Link[], jitterMs = 0): void {
    for (const direction of this.#findDirections(links)) direction.isHeld = false;
    for (const stream of this.#of(links)) {
      this.#end(stream, 'hold', jitterMs, () => this.#release(stream));
    }
  }

  /** Holds back the messages of one type, and lets all others pass. */
  holdType(links: readonly Link[], type: string): void {
    for (const { waiting } of this.#findDirections(links))
      waiting.set(type, waiting.get(type) ?? []);
  }

  /** @param jitterMs the held messages of each link go on after a random part of this time */
  releaseType(links: readonly Link[], type: string, jitterMs = 0): void {
    for (const direction of this.#findDirections(links))
      this.#sendWaiting(direction, type, jitterMs);
  }

  /** How many messages of this type were held on these links since the start. */
  countHeld(links: readonly Link[], type: string): number {
    return this.#findDirections(links).reduce(
      (sum, { waited }) => sum + (waited.get(type) ?? 0),
      0,
    );
  }

  /**
   * A node has lost its connection to one that died. It keeps its messages until it has a new one.
   */
  reconnect(from: Endpoint, to: Endpoint, afterMs: number): void {
    for (const direction of this.#findDirections([{ from, to, carries: 'both' }])) {
      if (direction.waiting.has(RECONNECTING)) continue;
      direction.waiting.set(RECONNECTING, []);
      this.#scheduler.after(NS_PER_MS * afterMs, () => this.#sendWaiting(direction, RECONNECTING));
    }
  }

  disturb(links: readonly Link[], loss: Loss | null): void {
    for (const stream of this.#of(links)) stream.loss = loss;
  }

  heal(): void {
    for (const direction of [...this.#directions.values()].flatMap((byReceiver) => [
      ...byReceiver.values(),
    ])) {
      for (const each of [direction.requests, direction.replies]) {
        Object.assign(each, { isBlocked: false, isHeld: false });
        for (const stream of streamsIn(each)) {
          Object.assign(stream, { isBlocked: false, latencyMs: 0, jitterMs: 0, loss: null });
          this.#release(stream);
        }
        for (const key of [...each.waiting.keys()]) this.#sendWaiting(each, key);
      }
    }
  }

  /**
   * @returns whether the message has to wait. It then meets the faults of the time when it goes on
   */
  #keepWaiting(
    direction: LinkDirection,
    stream: Stream,
    type: string,
    deliver: () => void,
    watcher: CopyWatcher | undefined,
  ): boolean {
    if (direction.waiting.size === 0 || stream.isBlocked) return false;
    const key = direction.waiting.has(type) ? type : RECONNECTING;
    const waiting = direction.waiting.get(key);
    if (waiting === undefined) return false;
    direction.waited.set(key, (direction.waited.get(key) ?? 0) + 1);
    waiting.push(() => {
      if (this.#keepWaiting(direction, stream, type, deliver, watcher)) return;
      this.#deliver(stream, drawsOf(stream), 0, deliver, true, watcher);
    });
    return true;
  }

  #sendWaiting(direction: LinkDirection, key: string | symbol, jitterMs = 0): void {
    const waiting = direction.waiting.get(key) ?? [];
    direction.waiting.delete(key);
    const sendAll = () => {
      for (const send of waiting) send();
    };
    if (jitterMs === 0) sendAll();
    else this.#scheduler.after(1000 * drawsOf(direction.main)(1000 * jitterMs + 1), sendAll);
  }

  /** @param isOrdered whether no later message may arrive first */
  #deliver(
    stream: Stream,
    draw: Draw,
    laterUs: number,
    deliver: () => void,
    isOrdered = false,
    watcher?: CopyWatcher,
  ): void {
    const range = draw(10_000) < LATE_PER_10K ? LATE_US : DELAY_US;
    const usualUs = range.from + draw(range.to - range.from + 1);
    const slowUs = 1000 * (this.#latencyMs + stream.latencyMs) + draw(1000 * stream.jitterMs + 1);
    if (stream.isBlocked) return watcher?.dropped();
    if (stream.held !== null) {
      stream.held.push(deliver);
      return;
    }
    let delayNs = 1000 * (usualUs + slowUs + laterUs);
    if (isOrdered) {
      const nowNs = this.#scheduler.nowNs();
      stream.lastNs = Math.max(nowNs + delayNs, stream.lastNs);
      delayNs = stream.lastNs - nowNs;
    }
    this.#scheduler.after(delayNs, deliver);
  }

  /**
   * Delivers a second copy, at once or after several elections. It passes only if the link is open
   * then.
   */
  #deliverAgain(stream: Stream, draw: Draw, deliver: () => void, watcher?: CopyWatcher): void {
    const slowUs = 1000 * (this.#latencyMs + stream.latencyMs);
    const laterUs = Math.max(slowUs, draw(draw(3) === 0 ? LATE_US.from : RESENT_US.to));
    this.#scheduler.after(1000 * laterUs, () => {
      if (!stream.isBlocked && stream.held === null) deliver();
      else watcher?.dropped();
    });
  }

  #end(stream: Stream, kind: 'block' | 'hold', jitterMs: number, end: () => void): void {
    stream.healing[kind]?.cancel();
    if (jitterMs === 0) return end();
    const laterUs = drawsOf(stream)(1000 * jitterMs + 1);
    stream.healing[kind] = this.#scheduler.after(1000 * laterUs, end);
  }

  #release(stream: Stream): void {
    const held = stream.held ?? [];
    stream.held = null;
    const laterNs = Math.max(0, stream.lastNs - this.#scheduler.nowNs());
    for (const deliver of held) this.#scheduler.after(laterNs, deliver);
  }

  #of(links: readonly Link[]): Stream[] {
    return this.#findDirections(links).flatMap(streamsIn);
  }

  #findDirections(links: readonly Link[]): LinkDirection[] {
    return links.flatMap(({ from, to, carries }) => {
      const parts = carries === 'both' ? (['requests', 'replies'] as const) : [carries];
      return parts.map((part) => this.#getDirection(from, to, part));
    });
  }

  #getDirection(from: Endpoint, to: Endpoint, carries: Carried): LinkDirection {
    const known = this.#directions.get(from)?.get(to);
    if (known !== undefined) return known[carries];
    const link = {
      requests: this.#makeDirection(`${from}>${to} requests`),
      replies: this.#makeDirection(`${from}>${to} replies`),
    };
    const byReceiver = this.#directions.get(from) ?? new Map();
    this.#directions.set(from, byReceiver.set(to, link));
    return link[carries];
  }

  #makeDirection(name: string): LinkDirection {
    const main = this.#makeStream(name);
    const lists = { others: new Map(), waiting: new Map(), waited: new Map() };
    return { name, main, ...lists, isBlocked: false, isHeld: false };
  }

  /** A new connection meets the faults that are in force. */
  #connection(direction: LinkDirection, name: string): Stream {
    const known = direction.others.get(name);
    if (known !== undefined) return known;
    const { latencyMs, jitterMs, loss } = direction.main;
    const stream = this.#makeStream(`${direction.name} ${name}`);
    const held = direction.isHeld ? [] : null;
    Object.assign(stream, { latencyMs, jitterMs, loss, held, isBlocked: direction.isBlocked });
    direction.others.set(name, stream);
    return stream;
  }

  #makeStream(name: string): Stream {
    const { seed } = this.#random.fork(name);
    const none = { isBlocked: false, latencyMs: 0, jitterMs: 0, loss: null, held: null };
    return { seed, sent: 0, lastNs: 0, ...none, healing: {} };
  }
}

function streamsIn({ main, others }: LinkDirection): Stream[] {
  return others.size === 0 ? [main] : [main, ...others.values()];
}

const NO_LOSS: Loss = { dropPercent: 0, duplicatePercent: 0, reorderMs: 0 };

/** The random numbers for the next message on a stream. */
function drawsOf(stream: Stream): Draw {
  const seed = hashOf(stream.seed, stream.sent++);
  let drawn = 0;
  return (limit) => hashOf(seed, drawn++) % limit;
}
