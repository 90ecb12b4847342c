import { NS_PER_MS } from '../../base/time.ts';
import {
  type Cell,
  type CellPlace,
  hasTakenEffect,
  makeTried,
  type SourceName,
  type Tried,
} from '../../contract/tried.ts';
import { type ConditionName, explainBlindness } from '../scenario/conditions.ts';

/**
 * What the player knows about one chain. A later record with the same number replaces it.
 * @internal
 */
export interface ChainRecord {
  /** From 1. */
  readonly number: number;
  /** Missing in a replay. */
  readonly source?: SourceName | undefined;
  readonly cell?: (CellPlace & Pick<Cell, 'turn'>) | undefined;
  /** Set if it is a round of this classic, also in a replay. */
  readonly classic?: string | undefined;
  /** On the run's clock. */
  readonly startNs: number;
  /**
   * After its recovery and read-back. Missing if the faults of the run ended before its last step.
   */
  readonly endNs?: number;
  /** Whether clients had read back all that they could by then. */
  readonly isReadBack?: boolean | undefined;
  /** Why it has not taken effect. Missing if it has. */
  readonly miss?: string | undefined;
  /** As in `RoundRecord`. */
  readonly unseen?: ConditionName | undefined;
}

/** A chain with what the verdict of its run says about it. @internal */
export interface ChainResult extends ChainRecord, Pick<Cell, 'outcome' | 'pauseMs' | 'why'> {
  /**
   * Set if the run may have gone wrong in it. Only the likeliest such chain has failed, and the
   * others count as not tried.
   */
  readonly isSuspect?: true;
}

/** The outcome of a chain in which the store did nothing wrong. */
export function judgeHarmless({ miss, unseen }: ChainRecord): Pick<Cell, 'outcome' | 'why'> {
  if (miss !== undefined) return { outcome: 'no effect', why: miss };
  return unseen ? { outcome: 'blind', why: explainBlindness(unseen) } : { outcome: 'passed' };
}

/** What one chain adds to the table. */
export function countChain({
  source,
  cell,
  startNs,
  endNs = startNs,
  outcome,
  pauseMs,
  why,
}: ChainResult): Tried {
  const spentMs = source && { [source]: Math.round((endNs - startNs) / NS_PER_MS) };
  if (cell === undefined || outcome === 'not tried') return makeTried([], [], spentMs);
  // An empty trap has tested nothing, so its cell keeps its place in the queue.
  const turn = cell.grid === 'moment' && outcome === 'no effect' ? 0 : cell.turn;
  const rounds = cell.grid === 'classic' && hasTakenEffect({ outcome }) && { rounds: 1 };
  return makeTried([{ ...cell, turn, tries: 1, ...rounds, outcome, pauseMs, why }], [], spentMs);
}
