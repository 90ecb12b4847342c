import type { Hindrances } from '../../base/exits/hindrances.ts';
import type { Link } from '../../base/network.ts';
import type { Situations } from '../../contract/situations.ts';
import type { Loss } from '../../contract/system.ts';
import type { SimNetwork } from './network.ts';
import type { Probes } from './probes.ts';

/** The faults of links, for every cluster whose messages pass through a `SimNetwork`. */
export abstract class NetworkedCluster {
  /** Set if its nodes may exit when they are cut off. @internal */
  protected readonly hindrances: Hindrances | undefined;
  protected abstract readonly network: SimNetwork;
  protected abstract readonly probes: Probes;

  listSituations(): Situations {
    return this.probes.situations;
  }

  async block(links: readonly Link[]): Promise<void> {
    this.hindrances?.cut(links, 'block');
    this.network.block(links);
  }

  async unblock(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.hindrances?.join(links, 'block', jitterMs);
    this.network.unblock(links, jitterMs);
  }

  async slow(links: readonly Link[], latencyMs: number, jitterMs = 0): Promise<void> {
    this.network.slow(links, latencyMs, jitterMs);
  }

  async unslow(links: readonly Link[]): Promise<void> {
    this.network.slow(links, 0, 0);
  }

  async hold(links: readonly Link[]): Promise<void> {
    this.hindrances?.cut(links, 'hold');
    this.network.hold(links);
  }

  async release(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.hindrances?.join(links, 'hold', jitterMs);
    this.network.release(links, jitterMs);
  }

  async holdType(links: readonly Link[], type: string): Promise<void> {
    this.hindrances?.cut(links, `hold ${type}`);
    this.network.holdType(links, type);
  }

  async releaseType(links: readonly Link[], type: string, jitterMs = 0): Promise<void> {
    this.hindrances?.join(links, `hold ${type}`, jitterMs);
    this.network.releaseType(links, type, jitterMs);
  }

  async countHeld(links: readonly Link[], type: string): Promise<number> {
    return this.network.countHeld(links, type);
  }

  async disturb(links: readonly Link[], loss: Loss | null): Promise<void> {
    this.hindrances?.[loss?.dropPercent ? 'cut' : 'join'](links, 'loss');
    this.network.disturb(links, loss);
  }
}
