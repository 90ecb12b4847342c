import type { Random } from '../../base/random.ts';
import { kindsIn } from '../draw/fault-group.ts';
import { type FaultKind, getFaultType, selectKinds, toKind, weighKinds } from '../faults/list.ts';
import type { ChainEvent, ChainOptions, Pair } from './chain-options.ts';
import { RandomChain } from './random-chain.ts';
import type { MomentCell } from './rare-moments.ts';
import type { ChainScript } from './script.ts';

/**
 * Only a kill shows what a node has on its disk, and only a client's fault runs some code. So both
 * get more turns.
 */
const KILLS = weighKinds(selectKinds(({ killsNodes }) => killsNodes));

/** The third source of chains. It draws them from the pairs that its run has had least. */
export class RandomChains {
  /** How often each pair was drawn so far. */
  readonly #draws: Map<Pair, number>;

  constructor(can: ChainOptions) {
    this.#draws = new Map(can.listPairs().map((pair) => [pair, 0]));
  }

  /** @param moments where its traps can wait */
  write(script: ChainScript, moments: readonly MomentCell[]): void {
    const { can, random } = script;
    const [kill] = random.shuffle(can.select(KILLS));
    const own = can.select(can.system.ownFaults?.map(toKind) ?? []);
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

  /** The pair that was drawn least, and of those one whose kind was. */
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
 * Whether a kind fits to those that a chain has. An operator gives one order at a time, and two
 * skews would hide each other.
 */
function canJoin(kind: FaultKind, used: readonly FaultKind[]): boolean {
  const { schedule } = getFaultType({ kind }).drawing;
  if (schedule === 'orders') return kindsIn(schedule, used).length === 0;
  return schedule === 'disruptions' || !used.includes(kind);
}
