import { setTimeout as sleep } from 'node:timers/promises';
import { type Proxy as ProxyHandle, type Toxic, Toxiproxy } from 'toxiproxy-node-client';
import { bypassProxy } from '../../../base/bypass-proxy.ts';
import { HarnessError, messageOf } from '../../../base/errors.ts';
import type { Link } from '../../../base/network.ts';
import { within } from '../../../base/within.ts';
import { proxyName } from '../engine/names.ts';

/** A call to Toxiproxy's API that takes longer counts as failed. */
const CALL_TIMEOUT_MS = 5_000;

/** A proxy that listens on a port of Toxiproxy's container. */
export interface ProxyPlan {
  readonly name: string;
  readonly port: number;
  /** Where it forwards to, as `host:port`. */
  readonly upstream: string;
}

type ToxicBody = Parameters<ProxyHandle['addToxic']>[0];

/** Drops everything on a stream, delays it, or holds it back until the fault is healed. */
export type LinkFault =
  | { readonly kind: 'block' }
  | { readonly kind: 'slow'; readonly latencyMs: number; readonly jitterMs: number }
  | { readonly kind: 'hold' };

/**
 * A stream is held by a delay of one hour. When the delay is taken back, Toxiproxy delivers everything
 * at once, in order. Paused nodes must resume before that: Toxiproxy hangs when it releases a lot
 * of data to a node that does not read.
 */
const HOLD_MS = 3_600_000;

const NO_DELAY = { latency: 0, jitter: 0 };
/**
 * How long Toxiproxy gets to deliver what it has held back. If a receiver has died, it notices that
 * now. If a toxic were changed at the same moment, it would hang for ever.
 */
const DELIVERY_MS = 200;

/** Toxiproxy's list of its proxies. */
interface ListedProxies {
  readonly [name: string]: { readonly toxics: readonly ListedToxic[] };
}

interface ListedToxic {
  readonly name: string;
  readonly attributes?: { readonly latency?: number };
}

/**
 * Injects link faults through the Toxiproxy of a run. Each fault affects all connections of a
 * stream (toxicity 1). Changes are made in parallel, and then verified with Toxiproxy's list of
 * toxics.
 */
export class Toxics {
  readonly #api: Toxiproxy;
  #proxies: Readonly<Record<string, ProxyHandle>> = {};
  /** By stream and kind of fault. */
  readonly #inForce = new Map<string, Toxic<unknown>>();
  /**
   * The delays that have ended. They stay, with a length of 0: deleting one takes 5 s for each message
   * whose receiver has died meanwhile, and may hang for ever.
   */
  readonly #idle = new Map<string, Toxic<unknown>>();

  /** @param url the API's address, as seen from this machine */
  constructor(url: string) {
    bypassProxy();
    this.#api = new Toxiproxy(url);
  }

  /** @throws HarnessError if Toxiproxy does not answer */
  version(): Promise<string> {
    return inTime(this.#api.getVersion());
  }

  /**
   * Adds proxies to those that exist.
   *
   * @throws HarnessError if Toxiproxy refuses
   */
  async populate({ proxies }: { readonly proxies: readonly ProxyPlan[] }): Promise<void> {
    const body = proxies.map(({ name, port, upstream }) => ({
      name,
      listen: `0.0.0.0:${port}`,
      upstream,
      enabled: true,
    }));
    this.#proxies = { ...this.#proxies, ...(await inTime(this.#api.populate(body))) };
  }

  /**
   * Injects a fault on all these streams, and resolves when it is in force. If a stream is already
   * slow, the new latency replaces the old one.
   *
   * @throws HarnessError if Toxiproxy fails, or its list of toxics does not show the change
   */
  async inject(streams: readonly Stream[], fault: LinkFault): Promise<void> {
    const fresh = streams.filter((stream) => !this.#inForce.has(faultKey(stream, fault.kind)));
    const slowed = fault.kind === 'slow' ? streams.filter((s) => !fresh.includes(s)) : [];
    await inTime(
      Promise.all([
        ...fresh.map((stream) => this.#addToxic(stream, fault)),
        ...slowed.map((stream) =>
          this.#inForce.get(faultKey(stream, 'slow'))?.update(body(stream, fault)),
        ),
      ]),
    );
    await this.#verify(streams, fault.kind, true);
  }

  /**
   * Removes one kind of fault from these streams. Deletes the toxic of a cut instead of setting its toxicity
   * to 0: then connections would continue with a gap where bytes were dropped. Deleting a `timeout`
   * toxic closes them.
   *
   * @throws HarnessError if Toxiproxy fails, or its list of toxics does not show the change
   */
  async heal(streams: readonly Stream[], kind: LinkFault['kind']): Promise<void> {
    const held = streams.filter((stream) => this.#inForce.has(faultKey(stream, kind)));
    await inTime(Promise.all(held.map((stream) => this.#removeToxic(faultKey(stream, kind)))));
    await this.#verify(held, kind, false);
  }

  /** Removes all faults. */
  async healAll(): Promise<void> {
    await inTime(Promise.all([...this.#inForce.keys()].map((name) => this.#removeToxic(name))));
    const listed = await this.#list();
    const left = Object.entries(listed).filter(([, { toxics }]) => toxics.some(isActive));
    if (left.length > 0) {
      throw new HarnessError(
        `Toxiproxy still has toxics on ${left.map(([name]) => name).join(', ')}`,
      );
    }
  }

  async #addToxic(stream: Stream, fault: LinkFault): Promise<void> {
    const proxy = this.#proxies[stream.proxy];
    if (proxy === undefined) throw new HarnessError(`there is no proxy '${stream.proxy}'`);
    const key = faultKey(stream, fault.kind);
    const idle = this.#idle.get(key);
    await idle?.update(body(stream, fault));
    this.#inForce.set(key, idle ?? (await proxy.addToxic(body(stream, fault))));
    this.#idle.delete(key);
  }

  async #removeToxic(name: string): Promise<void> {
    const toxic = this.#inForce.get(name);
    this.#inForce.delete(name);
    if (toxic?.type !== 'latency') return await toxic?.remove();
    this.#idle.set(name, toxic);
    await toxic.update({ ...toxic.toJson(), attributes: NO_DELAY });
    await sleep(DELIVERY_MS);
  }

  async #verify(
    streams: readonly Stream[],
    kind: LinkFault['kind'],
    expected: boolean,
  ): Promise<void> {
    if (streams.length === 0) return;
    const listed = await this.#list();
    for (const { proxy, stream } of streams) {
      const names = listed[proxy]?.toxics.filter(isActive).map(({ name }) => name) ?? [];
      if (names.includes(toxicName(kind, stream)) !== expected) {
        const problem = expected ? 'does not have' : 'still has';
        const toxic = toxicName(kind, stream);
        throw new HarnessError(`Toxiproxy: proxy ${proxy} ${problem} the toxic '${toxic}'`);
      }
    }
  }

  async #list(): Promise<ListedProxies> {
    // The client library's own list does not contain the toxics.
    const url = `${this.#api.host}/proxies`;
    return (await inTime(this.#api.getApi().get<ListedProxies>(url))).data;
  }
}

function body({ stream }: Stream, fault: LinkFault): ToxicBody {
  const common = { name: toxicName(fault.kind, stream), stream, toxicity: 1 };
  if (fault.kind === 'block') {
    return { ...common, type: 'timeout', attributes: { timeout: 0 } };
  }
  const { latencyMs, jitterMs } =
    fault.kind === 'hold' ? { latencyMs: HOLD_MS, jitterMs: 0 } : fault;
  // Toxiproxy varies the latency by up to ± jitter, but ours only adds to it.
  const attributes = {
    latency: Math.max(1, Math.round(latencyMs + jitterMs / 2)),
    jitter: Math.floor(jitterMs / 2),
  };
  return { ...common, type: 'latency', attributes };
}

function isActive({ attributes }: ListedToxic): boolean {
  return attributes?.latency !== 0;
}

function toxicName(kind: LinkFault['kind'], stream: Stream['stream']): string {
  return `${kind}_${stream}`;
}

export function faultKey(stream: Stream, kind: LinkFault['kind']): string {
  return `${streamKey(stream)}/${kind}`;
}

/** Limits the time of a call, and turns every failure into a HarnessError. */
async function inTime<T>(call: Promise<T>): Promise<T> {
  try {
    return await within(call, CALL_TIMEOUT_MS);
  } catch (error) {
    if (error instanceof HarnessError) throw error;
    throw new HarnessError(`Toxiproxy failed: ${messageOf(error)}`, { cause: error });
  }
}

/** One direction of one proxy. `upstream` is what the side that opened the connection sends. */
export interface Stream {
  readonly proxy: string;
  readonly stream: 'upstream' | 'downstream';
}

/**
 * The streams that carry these links, without duplicates. Requests from a to b flow upstream on the
 * connections that a opens to b. Replies from a to b flow downstream on the connections that b
 * opens to a. Nodes never connect to clients, so a client sends only requests and receives only
 * replies.
 */
export function findStreams(links: readonly Link[]): readonly Stream[] {
  const streams = new Map<string, Stream>();
  const add = (stream: Stream): void => {
    streams.set(streamKey(stream), stream);
  };
  for (const { from, to, carries } of links) {
    if (carries !== 'replies' && typeof to === 'number') {
      add({ proxy: proxyName(from, to), stream: 'upstream' });
    }
    if (carries !== 'requests' && typeof from === 'number') {
      add({ proxy: proxyName(to, from), stream: 'downstream' });
    }
  }
  return [...streams.values()];
}

export function streamKey({ proxy, stream }: Stream): string {
  return `${proxy}/${stream}`;
}
