import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';
import type { PairCounts } from '../../contract/pairs.ts';
import { addPairCounts, namePair } from '../../contract/pairs.ts';
import { kindsIn } from '../draw/fault-group.ts';
import type { FaultRecord } from '../fault-record.ts';
import type { RoundContext } from '../scenario/round.ts';
import { Round } from '../scenario/round.ts';
import type { Step } from '../scenario/scenario.ts';
import { faultActions } from '../scenario/scenario.ts';
import { type ChainSource, RECOVERY } from './chain-source.ts';
import type { Repertoire } from './repertoire.ts';
import type { Chain } from './script.ts';
import { PATIENCE } from './script.ts';

const POLL_MS = 50;
/** As in the other runtimes, so many leaders are unseated in every run that has the time. */
const MIN_FAILOVERS = 2;

/** What playing chains needs from its run. */
export interface ChainRun {
  readonly source: ChainSource;
  /** A store that takes no write for so long after a chain gets no further one. */
  readonly patienceMs: number;
  /** Whether clients have read back all that they can. */
  isReadBack(): boolean;
  /** Called before a chain is played, with the step of a scenario that would play it again. */
  onChain(step: Step): void;
  /** Called first with a count of 0 for each possible pair, and then after each chain. */
  onPairs(pairs: PairCounts): void;
  onDeadStore(): void;
}

/** Plays one chain after the other on a cluster. It draws each only when the store has recovered from the last one. */
export class ChainPlayer {
  readonly #run: ChainRun;
  readonly #can: Repertoire;
  readonly #context: RoundContext;
  readonly #records = new Map<string, FaultRecord>();

  /** How many chains have led to a new leader. */
  #failovers = 0;

  constructor(run: ChainRun, context: RoundContext) {
    this.#run = run;
    this.#can = run.source.can;
    this.#context = {
      ...context,
      record: (fault) => {
        this.#records.set(fault.id, fault);
        context.record(fault);
      },
    };
  }

  /** Resolves when the time for faults is over, and all are healed. */
  async play(): Promise<void> {
    const run = this.#run;
    const phaseMs = this.#leftMs;
    run.onPairs(Object.fromEntries(this.#can.listPairs().map((pair) => [namePair(pair), 0])));
    while (await this.#recover()) {
      const { steps, tries } = this.#choose(phaseMs);
      const action = { type: 'sequence', steps } as const;
      run.onChain({ atMs: Math.max(0, Math.round(phaseMs - this.#leftMs)), action });
      await new Round(
        { name: 'chain', steps: [{ atMs: 0, action }], expect: [] },
        1,
        this.#context,
      ).run();
      this.#failovers += Number(
        faultActions({ steps }).some(({ id }) => this.#records.get(id)?.leaderChanged),
      );
      const effective = tries.filter((one) => this.#hasTakenEffect(one));
      run.onPairs(addPairCounts(effective.map((pair) => ({ [namePair(pair)]: 1 }))));
    }
  }

  #hasTakenEffect({ event, ids }: Chain['tries'][number]): boolean {
    const records = ids.map((id) => this.#records.get(id));
    return (
      records.every((one) => one?.hadEffect) &&
      (event !== 'new leader' || records[0]?.leaderChanged === true)
    );
  }

  /** The next chain, unless it would overrun the end, or take the time of what every run must have. */
  #choose(phaseMs: number): Chain {
    const { source } = this.#run;
    const { kinds, plan, causes, absences } = this.#can;
    const counted = [...this.#records.values()].filter(({ hadEffect }) => hadEffect);
    const untried = kinds.filter((kind) => !counted.some((one) => one.kind === kind));
    const needed = plan.areKindsDrawn ? [] : untried;
    const failovers = causes.includes('new leader') ? MIN_FAILOVERS - this.#failovers : 0;
    const turns = Math.max(
      Number(needed.length > 0 || counted.length === 0),
      failovers,
      kindsIn('outages', needed).length,
      kindsIn('orders', needed).length,
    );
    const chain = source.next();
    // A chain may take twice as long as guessed.
    const reserveMs = turns && chain.lengthMs + turns * this.#can.toMs(PATIENCE + RECOVERY);
    // On a busy machine it may take far longer, and a run that lacks a requested kind has no verdict.
    const secondHalfMs = needed.length > 0 ? phaseMs / 2 : 0;
    if (chain.lengthMs + Math.max(reserveMs, secondHalfMs) <= this.#leftMs) return chain;
    const shareMs = (this.#leftMs / Math.max(1, turns)) * (PATIENCE / (PATIENCE + RECOVERY));
    const lacksOutage =
      kindsIn('outages', needed).length === 0 && (failovers > 0 || needed.length === 0);
    const outages = failovers > 0 ? absences : kindsIn('outages', kinds);
    return source.drawPlain([...needed, ...(lacksOutage ? outages : [])], shareMs);
  }

  /** Waits until the store takes writes, and its data is read back. False if no further chain should follow. */
  async #recover(): Promise<boolean> {
    const { steerClients } = this.#context;
    const { isReadBack, onDeadStore } = this.#run;
    const can = this.#can;
    steerClients(can.plan.clients.usual);
    if (!(await this.#awaitWrite())) {
      if (this.#leftMs > 0) onDeadStore();
      return false;
    }
    await this.#waitUntil(() => false, can.toMs(0.5));
    await this.#waitUntil(isReadBack, can.toMs(RECOVERY));
    return this.#leftMs > can.toMs(1);
  }

  async #awaitWrite(): Promise<boolean> {
    const { cluster, measureService } = this.#context;
    const { patienceMs } = this.#run;
    const sinceNs = cluster.clock.nowNs();
    using _ = beginWait('the store to recover', cluster.clock, Math.min(patienceMs, this.#leftMs));
    return await this.#waitUntil(() => measureService(sinceNs).answered > 0, patienceMs);
  }

  async #waitUntil(holds: () => boolean, limitMs: number): Promise<boolean> {
    const restMs = Math.max(0, this.#leftMs - limitMs);
    while (!holds()) {
      if (this.#leftMs <= restMs) return false;
      await this.#context.cluster.clock.sleep(POLL_MS);
    }
    return true;
  }

  get #leftMs(): number {
    const { cluster, endNs, stop } = this.#context;
    return stop.stopped ? 0 : (endNs - cluster.clock.nowNs()) / NS_PER_MS;
  }
}
