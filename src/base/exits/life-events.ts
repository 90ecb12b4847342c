import type { NodeId } from '../network.ts';
import type { ExitJudgement } from './judge-exit.ts';

/** How a fault stops a node. */
export type Stopper = 'crash' | 'power cut' | 'shutdown';

/** The process of a node has started or ended. @internal */
export interface LifeEvent {
  readonly node: NodeId;
  /** An `exit` is one that no fault has asked for. */
  readonly event: 'start' | 'exit' | Stopper;
  readonly atNs: number;
  /**
   * Its position in the node's log, in ms since 1970. Another machine may have written those times.
   */
  readonly logMs?: number;
  readonly code?: number | undefined;
  /** Only for an `exit` after the cluster has started. */
  readonly judgement?: ExitJudgement;
  /** Only for an `exit` that is a crash without an excuse. It is not stored. */
  readonly crash?: Error;
  /**
   * Only for an `exit` that `allowedExits` alone excuses, or that is known or in doubt: what it
   * would be otherwise. It is not stored.
   */
  readonly allowed?: Error;
  /** What the log gives as the reason for an `exit`. */
  readonly lastWords?: string | undefined;
}

/**
 * Hands the starts and exits of a cluster to its run, which begins to listen after the first ones.
 */
export class LifeEvents {
  readonly #early: LifeEvent[] = [];
  #listener: ((event: LifeEvent) => void) | null = null;

  add(event: LifeEvent): void {
    if (this.#listener === null) this.#early.push(event);
    else this.#listener(event);
  }

  listen(listener: (event: LifeEvent) => void): void {
    this.#listener = listener;
    for (const event of this.#early.splice(0)) listener(event);
  }
}
