import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { Tried } from '../../contract/tried.ts';
import { type FaultRecord, findInterruption } from '../fault-record.ts';
import type { SystemTraits } from '../faults/fault-type.ts';
import { type Recovery, SERVICE_ELECTIONS } from '../recovery.ts';
import type { ClientOrders } from '../scenario/clients.ts';
import type { ConditionName } from '../scenario/conditions.ts';
import { Round, type RoundContext, type RoundRecord } from '../scenario/round.ts';
import {
  type ChainPlan,
  DRAWN,
  getBlindUnless,
  listInner,
  nameClassic,
  type Step,
} from '../scenario/scenario.ts';
import type { ChainRecord } from './chain-record.ts';

/** About this many election timeouts pass between two chains. */
export const RECOVERY = 3;

/** What the pause between two chains needs from its run. */
export interface BetweenChains {
  readonly recovery: Pick<Recovery, 'wait'>;
  /** The election timeout, or less in a run that is too short for it. */
  readonly paceMs: number;
  /**
   * Whether clients have read back all that they can. Undefined if they read back only at the end.
   */
  isReadBack(): boolean | undefined;
  /**
   * Waits until each node that has served answers again, after `sinceNs` on the cluster's clock.
   * False if one does not.
   */
  awaitNodes(sinceNs: number, isOver: () => boolean): Promise<boolean>;
  /** Has clients go on with new keys, so that only reads come to the old ones. */
  retireKeys(): void;
  /** Must stop the faults. */
  onDeadStore(): void;
  /** Called when a chain begins, and again when it has ended. */
  recordChain(chain: ChainRecord): void;
}

type ChainContext = RoundContext &
  BetweenChains & {
    /** Called after each round of a classic. */
    readonly onRound?: ((round: RoundRecord) => void) | undefined;
  };

/** What a source of chains needs from its run. */
export interface ChainRun {
  readonly plan: ChainPlan;
  readonly system: SystemTraits;
  /** Called before a chain is played, with the step of a scenario that would play it again. */
  onStep(step: Step): void;
  /** Called with the cells that have become possible, and the calls that were learned. */
  onLearned(news: Tried): void;
}

/** Where the player gets its chains. */
export interface ChainSource {
  /** What clients do between them. */
  readonly usual: ClientOrders;
  /** Null if there is no more. */
  next(): Promise<NextChain | null>;
}

/** A chain as a step of a scenario, with what its source wants to hear about it. */
export interface NextChain extends Pick<ChainRecord, 'source' | 'cell'> {
  readonly step: Step;
  /** The id of the one fault that must have an effect. Default: all must */
  readonly trap?: string | undefined;
  /**
   * Called after its last step.
   *
   * @param missed the condition that has ended it, because it did not come true
   */
  onPlayed?(faults: readonly FaultRecord[], hadEffect: boolean, missed?: ConditionName): void;
  /** Called after its recovery and read-back. */
  onEnd?(record: ChainRecord): void;
}

/** Plays one chain after the other on a cluster, until their source or the time for faults ends. */
export async function playChains(chains: ChainSource, context: ChainContext): Promise<void> {
  const nowNs = () => context.cluster.clock.nowNs() - context.runStartNs;
  let hasTime = await recoverFromChain(context, chains.usual);
  for (let number = 1; hasTime; number++) {
    const next = await chains.next();
    if (next === null) return;
    const classic = nameClassic(next.step);
    const begun = { number, source: next.source, cell: next.cell, classic, startNs: nowNs() };
    context.recordChain(begun);
    const { faults, round, missed } = await playSteps(next.step, context);
    if (classic) context.onRound?.({ ...round, round: number });
    if (findLeftMs(context) <= 0) return;
    const miss = classic ? (round.problem ?? undefined) : explainMiss(next, faults);
    next.onPlayed?.(faults, miss === undefined, missed);
    hasTime = await recoverFromChain(context, chains.usual);
    const { unseen } = round;
    const record = { ...begun, endNs: nowNs(), miss, unseen, isReadBack: context.isReadBack() };
    context.recordChain(record);
    next.onEnd?.(record);
  }
}

/** A classic is a scenario of its own, whose round reports what went wrong. */
async function playSteps(step: Step, context: RoundContext) {
  const faults = new Map<string, FaultRecord>();
  const record = (fault: FaultRecord) => {
    faults.set(fault.id, fault);
    context.record(fault);
  };
  const name = nameClassic(step);
  const steps = name ? listInner(step) : [{ ...step, atMs: 0 }];
  const played = new Round({ name: name ?? DRAWN, steps, expect: [] }, 1, { ...context, record });
  const round = await played.run(getBlindUnless(step));
  return { faults: [...faults.values()], round, missed: played.missed };
}

/**
 * Why a chain has not taken effect. A request that a kill has interrupted was not meant to show
 * one.
 */
function explainMiss({ trap }: NextChain, faults: readonly FaultRecord[]): string | undefined {
  const strikes = faults.flatMap(({ strikes = [] }) => strikes);
  const decisive = faults.find(({ id }) => id === trap);
  return (decisive ? [decisive] : faults).find(
    (record) => !(record.hadEffect ?? findInterruption(record, strikes)),
  )?.evidence;
}

/**
 * Waits until the store has recovered, its data is read back, and its nodes answer. False if no
 * further chain should follow.
 */
async function recoverFromChain(context: ChainContext, usual: ClientOrders): Promise<boolean> {
  context.steerClients(usual);
  const { cluster, recovery, endNs, stop, paceMs, isReadBack } = context;
  const isOver = () => findLeftMs(context) <= 0;
  if (isOver()) return false;
  const time = cluster.clock;
  const sinceNs = time.nowNs();
  if (!(await recovery.wait(endNs, stop))) context.onDeadStore();
  await poll(() => false, { time, isOver, limitMs: SERVICE_ELECTIONS * paceMs });
  await poll(() => isReadBack() ?? true, { time, isOver, limitMs: RECOVERY * paceMs });
  if (!(await context.awaitNodes(sinceNs, isOver))) context.onDeadStore();
  return findLeftMs(context) > paceMs;
}

/** The rest of the time for faults. */
export function findLeftMs({ cluster, endNs, stop }: RoundContext): number {
  return stop.stopped ? 0 : (endNs - cluster.clock.nowNs()) / NS_PER_MS;
}
