import { NS_PER_MS } from '../../base/time.ts';
import type {
  CanCutLinks,
  CanHoldLinks,
  CanHoldMessageTypes,
  CanLoseMessages,
  CanResetConnections,
  CanSlowLinks,
} from '../../contract/cluster/links.ts';
import type { Cluster, Link, Loss } from '../../contract/system.ts';
import { type LinkStream, listStreams, streamName } from '../targets/links.ts';
import { Overlaps } from './overlaps.ts';

/** The part of a cluster that link faults use. */
interface LinkControls
  extends Pick<Cluster, 'clock'>,
    CanCutLinks,
    CanSlowLinks,
    CanHoldLinks,
    CanHoldMessageTypes,
    CanLoseMessages,
    CanResetConnections {}

/** How links heal after a fault that stopped their traffic. */
interface Stop {
  /** When a link heals, each of its connections resumes after a random delay of up to this time. */
  readonly returnJitterMs?: number | undefined;
}

/** What a fault does to links. */
export type LinkEffect =
  | ({ readonly kind: 'block' } & Stop)
  | ({ readonly kind: 'hold'; readonly type?: string | undefined } & Stop)
  | { readonly kind: 'slow'; readonly latencyMs: number; readonly jitterMs: number }
  | ({ readonly kind: 'lossy' } & Loss);

/** With these effects, messages arrive later. */
const LATE: readonly LinkEffect['kind'][] = ['slow', 'lossy'];

/**
 * How long a message may take in the simulator without any fault. The delays of faults add to this.
 */
const USUAL_FLIGHT_MS = 40;

/** A stream can be affected in several ways at once, such as slow and lossy. */
interface StreamEffect {
  readonly stream: LinkStream;
  readonly kind: LinkEffect['kind'];
  /** The type of message that is affected. Default: all. */
  readonly type?: string | undefined;
}

/**
 * What faults do to the links of a cluster. Several faults can affect the same link: it stays cut,
 * for example, until the last partition that cuts it is over. Changes happen in the order of the
 * calls.
 */
export class LinkChanges {
  readonly #cluster: LinkControls;
  readonly #overlaps = new Overlaps<StreamEffect, LinkEffect>(
    ({ stream, kind, type = '' }) => `${kind} ${streamName(stream)} ${type}`,
  );
  /** For each stream that was slow or lossy, the time by which its last late message arrives. */
  readonly #lateUntilNs = new Map<string, number>();
  /**
   * For each stream, the time by which its last held message is released. Jitter can delay that.
   */
  readonly #heldUntilNs = new Map<string, number>();
  #last: Promise<void> = Promise.resolve();

  constructor(cluster: LinkControls) {
    this.#cluster = cluster;
  }

  apply(fault: string, links: readonly Link[], effect: LinkEffect): Promise<void> {
    const type = effect.kind === 'hold' ? effect.type : undefined;
    const all = listStreams(links).map((stream) => ({ stream, kind: effect.kind, type }));
    const first = this.#overlaps.begin(fault, all, effect);
    const changed = hasStrength(effect) ? all : first;
    const streams = changed.map(({ stream }) => stream);
    // Wait for the queue even if nothing changed: another fault's change to these links may not be
    // done yet.
    return this.#inTurn(() => this.#do(streams, effect));
  }

  /**
   * Ends what a fault does to links.
   *
   * @param lagMs how much later each link heals than the one before it
   */
  async end(fault: string, lagMs = 0): Promise<void> {
    const own = this.#overlaps.listItems(fault);
    if (lagMs === 0) return await this.#end(fault, own);
    const names = new Set(own.map(({ stream }) => linkName(stream)));
    for (const [i, name] of [...names].entries()) {
      if (i > 0) await this.#cluster.clock.sleep(lagMs);
      await this.#end(
        fault,
        own.filter(({ stream }) => linkName(stream) === name),
      );
    }
  }

  /** Closes the open connections of these links, and returns their number. */
  async reset(links: readonly Link[]): Promise<number> {
    return (await this.#cluster.resetConnections?.(links)) ?? 0;
  }

  /** How many messages of this type were held on these links since the start. */
  async countHeld(links: readonly Link[], type: string): Promise<number> {
    return (await this.#cluster.countHeld?.(listStreams(links), type)) ?? 0;
  }

  /** The streams that a fault affects at the moment. */
  listStreams(fault: string): readonly LinkStream[] {
    return this.#overlaps.listItems(fault).map(({ stream }) => stream);
  }

  /** The streams that any fault affects at the moment. */
  listAffected(): readonly LinkStream[] {
    return this.#overlaps.listAll().map(({ stream }) => stream);
  }

  /** Whether a fault lets no message pass on a stream. */
  isStopped(stream: LinkStream): boolean {
    return (['block', 'hold'] as const).some((kind) => this.#overlaps.isAffected({ stream, kind }));
  }

  /**
   * The time by which all messages in flight on these streams will have arrived. On slow streams,
   * that may be long after a cut.
   */
  quietFromNs(streams: readonly LinkStream[]): number {
    const nowNs = this.#cluster.clock.nowNs();
    return Math.max(
      ...streams.map((stream) =>
        Math.max(nowNs + this.#findDelayNs(stream), this.#lateUntilNs.get(streamName(stream)) ?? 0),
      ),
    );
  }

  /** How long a message takes at most if it is sent now. 0 if no fault delays it. */
  #findDelayNs(stream: LinkStream): number {
    const delays = LATE.map((kind) =>
      Math.max(0, ...this.#overlaps.effectsOn({ stream, kind }).map(latestNs)),
    );
    const sumNs = delays.reduce((sum, ns) => sum + ns);
    return sumNs && sumNs + USUAL_FLIGHT_MS * NS_PER_MS;
  }

  /**
   * The subset of `streams` on which messages are held. In the simulator, a later cut does not stop
   * those messages.
   */
  listHeld(streams: readonly LinkStream[]): readonly LinkStream[] {
    return streams.filter(
      (stream) =>
        this.#overlaps.isAffected({ stream, kind: 'hold' }) ||
        this.#cluster.clock.nowNs() < (this.#heldUntilNs.get(streamName(stream)) ?? 0),
    );
  }

  /** The subset of `streams` on which older data is still waiting for its receiver. */
  async listBacklogs(streams: readonly LinkStream[]): Promise<readonly LinkStream[]> {
    const links = (await this.#cluster.listBacklogs?.(streams)) ?? [];
    return streams.filter((stream) => links.includes(stream));
  }

  /** Ends what a fault does to these links. The fault's other links stay as they are. */
  async endOn(fault: string, links: readonly Link[]): Promise<void> {
    const names = new Set(listStreams(links).map(streamName));
    await this.#end(
      fault,
      this.#overlaps.listItems(fault).filter(({ stream }) => names.has(streamName(stream))),
    );
  }

  #end(fault: string, items: readonly StreamEffect[]): Promise<void> {
    const freed = new Map<LinkEffect, LinkStream[]>();
    const back: { readonly stream: LinkStream; readonly effect: LinkEffect }[] = [];
    // The messages of an effect that has ended earlier may take even longer.
    const extend = (untilNs: Map<string, number>, stream: LinkStream, byNs: number) => {
      const name = streamName(stream);
      untilNs.set(name, Math.max(untilNs.get(name) ?? 0, this.#cluster.clock.nowNs() + byNs));
    };
    for (const { stream, kind } of items)
      if (LATE.includes(kind)) extend(this.#lateUntilNs, stream, this.#findDelayNs(stream));
    for (const { item, effect, left } of this.#overlaps.end(fault, items)) {
      const { stream } = item;
      if (effect.kind === 'hold' && effect.type === undefined)
        extend(this.#heldUntilNs, stream, NS_PER_MS * (effect.returnJitterMs ?? 0));
      const other = left.at(-1);
      if (other === undefined) freed.set(effect, [...(freed.get(effect) ?? []), stream]);
      else if (hasStrength(other)) back.push({ stream, effect: other });
    }
    return this.#inTurn(async () => {
      for (const [effect, streams] of freed) await this.#undo(streams, effect);
      for (const { stream, effect } of back) await this.#do([stream], effect);
    });
  }

  async #do(streams: readonly LinkStream[], effect: LinkEffect): Promise<void> {
    if (streams.length === 0) return;
    if (effect.kind === 'block') return await this.#cluster.block(streams);
    if (effect.kind === 'hold') {
      if (effect.type === undefined) return await this.#cluster.hold?.(streams);
      return await this.#cluster.holdType?.(streams, effect.type);
    }
    if (effect.kind === 'lossy') return await this.#cluster.disturb?.(streams, effect);
    await this.#cluster.slow?.(streams, effect.latencyMs, effect.jitterMs);
  }

  async #undo(streams: readonly LinkStream[], effect: LinkEffect): Promise<void> {
    if (effect.kind === 'block') {
      return await this.#cluster.unblock(streams, effect.returnJitterMs);
    }
    if (effect.kind === 'hold') {
      const { type, returnJitterMs } = effect;
      if (type === undefined) return await this.#cluster.release?.(streams, returnJitterMs);
      return await this.#cluster.releaseType?.(streams, type, returnJitterMs);
    }
    if (effect.kind === 'lossy') return await this.#cluster.disturb?.(streams, null);
    await this.#cluster.unslow?.(streams);
  }

  #inTurn(change: () => Promise<void>): Promise<void> {
    const done = this.#last.then(change);
    // `done` rejects for the caller. The queue itself must go on after a failure.
    this.#last = done.catch(() => undefined);
    return done;
  }
}

/** How much later than usual a message may arrive. */
function latestNs(effect: LinkEffect): number {
  if (effect.kind === 'lossy') return NS_PER_MS * effect.reorderMs;
  return effect.kind === 'slow' ? NS_PER_MS * (effect.latencyMs + effect.jitterMs) : 0;
}

/** Whether two effects of this kind can differ, so that the later one changes something. */
function hasStrength({ kind }: LinkEffect): boolean {
  return kind === 'slow' || kind === 'lossy';
}

function linkName({ from, to }: LinkStream): string {
  return `${from}>${to}`;
}
