import { Random } from '../../base/random.ts';
import type { ChainEvent, Pair } from '../../contract/pairs.ts';
import { namePair } from '../../contract/pairs.ts';
import { kindsIn } from '../draw/fault-group.ts';
import type { SystemTraits, Until } from '../faults/fault-type.ts';
import type { FaultKind } from '../faults/list.ts';
import { getFaultType } from '../faults/list.ts';
import type { ChainPlan } from '../scenario/scenario.ts';
import { RandomChain } from './random-chain.ts';
import { Repertoire } from './repertoire.ts';
import type { Chain } from './script.ts';
import { PATIENCE, Script } from './script.ts';
import { listWrittenChains, varyChain } from './written-chains.ts';

/** Only a kill shows what a node has on its disk, and only a client's fault runs some code. So both get more turns. */
const KILLS = ['crash', 'power-cut', 'ambush', 'ambush'];
const WRITTEN_PERCENT = 25;
/** About so many election timeouts pass between two chains. */
export const RECOVERY = 3;

/** Draws the chains of one run, one at a time. They follow from the seed alone, so a night can look ahead. */
export class ChainSource {
  readonly can: Repertoire;
  readonly #random: Random;
  /** How often each pair was drawn so far. */
  readonly #draws: Map<Pair, number>;
  #number = 0;

  constructor(plan: ChainPlan, system: SystemTraits) {
    this.can = new Repertoire(plan, system);
    this.#random = new Random(plan.seed).fork('chains');
    this.#draws = new Map(this.can.listPairs().map((pair) => [pair, 0]));
  }

  next(): Chain {
    const script = new Script(++this.#number);
    const before = [...this.#draws];
    const random = this.#random.fork(`chain ${this.#number}`);
    const written = listWrittenChains(this.can);
    if (written.length > 0 && random.chance(WRITTEN_PERCENT)) {
      varyChain(random.pick(written), random, this.can, script);
    } else {
      const [kill] = random.shuffle(this.can.select(KILLS));
      const own = this.can.select(this.can.system.ownFaults ?? []);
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
        const fits = (one: Pair) => one.kind === 'ambush' || one.event === (event ?? one.event);
        const pair = this.#choosePair(
          random,
          (one) => fits(one) && (isWanted ? one.kind === wanted : canJoin(one.kind, used)),
        );
        used.push(pair.kind);
        return pair;
      };
      new RandomChain(random, this.can, script, choosePair).write();
    }
    const chain = script.finish();
    const names = chain.tries.map(namePair);
    for (const [pair, count] of before)
      this.#draws.set(pair, count + names.filter((name) => name === namePair(pair)).length);
    return chain;
  }

  /**
   * Takes the place of the last chain, if that is too long for the rest of the run. It has as many of these kinds
   * as can show their effects side by side.
   */
  drawPlain(kinds: readonly FaultKind[], limitMs: number): Chain {
    const { can } = this;
    const script = new Script(this.#number);
    const random = this.#random.fork(`plain ${this.#number}`);
    const forMs = Math.min(can.toMs(PATIENCE), Math.ceil(limitMs));
    const begin = (kind: FaultKind, until?: Until) =>
      script.begin(can.drawPlain(random, kind, 'leader'), forMs, until);
    const [outage] = random.shuffle(kindsIn('outages', kinds));
    const others = [
      ...kindsIn('parallel', kinds),
      ...random.shuffle(kindsIn('orders', kinds)).slice(0, 1),
    ];
    for (const kind of others) begin(kind);
    if (outage === undefined) return script.finish();
    if (others.length > 0) script.add({ waitMs: can.toMs(2) });
    begin(outage, 'reaction');
    return script.finish();
  }

  /** The chains that a run will probably have time for. Afterwards, this source is used up. */
  preview(phaseMs: number): readonly Chain[] {
    const chains: Chain[] = [];
    for (let leftMs = phaseMs; ; ) {
      const chain = this.next();
      leftMs -= chain.lengthMs + this.can.toMs(RECOVERY);
      if (leftMs < 0) return chains;
      chains.push(chain);
    }
  }

  /** The pair that was drawn least, and of those one whose kind was. */
  #choosePair(random: Random, isAllowed: (pair: Pair) => boolean): Pair {
    const draws = [...this.#draws];
    const countKind = ({ kind }: Pair) =>
      draws.reduce((sum, [pair, count]) => sum + (pair.kind === kind ? count : 0), 0);
    const [pair, count] = random
      .shuffle(draws.filter(([one]) => isAllowed(one)))
      .reduce((best, one) =>
        (one[1] - best[1] || countKind(one[0]) - countKind(best[0])) < 0 ? one : best,
      );
    this.#draws.set(pair, count + 1);
    return pair;
  }
}

/** Whether a kind fits to those that a chain has. An operator gives one order at a time, and two skews would hide each other. */
function canJoin(kind: FaultKind, used: readonly FaultKind[]): boolean {
  const { schedule } = getFaultType({ kind }).drawing;
  if (schedule === 'orders') return kindsIn(schedule, used).length === 0;
  return schedule === 'outages' || !used.includes(kind);
}
