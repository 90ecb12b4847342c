import { HarnessError } from '../../../base/errors.ts';
import type { Link } from '../../../base/network.ts';
import { proxyName } from '../engine/names.ts';
import type { CloggedPorts } from './send-queues.ts';
import { type Delay, ToxiproxyApi } from './toxiproxy-api.ts';

/** A proxy that listens on a port of Toxiproxy's container. */
export interface ProxyPlan {
  readonly name: string;
  readonly port: number;
  /** Where it forwards to, as `host:port`. */
  readonly upstream: string;
}

/** Drops everything on a stream, delays it, or holds it back until the fault is healed. */
export type LinkFault =
  | { readonly kind: 'block' }
  | { readonly kind: 'slow'; readonly latencyMs: number; readonly jitterMs: number }
  | { readonly kind: 'hold' };

const FAULT_KINDS = ['block', 'hold', 'slow'] as const;

const NO_DELAY: Delay = { latency: 0, jitter: 0 };
const ONE_YEAR: Delay = { latency: 365 * 86_400_000, jitter: 0 };

/**
 * The `latency` toxics that every stream has, in this order. `stop` keeps the data of a cut or a hold.
 * `buffer` never changes: it takes what an interrupted `stop` passes on, even if the receiver has died.
 */
const STAGES = ['slow', 'stop', 'buffer'] as const;
type Stage = (typeof STAGES)[number];

/**
 * Injects link faults through the Toxiproxy of a run. Callers make one change at a time.
 *
 * Toxiproxy interrupts all connections of a stream to add, change or remove a toxic. That hangs if
 * the stream is *clogged*: if data waits for a receiver that does not read. So a fault begins without
 * any interruption, and its end interrupts only streams that are not clogged.
 *
 * Each method throws a HarnessError if Toxiproxy fails, or its list of toxics does not show the change.
 */
export class Toxics {
  readonly #api: ToxiproxyApi;
  readonly #findCloggedPorts: () => Promise<CloggedPorts>;
  readonly #plans = new Map<string, ProxyPlan>();
  /** By stream and kind of fault. */
  readonly #inForce = new Map<string, LinkFault>();
  /** The streams whose `stop` keeps their data, by their keys. */
  readonly #stopped = new Map<string, Stream>();

  /** @param url the API's address, as seen from this machine */
  constructor(url: string, findCloggedPorts: () => Promise<CloggedPorts>) {
    this.#api = new ToxiproxyApi(url);
    this.#findCloggedPorts = findCloggedPorts;
  }

  /** The streams whose hold has ended while they were clogged. They wait for `release` or `reset`. */
  get overdue(): readonly Stream[] {
    return [...this.#stopped.values()].filter((stream) => !this.#mustStop(stream));
  }

  /** Also fails if one proxy is stuck, because the list needs the lock of each. */
  async version(): Promise<string> {
    if (this.#plans.size > 0) await this.#api.list();
    return await this.#api.version();
  }

  /** Adds proxies to those that exist. */
  async populate({ proxies }: { readonly proxies: readonly ProxyPlan[] }): Promise<void> {
    await Promise.all(proxies.map((plan) => this.#create(plan)));
  }

  /**
   * Injects a fault on all these streams, and resolves when it is in force. If a stream is already
   * slow, the new latency replaces the old one.
   */
  async inject(streams: readonly Stream[], fault: LinkFault): Promise<void> {
    const stage = fault.kind === 'slow' ? 'slow' : 'stop';
    for (const stream of streams) {
      this.#inForce.set(faultKey(stream, fault.kind), fault);
      if (stage === 'stop') this.#stopped.set(streamKey(stream), stream);
    }
    await Promise.all(streams.map((stream) => this.#setDelay(stream, stage)));
    await this.#verify(streams);
  }

  /** Removes one kind of fault from these streams. The end of a cut closes their connections. */
  async heal(streams: readonly Stream[], kind: LinkFault['kind']): Promise<void> {
    const healed = streams.filter((stream) => this.#inForce.delete(faultKey(stream, kind)));
    if (healed.length === 0) return;
    if (kind === 'block') await this.#endCuts(healed);
    else if (kind === 'slow') await this.#endDelays(healed);
    else await this.release();
    await this.#verify(healed);
  }

  /** Removes all faults. */
  async healAll(): Promise<void> {
    const streams = [...this.#plans.keys()].flatMap(listDirections);
    for (const kind of FAULT_KINDS) await this.heal(streams, kind);
  }

  /** Delivers the data of the overdue streams that are no longer clogged: at once, and in order. */
  async release(): Promise<void> {
    const isClogged = await this.#findClogged();
    const free = this.overdue.filter((stream) => !isClogged(stream));
    for (const stream of free) this.#stopped.delete(streamKey(stream));
    await Promise.all(free.map((one) => this.#api.interruptDelay(locate(one, 'stop'), NO_DELAY)));
  }

  /** Replaces the proxies of these streams, clogged or not. Their connections close, and their faults stay. */
  async reset(streams: readonly Stream[]): Promise<void> {
    const resets = [...new Set(streams.map(({ proxy }) => proxy))].map(async (proxy) => {
      for (const stream of listDirections(proxy)) this.#updateStopped(stream);
      await this.#delete(proxy);
      await this.#create(this.#getPlan(proxy));
    });
    await Promise.all(resets);
  }

  /** Deletes a proxy for good, with its faults. */
  async remove(proxy: string): Promise<void> {
    this.#plans.delete(proxy);
    for (const stream of listDirections(proxy)) {
      for (const kind of FAULT_KINDS) this.#inForce.delete(faultKey(stream, kind));
      this.#updateStopped(stream);
    }
    await this.#delete(proxy);
  }

  async #delete(proxy: string): Promise<void> {
    // A proxy may need seconds to stop. In a deletion, all other proxies would wait for that.
    await this.#api.post(`/${proxy}`, { enabled: false });
    await this.#api.delete(`/${proxy}`);
  }

  async #create(plan: ProxyPlan): Promise<void> {
    const { name, port, upstream } = plan;
    await this.#api.post('', { name, listen: `0.0.0.0:${port}`, upstream, enabled: false });
    for (const one of listDirections(name)) {
      for (const stage of STAGES) {
        await this.#api.post(`/${name}/toxics`, {
          name: toxicName(one, stage),
          type: 'latency',
          stream: one.stream,
          toxicity: stage === 'buffer' ? 0 : 1,
          attributes: this.#getDelay(one, stage),
        });
      }
    }
    await this.#api.post(`/${name}`, { enabled: true });
    this.#plans.set(name, plan);
  }

  /** Resets only what is clogged: Toxiproxy never frees the data that waits in a deleted proxy. */
  async #endCuts(streams: readonly Stream[]): Promise<void> {
    const clogged = streams.filter(await this.#findClogged());
    const others = streams.filter(({ proxy }) => !clogged.some((one) => one.proxy === proxy));
    await Promise.all([this.reset(clogged), ...others.map((stream) => this.#discard(stream))]);
  }

  /** A `timeout` toxic drops what was kept. Its removal closes the connections, so none goes on with a gap. */
  async #discard(one: Stream): Promise<void> {
    const toxic = { name: toxicName(one, 'drop'), type: 'timeout', stream: one.stream };
    await this.#api.post(`/${one.proxy}/toxics`, toxic);
    await this.#api.interruptDelay(locate(one, 'stop'), NO_DELAY);
    this.#updateStopped(one);
    if (this.#mustStop(one)) await this.#setDelay(one, 'stop');
    await this.#api.delete(locate(one, 'drop'));
  }

  /** Where data cannot go on anyway, the oldest message keeps the delay that it has. */
  async #endDelays(streams: readonly Stream[]): Promise<void> {
    const isClogged = await this.#findClogged();
    const changes = streams.map((stream) =>
      isClogged(stream) || this.#stopped.has(streamKey(stream))
        ? this.#setDelay(stream, 'slow')
        : this.#api.interruptDelay(locate(stream, 'slow'), NO_DELAY),
    );
    await Promise.all(changes);
  }

  async #findClogged(): Promise<(stream: Stream) => boolean> {
    const { local, remote } = await this.#findCloggedPorts();
    return ({ proxy, stream }) => {
      const { port, upstream } = this.#getPlan(proxy);
      return stream === 'upstream'
        ? remote.has(Number(upstream.split(':').at(-1)))
        : local.has(port);
    };
  }

  #mustStop(stream: Stream): boolean {
    return (['block', 'hold'] as const).some((kind) => this.#inForce.has(faultKey(stream, kind)));
  }

  #updateStopped(stream: Stream): void {
    if (!this.#mustStop(stream)) this.#stopped.delete(streamKey(stream));
  }

  #getDelay(stream: Stream, stage: Stage): Delay {
    if (stage === 'stop' && this.#stopped.has(streamKey(stream))) return ONE_YEAR;
    const fault = this.#inForce.get(faultKey(stream, 'slow'));
    if (stage !== 'slow' || fault?.kind !== 'slow') return NO_DELAY;
    // Toxiproxy varies the latency by up to ± jitter, but ours only adds to it.
    return {
      latency: Math.max(1, Math.round(fault.latencyMs + fault.jitterMs / 2)),
      jitter: Math.floor(fault.jitterMs / 2),
    };
  }

  #setDelay(stream: Stream, stage: Stage): Promise<void> {
    return this.#api.setDelay(locate(stream, stage), this.#getDelay(stream, stage));
  }

  #getPlan(proxy: string): ProxyPlan {
    const plan = this.#plans.get(proxy);
    if (plan === undefined) throw new HarnessError(`there is no proxy '${proxy}'`);
    return plan;
  }

  async #verify(streams: readonly Stream[]): Promise<void> {
    if (streams.length === 0) return;
    const listed = await this.#api.list();
    for (const stream of streams) {
      for (const stage of STAGES) {
        const name = toxicName(stream, stage);
        const toxic = listed[stream.proxy]?.toxics.find((one) => one.name === name);
        if (toxic?.attributes.latency === this.#getDelay(stream, stage).latency) continue;
        throw new HarnessError(
          `Toxiproxy did not change the toxic '${name}' of ${stream.proxy}. Use an image of Toxiproxy 2.12.0.`,
        );
      }
    }
  }
}

function listDirections(proxy: string): readonly Stream[] {
  return (['upstream', 'downstream'] as const).map((stream) => ({ proxy, stream }));
}

function toxicName({ stream }: Stream, stage: Stage | 'drop'): string {
  return `${stage}_${stream}`;
}

function locate(stream: Stream, stage: Stage | 'drop'): string {
  return `/${stream.proxy}/toxics/${toxicName(stream, stage)}`;
}

export function faultKey(stream: Stream, kind: LinkFault['kind']): string {
  return `${streamKey(stream)}/${kind}`;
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
