import { Random } from '../../base/random.ts';
import {
  isSettled,
  makeTried,
  nameBasic,
  nameCell,
  placeClassic,
  type RareMoment,
  type SourceName,
} from '../../contract/tried.ts';
import { OPENERS } from '../classics/library.ts';
import { Tour } from '../classics/tour.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import { kindsIn } from '../draw/fault-group.ts';
import type { RoundContext } from '../scenario/round.ts';
import type { Load } from '../scenario/scenario.ts';
import { CellQueue, findTurn, type PlayableCell } from './cell-queue.ts';
import { ChainOptions } from './chain-options.ts';
import {
  type ChainRun,
  type ChainSource,
  findLeftMs,
  type NextChain,
  RECOVERY,
} from './chain-player.ts';
import { countChain, judgeHarmless } from './chain-record.ts';
import { DiskCalls } from './disk-calls.ts';
import { SNAPSHOT } from './occasions.ts';
import { RandomChains } from './random-chains.ts';
import {
  type ChainFocus,
  learnMoments,
  listMomentCells,
  markCovered,
  writeMoment,
} from './rare-moments.ts';
import {
  chooseForMissing,
  combineFaults,
  type MissingFault,
  RequiredFaults,
} from './required-faults.ts';
import { type Chain, ChainScript, guessLengthMs, PATIENCE, toSequence } from './script.ts';
import { type SingleFault, writeSingleFaults } from './single-faults.ts';

/** Each source's share of a night. A source with nothing to try leaves its share to the others. */
const SHARES = { single: 0.2, moment: 0.4, random: 0.4 } as const;
/**
 * The largest share of a run for basics and required faults, and of a night for single faults and
 * rare moments together. Random chains get the rest.
 */
const ORDERLY_SHARE = 2 / 3;
/**
 * The tour's share of a standalone run. Every seed begins the tour alike, so random chains need the
 * rest. With few kinds, random chains soon repeat themselves, so the tour gets `ORDERLY_SHARE`.
 */
const LONE_TOUR_SHARE = 1 / 3;
const FEW_KINDS = 4;
/** How many random chains are drawn to find one that fits into the rest of a run. */
const DRAWS = 10;
/** How many chains a run may add after its part of the tour, to get the faults that it lacks. */
const MAX_LATE_CHAINS = 10;

/** A chain that may be played next. */
interface Offer {
  readonly chain: Chain;
  readonly source: SourceName;
  readonly cell?: PlayableCell | undefined;
  readonly focus?: ChainFocus;
  /** Default: guessed from its steps */
  readonly lengthMs?: number;
}

/**
 * Chooses each chain of a run, when the store has recovered from the last one: first from its tour,
 * and then from the three sources.
 */
export class ChainChooser implements ChainSource {
  readonly usual: Load;
  readonly #run: ChainRun;
  readonly #context: RoundContext;
  readonly #chainOptions: ChainOptions;
  readonly #queue: CellQueue;
  readonly #required: RequiredFaults;
  readonly #randomChains: RandomChains;
  readonly #random: Random;
  readonly #phaseMs: number;
  readonly #tour: Tour;
  #number = 0;
  #lateChains = 0;

  constructor(run: ChainRun, context: RoundContext) {
    this.usual = run.plan.clients.usual;
    this.#run = run;
    this.#context = context;
    this.#chainOptions = new ChainOptions(run.plan, run.system);
    this.#queue = new CellQueue(this.#chainOptions);
    this.#required = new RequiredFaults(this.#chainOptions);
    this.#randomChains = new RandomChains(this.#chainOptions);
    this.#random = new Random(run.plan.seed).fork('chains');
    this.#phaseMs = findLeftMs(context);
    this.#tour = new Tour(this.#chainOptions, run);
    this.#learn([]);
  }

  async next(): Promise<NextChain | null> {
    const { cluster, runStartNs } = this.#context;
    this.#chainOptions.leader = (await ClusterSnapshot.of(cluster)).leader?.node;
    this.#number += 1;
    const offer = this.#choose();
    if (offer === null) return null;
    const { chain, source, cell, focus } = offer;
    const place = chain.name ? placeClassic(chain.name) : cell;
    this.#tour.note(chain);
    const step = toSequence(chain);
    const turn = this.#queue.takeTurn();
    const before = new DiskCalls(cluster);
    this.#run.onStep({ ...step, atMs: Math.max(0, Math.round(this.#usedMs)) });
    return {
      step,
      source,
      cell: place && { grid: place.grid, row: place.row, column: place.column, turn },
      trap: focus?.trap,
      onPlayed: (faults, isCaught) => {
        this.#required.note(faults);
        this.#chainOptions.hasFailedOver ||= faults.some(
          ({ kind, leaderChanged }) => leaderChanged && this.#chainOptions.absences.includes(kind),
        );
        if (!(cell && 'occasion' in cell && focus)) return;
        // Routine calls come during any occasion, so they count only for the snapshot. Single
        // faults trap the most common call.
        const others =
          cell.occasion.name === SNAPSHOT ? [before.commonPoint] : before.listRoutine(runStartNs);
        const points = new DiskCalls(cluster)
          .listSince(before, focus.nodes)
          .filter((point) => !others.includes(point));
        this.#learn(learnMoments(cell, { points, isCaught, turn }, this.#queue.ever));
      },
      onEnd: (record) =>
        this.#queue.add(countChain({ ...record, outcome: judgeHarmless(record).outcome })),
    };
  }

  #learn(moments: readonly RareMoment[]): void {
    this.#queue.add(makeTried([], moments));
    const marked = markCovered(this.#chainOptions, this.#queue.ever);
    this.#queue.add(makeTried([], marked));
    const news = makeTried(this.#queue.listUnlisted(), [...moments, ...marked]);
    this.#queue.add(news);
    this.#run.onLearned(news);
  }

  /**
   * The first offer that leaves time for the faults that the run lacks, or else those faults.
   * Null if the run was only for the tour, and has done its part.
   */
  #choose(): Offer | null {
    const missing = this.#required.list();
    const leftMs = findLeftMs(this.#context);
    const missingMs = missing.length * this.#chainOptions.toMs(PATIENCE + RECOVERY);
    // On a busy machine a chain may take far longer than guessed, and a run that lacks a requested
    // kind has no verdict.
    const reserveMs = missing.some(({ isVital }) => isVital)
      ? Math.max(missingMs, this.#phaseMs / 2)
      : Math.min(missingMs, this.#phaseMs / 3);
    const [ordered] = this.#queue.listOrdered();
    const isDue = this.#number > 1 && missing.some(({ isVital, isUrgent }) => isVital && isUrgent);
    if (ordered) return isDue ? this.#offerMissing(missing) : this.#offerCell(ordered, false);
    for (const offer of this.#listOffers(missing)) {
      // A visit that is cut off teaches nothing, and would be due again in the next run.
      const lengthMs =
        offer.lengthMs ?? guessLengthMs(offer.chain) * (offer.source === 'moment' ? 2 : 1);
      const fillsGap = missing.some(
        ({ isUrgent, kinds }) => isUrgent && kinds.some((kind) => kind === offer.cell?.row),
      );
      if (
        lengthMs + (fillsGap ? Math.min(reserveMs, this.#phaseMs * ORDERLY_SHARE) : reserveMs) <=
        leftMs
      )
        return offer;
    }
    const isDone =
      this.#isOnlyForTour && (missing.length === 0 || ++this.#lateChains > MAX_LATE_CHAINS);
    return isDone ? null : this.#offerMissing(missing);
  }

  /**
   * The tour comes first, then the required faults that were never tried, and then the source that
   * is furthest behind its share.
   */
  *#listOffers(missing: readonly MissingFault[]): Generator<Offer> {
    const queue = this.#queue;
    const { isInNight, plan, kinds } = this.#chainOptions;
    const share = isInNight || kinds.length <= FEW_KINDS ? ORDERLY_SHARE : LONE_TOUR_SHARE;
    const hasUrgent = missing.some(({ isUrgent }) => isUrgent);
    // Without partitions and basics, a tour has no plain failover, which shows the most.
    const mustWait = hasUrgent && !isInNight && !kinds.includes('partition');
    if (plan.orders?.tour || (this.#usedMs < share * this.#phaseMs && !mustWait))
      yield* this.#listTour();
    if (this.#isOnlyForTour || hasUrgent) return;
    const { single = 0, moment = 0, random = 0 } = queue.tonight.spentMs;
    const isCrowdedOut = single + moment > ORDERLY_SHARE * (single + moment + random);
    const measure = (source: keyof typeof SHARES) =>
      ({ single, moment, random: isCrowdedOut ? -1 : random })[source] / SHARES[source];
    const sources: (keyof typeof SHARES)[] = isInNight
      ? ['single', 'moment', 'random']
      : ['random'];
    for (const source of sources.sort((a, b) => measure(a) - measure(b))) {
      if (source === 'random') {
        for (let draw = 0; draw < DRAWS; draw++) yield this.#offerRandom(draw);
      } else if (source === 'single') {
        const cell = queue
          .listSingles(this.#random)
          .find((fault) => !isSettled([queue.version.cells[nameCell(fault)] ?? []].flat()));
        if (cell) yield this.#offerCell(cell, false);
      } else {
        for (const cell of queue.listMoments(this.#random))
          yield this.#offerCell(cell, findTurn(queue.ever, cell) > 0);
      }
    }
  }

  #offerCell(cell: PlayableCell, isVaried: boolean): Offer {
    if ('target' in cell) return { ...this.#offerSingles([cell], { isVaried }), cell };
    const script = this.#beginScript();
    const focus = writeMoment(script, cell, { isVaried });
    return { chain: script.finish(), source: 'moment', cell, focus };
  }

  #offerSingles(
    faults: readonly Pick<SingleFault, 'row' | 'target'>[],
    options: { isVaried?: boolean; limitMs?: number },
  ): Offer {
    const script = this.#beginScript();
    writeSingleFaults(script, faults, {
      ...options,
      commonPoint: new DiskCalls(this.#context.cluster).commonPoint,
    });
    return { chain: script.finish(), source: 'single' };
  }

  /**
   * A night's basics come after the openers. The night cannot pass without them, so the classics
   * leave time for them.
   */
  *#listTour(): Generator<Offer> {
    const chainOptions = this.#chainOptions;
    const basics = chainOptions.isInNight ? this.#queue.listBasics() : [];
    const reserveMs = new Set(basics.map(nameBasic)).size * chainOptions.toMs(PATIENCE + RECOVERY);
    const offerBasics = () => basics.map((cell) => this.#offerCell(cell, false));
    for (const { chain, lengthMs } of this.#tour.listOffers(() => this.#beginScript())) {
      if (!OPENERS.includes(chain.name ?? '')) yield* offerBasics();
      yield { chain, source: 'classic', lengthMs: lengthMs + reserveMs };
    }
    yield* offerBasics();
  }

  /** Whether the night wants nothing but the tour from the rest of this run. */
  get #isOnlyForTour(): boolean {
    return this.#usedMs >= (this.#chainOptions.plan.orders?.tour?.minMs ?? Infinity);
  }

  #offerRandom(draw: number): Offer {
    const script = this.#beginScript(draw);
    this.#randomChains.write(script, listMomentCells(this.#chainOptions, this.#queue.ever));
    return { chain: script.finish(), source: 'random' };
  }

  /**
   * A chain with the first missing fault. If time is short, the chain combines several missing
   * faults, and counts for no cell.
   */
  #offerMissing(missing: readonly MissingFault[]): Offer {
    const chainOptions = this.#chainOptions;
    const leftMs = findLeftMs(this.#context);
    const faults = chooseForMissing(missing, this.#queue.listSingles(this.#random), chainOptions);
    const [first] = faults;
    const { together, turns } = combineFaults(faults);
    const limitMs = ((leftMs / turns) * PATIENCE) / (PATIENCE + RECOVERY);
    const hasTime =
      faults.length * chainOptions.toMs(PATIENCE) <= leftMs * ORDERLY_SHARE ||
      (together.length === 1 && limitMs >= chainOptions.toMs(PATIENCE));
    // A lone run has no later visit, and a disruption has its effect in any variant.
    const isVaried = chainOptions.isInNight
      ? 'grid' in first && findTurn(this.#queue.version, first) > 0
      : kindsIn('disruptions', [first.row]).length > 0;
    return hasTime && 'grid' in first
      ? this.#offerCell(first, isVaried)
      : this.#offerSingles(together, { limitMs, isVaried });
  }

  #beginScript(draw = 0): ChainScript {
    const random = new Random(this.#chainOptions.plan.seed).fork(`chain ${this.#number}.${draw}`);
    return new ChainScript(this.#number, this.#chainOptions, random);
  }

  get #usedMs(): number {
    return this.#phaseMs - findLeftMs(this.#context);
  }
}
