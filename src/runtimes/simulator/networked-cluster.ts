import type { Link } from '../../base/network.ts';
import type { Situations } from '../../contract/situations.ts';
import type { Loss } from '../../contract/system.ts';
import type { SimNetwork } from './network.ts';
import type { Probes } from './probes.ts';

/** The faults of links, for every cluster whose messages pass through a `SimNetwork`. */
export abstract class NetworkedCluster {
  protected abstract readonly network: SimNetwork;
  protected abstract readonly probes: Probes;

  listSituations(): Situations {
    return this.probes.situations;
  }

  async block(links: readonly Link[]): Promise<void> {
    this.network.block(links);
  }

  async unblock(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.network.unblock(links, jitterMs);
  }

  async slow(links: readonly Link[], latencyMs: number, jitterMs = 0): Promise<void> {
    this.network.slow(links, latencyMs, jitterMs);
  }

  async unslow(links: readonly Link[]): Promise<void> {
    this.network.slow(links, 0, 0);
  }

  async hold(links: readonly Link[]): Promise<void> {
    this.network.hold(links);
  }

  async release(links: readonly Link[], jitterMs = 0): Promise<void> {
    this.network.release(links, jitterMs);
  }

  async holdType(links: readonly Link[], type: string): Promise<void> {
    this.network.holdType(links, type);
  }

  async releaseType(links: readonly Link[], type: string, jitterMs = 0): Promise<void> {
    this.network.releaseType(links, type, jitterMs);
  }

  async countHeld(links: readonly Link[], type: string): Promise<number> {
    return this.network.countHeld(links, type);
  }

  async disturb(links: readonly Link[], loss: Loss | null): Promise<void> {
    this.network.disturb(links, loss);
  }
}
