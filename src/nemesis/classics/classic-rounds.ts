import { Random } from '../../base/random.ts';
import { MAX_MISSES, makeTried, placeClassic } from '../../contract/tried.ts';
import { ChainOptions } from '../chains/chain-options.ts';
import type { ChainRun } from '../chains/chain-player.ts';
import { type ChainSource, findLeftMs, type NextChain } from '../chains/chain-player.ts';
import { ChainScript, guessLengthMs, toSequence } from '../chains/script.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { RoundContext } from '../scenario/round.ts';
import type { ChainPlan, Load } from '../scenario/scenario.ts';
import { findObstacle } from './library.ts';
import { findPatience, writeRound } from './write-round.ts';

/** A run may take so many times as long as its rounds should, because a miss costs more. */
export const LENGTH_FACTOR = 3;

type Classic = NonNullable<ChainPlan['classic']>;

/**
 * The source of a run that plays one classic, until enough rounds have reached its situation or were
 * played blind. After a round that has missed it, the next one waits twice as long. The run stores
 * each round as it was played, so a replay never adapts.
 */
export class ClassicRounds implements ChainSource {
  readonly usual: Load;
  readonly #run: ChainRun;
  readonly #classic: Classic;
  readonly #context: RoundContext;
  readonly #chainOptions: ChainOptions;
  readonly #phaseMs: number;
  #number = 0;
  #reached = 0;
  #missesInRow = 0;
  /** The rounds in which a wait has run out. */
  #timeouts = 0;

  constructor(run: ChainRun, classic: Classic, context: RoundContext) {
    this.usual = run.plan.clients.usual;
    this.#run = run;
    this.#classic = classic;
    this.#context = context;
    this.#chainOptions = new ChainOptions(run.plan, run.system);
    this.#phaseMs = findLeftMs(context);
    // The nodes may have turned out to lack one of its faults.
    const why = findObstacle(classic.file, this.#chainOptions) ?? undefined;
    if (why) this.#missesInRow = MAX_MISSES;
    const cell = { ...placeClassic(classic.file.name), tries: 0, turn: 0, why };
    run.onLearned(makeTried([{ ...cell, outcome: 'not tried' }]));
  }

  async next(): Promise<NextChain | null> {
    const { file, rounds } = this.#classic;
    if (this.#reached >= rounds || this.#missesInRow >= MAX_MISSES) return null;
    const chainOptions = this.#chainOptions;
    chainOptions.leader = (await ClusterSnapshot.of(this.#context.cluster)).leader?.node;
    const number = ++this.#number;
    const script = new ChainScript(
      number,
      chainOptions,
      new Random(chainOptions.plan.seed).fork(`round ${number}`),
    );
    const patience = findPatience(this.#timeouts);
    const chain = writeRound(file, script, {
      turn: this.#reached,
      isVaried: this.#reached > 0,
      patience,
    });
    const leftMs = findLeftMs(this.#context);
    if (number > 1 && guessLengthMs(chain) / patience > leftMs) return null;
    const step = toSequence(chain);
    this.#run.onStep({ ...step, atMs: Math.max(0, Math.floor(this.#phaseMs - leftMs)) });
    return {
      step,
      source: 'classic',
      cell: { ...placeClassic(file.name), turn: number },
      onPlayed: (_, hasArisen, missed) => {
        this.#reached += Number(hasArisen);
        this.#missesInRow = hasArisen ? 0 : this.#missesInRow + 1;
        if (missed) this.#timeouts += 1;
      },
    };
  }
}
