import type { Json } from '../../../../checker/core/history/event.ts';
import { type JsonKey, jsonKey, sameJson } from '../../../../checker/core/history/json.ts';
import type { Random } from '../../../base/random.ts';
import { ERROR_CODES, type MessageBody, stringifyMarked } from '../../common/maelstrom-messages.ts';

export type ServiceName = 'lin-kv' | 'seq-kv' | 'lww-kv' | 'lin-tso';

/** A service that nodes call like another node. */
interface Service {
  /** @param src who asks. Some services remember what each node has seen */
  handle(src: string, body: MessageBody, random: Random): MessageBody;
}

export function isService(name: string): name is ServiceName {
  return Object.hasOwn(SERVICES, name);
}

/** The services of one cluster. Nodes send messages to them by name, as to other nodes. */
export class Services {
  readonly #random: Random;
  readonly #running = new Map<ServiceName, { service: Service; random: Random }>();

  /** @param random decides how outdated the answers of weak services are */
  constructor(random: Random) {
    this.#random = random;
  }

  /**
   * Handles a request at the moment at which it arrives.
   *
   * @param src the name of the node that sent it
   * @returns the body of the reply
   */
  reply(name: ServiceName, src: string, body: MessageBody): MessageBody {
    const running = this.#running.get(name) ?? {
      service: new SERVICES[name](),
      random: this.#random.fork(name),
    };
    this.#running.set(name, running);
    const reply = running.service.handle(src, body, running.random);
    return body.msg_id === undefined ? reply : { ...reply, in_reply_to: body.msg_id };
  }
}

/**
 * Maelstrom gives no answer to a request of an unknown type. An error is easier to understand than
 * a timeout.
 */
function unknownType({ type }: MessageBody, known: string): MessageBody {
  return { type: 'error', code: 10, text: `this service has no request '${type}', only ${known}` };
}

/** What a request does to one key. */
interface Effect {
  readonly reply: MessageBody;
  /** The new value of the key. Missing if the request writes nothing. */
  readonly written?: Json;
}

const MISSING: Effect = {
  reply: { type: 'error', code: ERROR_CODES.keyDoesNotExist, text: 'key does not exist' },
};

/**
 * Handles a request to a key-value store.
 *
 * @param current the value of the request's key; undefined if it has none
 */
function handleRequest(body: MessageBody, current: Json | undefined): Effect {
  const { type, value = null, from = null, to = null } = body;
  switch (type) {
    case 'read':
      return current === undefined ? MISSING : { reply: { type: 'read_ok', value: current } };
    case 'write':
      return { reply: { type: 'write_ok' }, written: value };
    case 'cas':
      if (current === undefined && body.create_if_not_exists !== true) return MISSING;
      if (current === undefined || sameJson(current, from)) {
        return { reply: { type: 'cas_ok' }, written: to };
      }
      return { reply: mismatch(current, from) };
    default:
      return { reply: unknownType(body, 'read, write and cas') };
  }
}

function mismatch(current: Json, from: Json): MessageBody {
  const text = `current value ${stringifyMarked(current)} is not ${stringifyMarked(from)}`;
  return { type: 'error', code: ERROR_CODES.preconditionFailed, text };
}

/** A linearizable key-value store. */
class LinKv implements Service {
  readonly #values = new Map<JsonKey, Json>();

  handle(_src: string, body: MessageBody): MessageBody {
    const key = jsonKey(body.key ?? null);
    const { reply, written } = handleRequest(body, this.#values.get(key));
    if (written !== undefined) this.#values.set(key, written);
    return reply;
  }
}

/** How many states of the store a request can see, the latest included. */
const STATES = 32;

/** One value that a key of a service has had. */
interface Version {
  /** The first state in which the key had this value. */
  readonly since: number;
  readonly value: Json;
}

/**
 * A sequentially consistent key-value store. A request that changes nothing may see an outdated
 * state, but never one older than the same node has already seen. A write of the value that the key
 * had in that state changes nothing either.
 *
 * Maelstrom also shows older states to a node again once it is more than 32 states behind. This
 * store never does, because that is not sequentially consistent.
 */
class SeqKv implements Service {
  /** The versions of each key, oldest first. */
  readonly #versions = new Map<JsonKey, Version[]>();
  /** The latest state that each node has seen. */
  readonly #seen = new Map<string, number>();
  #latest = 0;

  handle(src: string, body: MessageBody, random: Random): MessageBody {
    const key = jsonKey(body.key ?? null);
    const oldest = Math.max(this.#seen.get(src) ?? 0, this.#latest - STATES + 1);
    const state = random.between(oldest, this.#latest);
    const visible = this.#valueIn(state, key);
    const { reply, written } = handleRequest(body, visible);
    if (written === undefined || (visible !== undefined && sameJson(visible, written))) {
      this.#seen.set(src, state);
      return reply;
    }
    return this.#change(src, key, body);
  }

  /** Only the latest state can be followed by another one. */
  #change(src: string, key: JsonKey, body: MessageBody): MessageBody {
    const { reply, written } = handleRequest(body, this.#valueIn(this.#latest, key));
    this.#latest += 1;
    this.#seen.set(src, this.#latest);
    if (written !== undefined) {
      const versions = this.#versions.get(key) ?? [];
      this.#versions.set(key, versions);
      versions.push({ since: this.#latest, value: written });
      // Drop versions that were already overwritten in the oldest visible state.
      while ((versions[1]?.since ?? Infinity) <= this.#latest - STATES + 1) versions.shift();
    }
    return reply;
  }

  #valueIn(state: number, key: JsonKey): Json | undefined {
    return this.#versions.get(key)?.findLast(({ since }) => since <= state)?.value;
  }
}

/** The value of a key, and when it was written. */
interface Entry {
  readonly value: Json;
  readonly writtenAt: number;
}

/** One of the two copies of the data. */
class Replica {
  /** A Lamport clock: later than every write that this replica knows. */
  #clock = 0;
  readonly #entries = new Map<JsonKey, Entry>();
  /** The keys that changed since the last exchange. */
  readonly #unsent = new Set<JsonKey>();

  handle(body: MessageBody): MessageBody {
    const key = jsonKey(body.key ?? null);
    // Unlike the other stores, this one creates no keys by cas.
    const request = { ...body, create_if_not_exists: false };
    const { reply, written } = handleRequest(request, this.#entries.get(key)?.value);
    if (written !== undefined) {
      this.#entries.set(key, { value: written, writtenAt: this.#clock++ });
      this.#unsent.add(key);
    }
    return reply;
  }

  /** The later write to a key wins. In a tie, the sender wins. */
  sendTo(other: Replica): void {
    for (const key of this.#unsent) {
      const entry = this.#entries.get(key) as Entry;
      if ((other.#entries.get(key)?.writtenAt ?? -1) <= entry.writtenAt) {
        other.#entries.set(key, entry);
      }
    }
    this.#unsent.clear();
    other.#clock = Math.max(this.#clock, other.#clock);
  }
}

/**
 * An eventually consistent key-value store, in which the last write wins. Each request goes to a
 * random replica, and the replicas exchange their data at random. An acknowledged write can be
 * lost.
 */
class LwwKv implements Service {
  readonly #replicas: readonly Replica[] = [new Replica(), new Replica()];

  handle(_src: string, body: MessageBody, random: Random): MessageBody {
    const from = random.pick(this.#replicas);
    const to = random.pick(this.#replicas);
    if (from !== to) from.sendTo(to);
    return random.pick(this.#replicas).handle(body);
  }
}

/** A timestamp oracle: each request gets the next integer, from 0. */
class LinTso implements Service {
  #next = 0;

  handle(_src: string, body: MessageBody): MessageBody {
    return body.type === 'ts' ? { type: 'ts_ok', ts: this.#next++ } : unknownType(body, 'ts');
  }
}

const SERVICES: Readonly<Record<ServiceName, new () => Service>> = {
  'lin-kv': LinKv,
  'seq-kv': SeqKv,
  'lww-kv': LwwKv,
  'lin-tso': LinTso,
};
