import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { PairCounts } from '../../contract/pairs.ts';
import { addPairCounts, namePair } from '../../contract/pairs.ts';
import { kindsIn } from '../draw/fault-group.ts';
import type { FaultRecord } from '../fault-record.ts';
import { type Recovery, SERVICE_ELECTIONS } from '../recovery.ts';
import type { ClientOrders } from '../scenario/clients.ts';
import type { RoundContext } from '../scenario/round.ts';
import { Round } from '../scenario/round.ts';
import type { Step } from '../scenario/scenario.ts';
import { faultActions, isHurried, type Scenario } from '../scenario/scenario.ts';
import { sleepUntil } from '../wait.ts';
import { type ChainSource, RECOVERY } from './chain-source.ts';
import type { Repertoire } from './repertoire.ts';
import type { Chain } from './script.ts';
import { PATIENCE } from './script.ts';

/** As in the other runtimes, so many leaders are unseated in every run that has the time. */
const MIN_FAILOVERS = 2;

/** What the pause between two chains needs from its run. */
export interface BetweenChains {
  readonly recovery: Pick<Recovery, 'wait'>;
  /** The election timeout, or less in a run that is too short for it. */
  readonly paceMs: number;
  /** Whether clients have read back all that they can. */
  isReadBack(): boolean;
  /** Must stop the faults. */
  onDeadStore(): void;
}

type ChainContext = RoundContext & BetweenChains;

/** What drawing chains needs from its run. */
export interface ChainRun {
  readonly source: ChainSource;
  /** Called before a chain is played, with the step of a scenario that would play it again. */
  onChain(step: Step): void;
  /** Called first with a count of 0 for each possible pair, and then after each chain. */
  onPairs(pairs: PairCounts): void;
}

/** Plays one chain after the other on a cluster. It draws each only when the store has recovered from the last one. */
export class ChainPlayer {
  readonly #run: ChainRun;
  readonly #can: Repertoire;
  readonly #context: ChainContext;
  readonly #records = new Map<string, FaultRecord>();

  /** How many chains have led to a new leader. */
  #failovers = 0;

  constructor(run: ChainRun, context: ChainContext) {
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
    while (await recoverFromChain(this.#context, this.#can.plan.clients.usual)) {
      const { steps, tries } = this.#choose(phaseMs);
      const action = { type: 'sequence', steps } as const;
      run.onChain({ atMs: Math.max(0, Math.round(phaseMs - this.#leftMs)), action });
      await playChain({ action }, this.#context);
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

  get #leftMs(): number {
    return findLeftMs(this.#context);
  }
}

/** Takes off the first step of a stored run, which says what clients do between chains. */
function splitSteps({ steps }: Scenario): {
  readonly usual: ClientOrders;
  readonly chains: readonly Step[];
} {
  const { atMs, action, waitMs, waitUntil } = steps[0] ?? {};
  const isUsual =
    atMs === 0 &&
    action?.type === 'clients' &&
    !(action.avoid ?? action.only ?? waitMs ?? waitUntil);
  if (!isUsual) return { usual: {}, chains: steps };
  const { type, ...usual } = action;
  return { usual, chains: steps.slice(1) };
}

/** Whether a scenario has nothing but chains, as a run stores them. */
export function hasOnlyChains(scenario: Scenario): boolean {
  const { followsCluster, everyMs, expect } = scenario;
  const { chains } = splitSteps(scenario);
  const isChain = ({ atMs, action }: Step) => atMs !== undefined && action?.type === 'sequence';
  const isPlain = followsCluster === true && everyMs === undefined && expect.length === 0;
  return isPlain && chains.length > 0 && chains.every(isChain);
}

/** Plays the chains of such a scenario, and waits between them as their first run did. */
export async function replayChains(scenario: Scenario, context: ChainContext): Promise<void> {
  const { cluster, endNs, stop } = context;
  const { usual, chains } = splitSteps(scenario);
  const startNs = cluster.clock.nowNs();
  const keepsTimes = !isHurried(scenario);
  for (const step of chains.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0))) {
    if (!(await recoverFromChain(context, usual))) return;
    const dueNs = Math.min(endNs, startNs + (step.atMs ?? 0) * NS_PER_MS);
    if (keepsTimes) await sleepUntil(cluster.clock, dueNs, stop);
    await playChain(step, context);
  }
  await recoverFromChain(context, usual);
}

async function playChain(step: Step, context: RoundContext): Promise<void> {
  await new Round({ name: 'chain', steps: [{ ...step, atMs: 0 }], expect: [] }, 1, context).run();
}

/** Waits until the store has recovered, and its data is read back. False if no further chain should follow. */
async function recoverFromChain(context: ChainContext, usual: ClientOrders): Promise<boolean> {
  context.steerClients(usual);
  const { cluster, recovery, endNs, stop, paceMs, isReadBack } = context;
  const isOver = () => findLeftMs(context) <= 0;
  if (isOver()) return false;
  if (!(await recovery.wait(endNs, stop))) context.onDeadStore();
  const time = cluster.clock;
  await poll(() => false, { time, isOver, limitMs: SERVICE_ELECTIONS * paceMs });
  await poll(isReadBack, { time, isOver, limitMs: RECOVERY * paceMs });
  return findLeftMs(context) > paceMs;
}

function findLeftMs({ cluster, endNs, stop }: RoundContext): number {
  return stop.stopped ? 0 : (endNs - cluster.clock.nowNs()) / NS_PER_MS;
}
