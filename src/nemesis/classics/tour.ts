/** Plays one round of many classics, back to back on one cluster. */
import { Random } from '../../base/random.ts';
import {
  type Cell,
  hasTakenEffect,
  makeTried,
  nameCell,
  placeClassic,
} from '../../contract/tried.ts';
import { findLastTurn } from '../chains/cell-queue.ts';
import { ChainOptions } from '../chains/chain-options.ts';
import type { ChainRun } from '../chains/chain-player.ts';
import { type ChainSource, findLeftMs } from '../chains/chain-player.ts';
import { type Chain, ChainScript, guessLengthMs, toSequence } from '../chains/script.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { RoundContext } from '../scenario/round.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { findObstacle } from './library.ts';
import { findPatience, type RoundOrders, writeRound } from './write-round.ts';

/** A round that may be played next. */
export interface TourOffer {
  readonly chain: Chain;
  /** About how long it takes if it reaches its situation. */
  readonly lengthMs: number;
}

/** The classics that a run has yet to play. */
export class Tour {
  readonly #chainOptions: ChainOptions;
  #files: readonly Scenario[];

  /** Reports the classics for which the nodes have turned out to lack a fault. */
  constructor(chainOptions: ChainOptions, { onLearned }: Pick<ChainRun, 'onLearned'>) {
    const planned = chainOptions.plan.tour?.files ?? [];
    const cells = planned.map((file): Cell => {
      const why = findObstacle(file, chainOptions) ?? undefined;
      return { ...placeClassic(file.name), outcome: 'not tried', tries: 0, turn: 0, why };
    });
    this.#chainOptions = chainOptions;
    this.#files = planned.filter((_, at) => cells[at]?.why === undefined);
    if (cells.length > 0) onLearned(makeTried(cells));
  }

  /** One round of each remaining classic, in the order of the tour. */
  *listOffers(beginScript: () => ChainScript): Generator<TourOffer> {
    for (const file of this.#files) {
      const orders = this.#chooseOrders(file);
      const chain = writeRound(file, beginScript(), orders);
      yield { chain, lengthMs: guessLengthMs(chain) / orders.patience };
    }
  }

  /** Notes that a chain is played. If it is a round of a classic, that classic is done. */
  note({ name }: Chain): void {
    this.#files = this.#files.filter((file) => file.name !== name);
  }

  /**
   * A classic is played as written until that has worked on this version. A lone run has no earlier
   * rounds, so every second seed varies them.
   */
  #chooseOrders({ name }: Scenario): Required<RoundOrders> {
    const { orders, seed } = this.#chainOptions.plan;
    if (orders?.tour === undefined) return { turn: seed, isVaried: seed % 2 === 0, patience: 1 };
    const cell = nameCell(placeClassic(name));
    const { outcome = 'not tried', tries = 0, rounds = 0 } = orders.version?.cells[cell] ?? {};
    const isBlind = outcome === 'blind';
    return {
      turn: orders.ever?.cells[cell]?.tries ?? 0,
      isVaried: isBlind || hasTakenEffect({ outcome }),
      patience: findPatience(isBlind ? 0 : tries - rounds),
    };
  }
}

/** The source of a run that has no chains besides its tour. */
export function makeTourSource(run: ChainRun, context: RoundContext): ChainSource {
  const chainOptions = new ChainOptions(run.plan, run.system);
  const tour = new Tour(chainOptions, run);
  const phaseMs = findLeftMs(context);
  const firstTurn = findLastTurn(run.plan.orders?.ever);
  let number = 0;
  const beginScript = () =>
    new ChainScript(
      number,
      chainOptions,
      new Random(chainOptions.plan.seed).fork(`round ${number}`),
    );
  const next = async () => {
    chainOptions.leader = (await ClusterSnapshot.of(context.cluster)).leader?.node;
    number += 1;
    const leftMs = findLeftMs(context);
    for (const { chain, lengthMs } of tour.listOffers(beginScript)) {
      if (number > 1 && lengthMs > leftMs) continue;
      tour.note(chain);
      const step = toSequence(chain);
      run.onStep({ ...step, atMs: Math.max(0, Math.floor(phaseMs - leftMs)) });
      const cell = { ...placeClassic(chain.name ?? ''), turn: firstTurn + number };
      return { step, source: 'classic' as const, cell };
    }
    return null;
  };
  return { usual: run.plan.clients.usual, next };
}
