import type { Latency, Toxic, Toxiproxy, Proxy as ToxiproxyProxy } from 'toxiproxy-node-client';
import { HarnessError } from '../../../base/errors.ts';
import type { Link } from '../../../base/network.ts';
import { proxyName } from '../engine/names.ts';
import type { CloggedPorts } from './sockets.ts';
import { connectToxiproxy, interruptDelay, listToxics, setDelay } from './toxiproxy-api.ts';

/** A proxy that listens on a port of Toxiproxy's container. */
export interface ProxyPlan {
  readonly name: string;
  readonly port: number;
  /** Where it forwards to, as `host:port`. */
  readonly upstream: string;
}

/** A proxy that exists, with its `latency` toxics by their names. */
interface OpenProxy {
  readonly plan: ProxyPlan;
  readonly proxy: ToxiproxyProxy;
  readonly toxics: ReadonlyMap<string, Toxic<Latency>>;
}

/** Drops everything on a stream, delays it, or holds it back until the fault is healed. */
export type LinkFault =
  | { readonly kind: 'block' }
  | { readonly kind: 'slow'; readonly latencyMs: number; readonly jitterMs: number }
  | { readonly kind: 'hold' };

const FAULT_KINDS = ['block', 'hold', 'slow'] as const;

const NO_DELAY: Latency = { latency: 0, jitter: 0 };
const ONE_YEAR: Latency = { latency: 365 * 86_400_000, jitter: 0 };

/**
 * The `latency` toxics that every stream has, in this order. `stop` keeps the data of a cut or a
 * hold. `buffer` never changes: it takes what an interrupted `stop` passes on, even if the receiver
 * has died.
 */
const STAGES = ['slow', 'stop', 'buffer'] as const;
type Stage = (typeof STAGES)[number];

/**
 * Injects link faults through the Toxiproxy of a run. Callers make one change at a time.
 *
 * Toxiproxy interrupts all connections of a stream to add, change or remove a toxic. That hangs if
 * the stream is *clogged*: if data waits for a receiver that does not read. So a fault begins
 * without any interruption, and its end interrupts only streams that are not clogged.
 *
 * Each method throws a HarnessError if Toxiproxy fails, or its list of toxics does not show the
 * change.
 */
export class Toxics {
  readonly #client: Toxiproxy;
  readonly #findCloggedPorts: (hasAnyBacklog: boolean) => Promise<CloggedPorts>;
  readonly #proxies = new Map<string, OpenProxy>();
  /** By stream and kind of fault. */
  readonly #inForce = new Map<string, LinkFault>();
  /** The streams whose `stop` keeps their data, by their keys. */
  readonly #stopped = new Map<string, ProxyStream>();
  /**
   * The streams whose `slow` has ended, but whose data may still wait for its delay. By their keys.
   */
  readonly #lagging = new Map<string, ProxyStream>();

  /** @param url the API's address, as seen from this machine */
  constructor(url: string, findCloggedPorts: (hasAnyBacklog: boolean) => Promise<CloggedPorts>) {
    this.#client = connectToxiproxy(url);
    this.#findCloggedPorts = findCloggedPorts;
  }

  /**
   * The streams whose hold has ended while they were clogged. They wait for `release` or `reset`.
   */
  get overdue(): readonly ProxyStream[] {
    return [...this.#stopped.values()].filter((stream) => !this.#mustStop(stream));
  }

  /**
   * Whether a stream could not be freed from an ended delay, because it was clogged. It waits for
   * `release`.
   */
  get isLagging(): boolean {
    return this.#listLagging().length > 0;
  }

  /** Also fails if one proxy is stuck, because the list needs the lock of each. */
  async version(): Promise<string> {
    if (this.#proxies.size > 0) await this.#client.getAll();
    return await this.#client.getVersion();
  }

  /** Adds proxies to those that exist. */
  async populate({ proxies }: { readonly proxies: readonly ProxyPlan[] }): Promise<void> {
    await Promise.all(proxies.map((plan) => this.#create(plan)));
  }

  /**
   * Injects a fault on all these streams, and resolves when it is in force. If a stream is already
   * slow, the new latency replaces the old one.
   */
  async inject(streams: readonly ProxyStream[], fault: LinkFault): Promise<void> {
    const stage = fault.kind === 'slow' ? 'slow' : 'stop';
    for (const stream of streams) {
      this.#inForce.set(faultKey(stream, fault.kind), fault);
      if (stage === 'stop') this.#stopped.set(streamKey(stream), stream);
      else this.#lagging.delete(streamKey(stream));
    }
    await Promise.all(streams.map((stream) => this.#setDelay(stream, stage)));
    await this.#verify(streams);
  }

  /** Removes one kind of fault from these streams. The end of a cut closes their connections. */
  async heal(streams: readonly ProxyStream[], kind: LinkFault['kind']): Promise<void> {
    const healed = streams.filter((stream) => this.#inForce.delete(faultKey(stream, kind)));
    if (healed.length === 0) return;
    if (kind === 'block') await this.close(healed);
    else if (kind === 'slow') await this.#endDelays(healed);
    else await this.release();
    await this.#verify(healed);
  }

  /** Removes all faults. */
  async healAll(): Promise<void> {
    const streams = [...this.#proxies.keys()].flatMap(listDirections);
    for (const kind of FAULT_KINDS) await this.heal(streams, kind);
  }

  /**
   * Delivers the data of each overdue or lagging stream, unless it is clogged: at once, and in
   * order.
   */
  async release(): Promise<void> {
    const isClogged = await this.#findClogged();
    const free = this.overdue.filter((stream) => !isClogged(stream));
    for (const stream of free) this.#stopped.delete(streamKey(stream));
    await Promise.all(
      free.map((stream) => interruptDelay(this.#getToxic(stream, 'stop'), NO_DELAY)),
    );
    await this.#wakeLagging();
  }

  /**
   * Replaces the proxies of these streams, clogged or not. Their connections close, and their
   * faults stay.
   */
  async reset(streams: readonly ProxyStream[]): Promise<void> {
    const resets = [...new Set(streams.map(({ proxy }) => proxy))].map(async (proxy) => {
      for (const stream of listDirections(proxy)) this.#forgetData(stream);
      const open = this.#getProxy(proxy);
      await deleteProxy(open);
      await this.#create(open.plan);
    });
    await Promise.all(resets);
  }

  /**
   * Closes the connections of these streams, also idle ones, which the toxic `reset_peer` would
   * spare. It resets only what is clogged: Toxiproxy never frees the data in a deleted proxy.
   */
  async close(streams: readonly ProxyStream[]): Promise<void> {
    const clogged = streams.filter(await this.#findClogged());
    const others = streams.filter(({ proxy }) => !clogged.some((stream) => stream.proxy === proxy));
    await Promise.all([this.reset(clogged), ...others.map((stream) => this.#discard(stream))]);
  }

  /** Deletes a proxy for good, with its faults. */
  async remove(proxy: string): Promise<void> {
    const open = this.#getProxy(proxy);
    this.#proxies.delete(proxy);
    for (const stream of listDirections(proxy)) {
      for (const kind of FAULT_KINDS) this.#inForce.delete(faultKey(stream, kind));
      this.#forgetData(stream);
    }
    await deleteProxy(open);
  }

  async #create(plan: ProxyPlan): Promise<void> {
    const { name, port, upstream } = plan;
    const route = { listen: `0.0.0.0:${port}`, upstream };
    const closed = await this.#client.createProxy({ name, ...route, enabled: false });
    const toxics = new Map<string, Toxic<Latency>>();
    for (const stream of listDirections(name)) {
      for (const stage of STAGES) {
        const toxic = await closed.addToxic({
          name: toxicName(stream, stage),
          type: 'latency',
          stream: stream.stream,
          toxicity: stage === 'buffer' ? 0 : 1,
          attributes: this.#getDelay(stream, stage),
        });
        toxics.set(toxic.name, toxic);
      }
    }
    const proxy = await closed.update({ ...route, enabled: true });
    this.#proxies.set(name, { plan, proxy, toxics });
  }

  /**
   * A `timeout` toxic drops what was kept. Its removal closes the connections, so none goes on with
   * a gap.
   */
  async #discard(stream: ProxyStream): Promise<void> {
    const drop = await this.#getProxy(stream.proxy).proxy.addToxic({
      name: toxicName(stream, 'drop'),
      type: 'timeout',
      stream: stream.stream,
      toxicity: 1,
      attributes: { timeout: 0 },
    });
    await interruptDelay(this.#getToxic(stream, 'stop'), NO_DELAY);
    this.#forgetData(stream);
    if (this.#mustStop(stream)) await this.#setDelay(stream, 'stop');
    await drop.remove();
  }

  async #endDelays(streams: readonly ProxyStream[]): Promise<void> {
    await Promise.all(streams.map((stream) => this.#setDelay(stream, 'slow')));
    for (const stream of streams) this.#lagging.set(streamKey(stream), stream);
    await this.#wakeLagging();
  }

  /**
   * Until it is interrupted, the oldest message keeps its delay, and all later ones wait behind it.
   */
  async #wakeLagging(): Promise<void> {
    if (!this.isLagging) return;
    const isClogged = await this.#findClogged();
    const free = this.#listLagging().filter((stream) => !isClogged(stream));
    for (const stream of free) this.#lagging.delete(streamKey(stream));
    await Promise.all(
      free.map((stream) => interruptDelay(this.#getToxic(stream, 'slow'), NO_DELAY)),
    );
  }

  /** An interruption could hang while `stop` keeps a stream's data. */
  #listLagging(): readonly ProxyStream[] {
    return [...this.#lagging.values()].filter((stream) => !this.#stopped.has(streamKey(stream)));
  }

  /**
   * Returns a test whether data of a stream has passed the toxics, and still waits for its
   * receiver.
   */
  findBacklogs(): Promise<(stream: ProxyStream) => boolean> {
    return this.#findClogged(true);
  }

  async #findClogged(hasAnyBacklog = false): Promise<(stream: ProxyStream) => boolean> {
    const { local, remote } = await this.#findCloggedPorts(hasAnyBacklog);
    return ({ proxy, stream }) => {
      const { port, upstream } = this.#getProxy(proxy).plan;
      return stream === 'upstream'
        ? remote.has(Number(upstream.split(':').at(-1)))
        : local.has(port);
    };
  }

  #mustStop(stream: ProxyStream): boolean {
    return (['block', 'hold'] as const).some((kind) => this.#inForce.has(faultKey(stream, kind)));
  }

  /** Call it when the connections of a stream close. */
  #forgetData(stream: ProxyStream): void {
    this.#lagging.delete(streamKey(stream));
    if (!this.#mustStop(stream)) this.#stopped.delete(streamKey(stream));
  }

  #getDelay(stream: ProxyStream, stage: Stage): Latency {
    if (stage === 'stop' && this.#stopped.has(streamKey(stream))) return ONE_YEAR;
    const fault = this.#inForce.get(faultKey(stream, 'slow'));
    if (stage !== 'slow' || fault?.kind !== 'slow') return NO_DELAY;
    // Toxiproxy varies the latency by up to ± jitter, but ours only adds to it.
    return {
      latency: Math.max(1, Math.round(fault.latencyMs + fault.jitterMs / 2)),
      jitter: Math.floor(fault.jitterMs / 2),
    };
  }

  #setDelay(stream: ProxyStream, stage: Stage): Promise<void> {
    return setDelay(this.#getToxic(stream, stage), this.#getDelay(stream, stage));
  }

  #getProxy(name: string): OpenProxy {
    const open = this.#proxies.get(name);
    if (open === undefined) throw new HarnessError(`there is no proxy '${name}'`);
    return open;
  }

  #getToxic(stream: ProxyStream, stage: Stage): Toxic<Latency> {
    const name = toxicName(stream, stage);
    const toxic = this.#getProxy(stream.proxy).toxics.get(name);
    if (toxic === undefined) throw new HarnessError(`${stream.proxy} has no toxic '${name}'`);
    return toxic;
  }

  async #verify(streams: readonly ProxyStream[]): Promise<void> {
    if (streams.length === 0) return;
    const listed = await listToxics(this.#client);
    for (const stream of streams) {
      for (const stage of STAGES) {
        const name = toxicName(stream, stage);
        const toxic = listed[stream.proxy]?.toxics.find((entry) => entry.name === name);
        if (toxic?.attributes.latency === this.#getDelay(stream, stage).latency) continue;
        throw new HarnessError(
          `Toxiproxy did not change the toxic '${name}' of ${stream.proxy}. Use an image of Toxiproxy 2.12.0.`,
        );
      }
    }
  }
}

async function deleteProxy({ proxy }: OpenProxy): Promise<void> {
  // A proxy may need seconds to stop. In a deletion, all other proxies would wait for that.
  await proxy.update({ listen: proxy.listen, upstream: proxy.upstream, enabled: false });
  await proxy.remove();
}

export function listDirections(proxy: string): readonly ProxyStream[] {
  return (['upstream', 'downstream'] as const).map((stream) => ({ proxy, stream }));
}

function toxicName({ stream }: ProxyStream, stage: Stage | 'drop'): string {
  return `${stage}_${stream}`;
}

export function faultKey(stream: ProxyStream, kind: LinkFault['kind']): string {
  return `${streamKey(stream)}/${kind}`;
}

/** One direction of one proxy. `upstream` is what the side that opened the connection sends. */
export interface ProxyStream {
  readonly proxy: string;
  readonly stream: 'upstream' | 'downstream';
}

/**
 * The streams that carry these links, without duplicates. Requests from a to b flow upstream on the
 * connections that a opens to b. Replies from a to b flow downstream on the connections that b
 * opens to a. Nodes never connect to clients, so a client sends only requests and receives only
 * replies.
 */
export function findStreams(links: readonly Link[]): readonly ProxyStream[] {
  const streams = new Map<string, ProxyStream>();
  const add = (stream: ProxyStream): void => {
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

export function streamKey({ proxy, stream }: ProxyStream): string {
  return `${proxy}/${stream}`;
}
