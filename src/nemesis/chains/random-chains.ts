import type { Random } from '../../base/random.ts';
import { kindsIn } from '../draw/fault-group.ts';
import { type FaultKind, getFaultType, selectKinds, toKind, weighKinds } from '../faults/list.ts';
import type { ChainEvent, ChainOptions, Pair } from './chain-options.ts';
import { RandomChain } from './random-chain.ts';
import type { MomentCell } from './rare-moments.ts';
import type { ChainScript } from './script.ts';

/**
 * Kills and the client's own faults get more turns, because only a kill reveals what is on a node's
 * disk, and some code runs only during a client's fault.
 */
const KILLS = weighKinds(selectKinds(({ killsNodes }) => killsNodes));

/** Draws random chains from the pairs of an event and a fault that the run has had least often. */
export class RandomChains {
  /** How often each pair was drawn so far. */
  readonly #draws: Map<Pair, number>;

  constructor(chainOptions: ChainOptions) {
    this.#draws = new Map(chainOptions.listPairs().map((pair) => [pair, 0]));
  }

  /** @param moments where its traps can wait */
  write(script: ChainScript, moments: readonly MomentCell[]): void {
    const { chainOptions, random } = script;
    const [kill] = random.shuffle(chainOptions.select(KILLS));
    const own = chainOptions.select(chainOptions.system.ownFaults?.map(toKind) ?? []);
    const used: FaultKind[] = [];
    const choosePair = (event?: ChainEvent) => {
      const wanted = random.pick([
        kill,
        kill,
        random.shuffle(own)[0],
        undefined,
        undefined,
        undefined,
      ]);
      const isWanted = wanted !== undefined && canJoin(wanted, used);
      // An ambush waits for its call during any event.
      const fits = (candidate: Pair) =>
        candidate.kind === 'ambush' || candidate.event === (event ?? candidate.event);
      const pair = this.#choosePair(
        random,
        (candidate) =>
          fits(candidate) && (isWanted ? candidate.kind === wanted : canJoin(candidate.kind, used)),
      );
      used.push(pair.kind);
      return pair;
    };
    new RandomChain(script, choosePair, moments).write();
  }

  /** The least drawn pair. In a tie, the least drawn kind wins. */
  #choosePair(random: Random, isAllowed: (pair: Pair) => boolean): Pair {
    const draws = [...this.#draws];
    const countKind = ({ kind }: Pair) =>
      draws.reduce((sum, [pair, count]) => sum + (pair.kind === kind ? count : 0), 0);
    const [pair, count] = random
      .shuffle(draws.filter(([candidate]) => isAllowed(candidate)))
      .reduce((best, draw) =>
        (draw[1] - best[1] || countKind(draw[0]) - countKind(best[0])) < 0 ? draw : best,
      );
    this.#draws.set(pair, count + 1);
    return pair;
  }
}

/**
 * Whether a kind may join those that a chain already has. An operator gives one order at a time, and two
 * skews would hide each other.
 */
function canJoin(kind: FaultKind, used: readonly FaultKind[]): boolean {
  const { schedule } = getFaultType({ kind }).drawing;
  if (schedule === 'orders') return kindsIn(schedule, used).length === 0;
  return schedule === 'disruptions' || !used.includes(kind);
}
