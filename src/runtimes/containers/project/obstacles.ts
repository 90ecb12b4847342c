import { UsageError } from '../../../base/errors.ts';
import type { Ability } from '../../../contract/system.ts';

/** What keeps a store from having some faults, as far as only its start can show that. */
export class Obstacles {
  /** As `Cluster.obstacles`. */
  readonly found: Map<Ability, string> = new Map();
  readonly #areFaultsDrawn: boolean;

  /** @param areFaultsDrawn as in `ClusterConfig` */
  constructor(areFaultsDrawn = false) {
    this.#areFaultsDrawn = areFaultsDrawn;
  }

  /**
   * Prepares or checks some abilities.
   *
   * @returns null if the run goes on without them
   * @throws UsageError of `prepare`, if the user has asked for such faults
   */
  async attempt<T>(abilities: readonly Ability[], prepare: () => T): Promise<Awaited<T> | null> {
    try {
      return await prepare();
    } catch (error) {
      if (!(error instanceof UsageError && this.#areFaultsDrawn)) throw error;
      for (const ability of abilities) this.found.set(ability, error.message.replace(/\.$/, ''));
      return null;
    }
  }
}
