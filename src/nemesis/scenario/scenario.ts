import type { RunNeeds } from '../../contract/run-options.ts';
import type { NodeId } from '../../contract/system.ts';
import type { ChainOrders } from '../../contract/tried.ts';
import type { SkewWay, Until } from '../faults/fault-type.ts';
import type { LinkChoice } from '../faults/links/choice.ts';
import type { Fault, FaultBody, FaultKind } from '../faults/list.ts';
import type { Target } from '../targets/target.ts';
import type { ConditionName } from './conditions.ts';

/** The name of a scenario that the seed has chosen. */
export const DRAWN = 'drawn';

/** What happens to a cluster during a run: chosen at random, or written by a user. */
export interface Scenario {
  readonly name: string;
  /** A sentence for `--help` and the report. */
  readonly about?: string | undefined;
  /** The bugs and papers behind the scenario: a URL for each title. */
  readonly sources?: Readonly<Record<string, string>> | undefined;
  /**
   * Whether the scenario is played as a classic: its times are scaled from an election timeout of 1
   * s, the seed varies its rounds, and a round that misses its situation makes the next one wait
   * longer.
   */
  readonly isClassic?: boolean | undefined;
  readonly run?: RunNeeds | undefined;
  /** The steps run again after this time, until the fault phase is over. Default: they run once. */
  readonly everyMs?: number | undefined;
  /**
   * Whether faults that stop or isolate nodes wait until the store has recovered, which delays all
   * later times.
   */
  readonly followsCluster?: boolean | undefined;
  /** Whether every second round is faster or slower, by a factor that the seed draws. @internal */
  readonly variesTiming?: boolean | undefined;
  readonly steps: readonly Step[];
  /** Set if the run draws chains as it goes. Its stored scenario has them as steps. @internal */
  readonly chains?: ChainPlan | undefined;
  readonly majorities?: Majorities | undefined;
  /**
   * Conditions that must hold at some moment of each round. Otherwise, the round reports a problem.
   */
  readonly expect: readonly ConditionName[];
}

/** What is decided about the chains of a run before it starts. @internal */
export interface ChainPlan {
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  readonly electionTimeoutMs: number;
  /** One fault of each kind. A cluster that is prepared for these is prepared for any chain. */
  readonly faults: readonly FaultBody[];
  /** False if the user asked for these kinds, in which case each must have an effect. */
  readonly areKindsDrawn: boolean;
  /** Missing in a run that belongs to no night. */
  readonly orders?: ChainOrders | undefined;
  /** Set if all chains are rounds of this classic. */
  readonly classic?: { readonly file: Scenario; readonly rounds: number } | undefined;
  /** The classics that the run begins with, one round of each. */
  readonly tour?: TourPlan | undefined;
  /** How the run's clocks are skewed. Default: the seed chooses */
  readonly skew?: SkewWay | undefined;
  /** What clients do between chains, and what a chain may change. */
  readonly clients: {
    readonly usual: Load;
    readonly mayChangeRate: boolean;
    /** Whether the workload still works if its clients only read, or only write. */
    readonly mayChangeMix: boolean;
  };
}

/** The classics of a tour that a run can play. @internal */
export interface TourPlan {
  readonly files: readonly Scenario[];
  /** Whether the run has no other chains, because its runtime or its kinds of fault allow none. */
  readonly isAlone: boolean;
}

/** What clients do for a while. @internal */
export type Load = Omit<ClientsAction, 'type'>;

/**
 * After the last round, the store must serve without each of these minorities in turn.
 * @internal
 */
export interface Majorities {
  readonly by: 'crash' | 'partition' | 'pause';
  readonly without: readonly (readonly NodeId[])[];
  /**
   * Whether the leader is swapped with the first node of each minority that does not include it.
   */
  readonly leaders?: boolean | undefined;
}

/**
 * One step. It waits until its time, then until its condition holds, and then for `waitMs`. Then it
 * acts. A step without a time starts when the step before it is done.
 */
export interface Step {
  /** Starts at this time of the round, without waiting for other steps. */
  readonly atMs?: number | undefined;
  readonly waitUntil?: ConditionName | undefined;
  /**
   * Continues after this time even if the condition does not hold. Default: the round reports a
   * problem and ends.
   */
  readonly limitMs?: number | undefined;
  /** Whether the round reports a problem and ends if its condition does not hold by that limit. */
  readonly isExpected?: boolean | undefined;
  readonly waitMs?: number | undefined;
  /** Whether the next step begins without waiting for this one. @internal */
  readonly isInBackground?: boolean | undefined;
  /** Whether the step is played alone, before the other steps and the rollout begin. @internal */
  readonly isBeforeUpgrade?: boolean | undefined;
  readonly action?: Action | undefined;
}

export type Action = FaultAction | HealAction | ClientsAction | RepeatAction | SequenceAction;

/**
 * The step is done as soon as the fault is in force. The fault then lasts for `forMs`, until a step
 * heals it, or until the round ends.
 * @internal
 */
export interface FaultAction {
  readonly type: 'fault';
  readonly id: string;
  readonly forMs?: number | undefined;
  /** What ends the fault sooner. */
  readonly until?: Until | undefined;
  readonly fault: FaultBody;
  /** In a classic: the kinds that the seed may use instead, on the same target. */
  readonly substitutes?: readonly FaultKind[] | undefined;
}

/** The step that ends faults. @internal */
export interface HealAction {
  readonly type: 'heal';
  /** A kind of fault, the id of one, or `all`. */
  readonly what: string;
  /** Only links between these nodes heal. Default: all. */
  readonly links?: Pick<LinkChoice, 'from' | 'to'>;
}

/** Changes what clients do until the next such step, or until the round ends. @internal */
export interface ClientsAction {
  readonly type: 'clients';
  /** Clients send no requests to these nodes. */
  readonly avoid?: Target | undefined;
  /** Clients send requests only to these nodes. */
  readonly only?: Target | undefined;
  /** Operations per second, of all clients together. */
  readonly rate?: number | undefined;
  /** The percentages of clients that only write and that only read. The others do both. */
  readonly writers?: number | undefined;
  readonly readers?: number | undefined;
  /**
   * This many clients (at most half of all) do nothing but probe the old and the new leader after a
   * leader change.
   */
  readonly scouts?: number | undefined;
  /** The percentage of clients that wait through a failover. */
  readonly patient?: number | undefined;
  /** The percentage of changes that are deletes, if the client has that function. */
  readonly deletes?: number | undefined;
  /** The roaming watcher resumes at most this many events back. */
  readonly rewind?: number | undefined;
  /** As in `ClientOrders`. */
  readonly fill?: boolean | undefined;
}

/** Does some steps several times, one after the other. They have no `atMs`. @internal */
export interface RepeatAction {
  readonly type: 'repeat';
  readonly times: number;
  readonly steps: readonly Step[];
}

/**
 * Steps that belong together, one after the other. They have no `atMs`. After the last step, or a
 * step that fails, their faults without a duration are healed. When all the faults are over,
 * clients return to their earlier behaviour.
 * @internal
 */
export interface SequenceAction {
  readonly type: 'sequence';
  /** Set if the sequence is one round of the classic with this name. */
  readonly name?: string | undefined;
  /** Such a round is played blind, unless one of its steps sees this condition. */
  readonly blindUnless?: ConditionName | undefined;
  readonly steps: readonly Step[];
}

/** Makes a scenario from faults with fixed times. */
export function timedScenario(name: string, faults: readonly Fault[]): Scenario {
  const steps = faults.map(({ id, atMs, forMs, until, ...fault }) => ({
    atMs,
    action: { type: 'fault', id, forMs, ...(until && { until }), fault } as const,
  }));
  return { name, steps, expect: [] };
}

/** The steps that a step repeats, or that form its sequence. */
export function listInner({ action }: Step): readonly Step[] {
  return action !== undefined && 'steps' in action ? action.steps : [];
}

/** The name of the classic if the step is a round of one. Otherwise undefined. */
export function nameClassic({ action }: Step): string | undefined {
  return action?.type === 'sequence' ? action.name : undefined;
}

/** As in `SequenceAction`. */
export function getBlindUnless({ action }: Step): ConditionName | undefined {
  return action?.type === 'sequence' ? action.blindUnless : undefined;
}

/** These steps, each followed by its inner steps. */
export function withRepeated(steps: readonly Step[]): readonly Step[] {
  return steps.flatMap((step) => [step, ...withRepeated(listInner(step))]);
}

/** The same steps, with all their times multiplied. */
export function scaleSteps(steps: readonly Step[], factor: number): readonly Step[] {
  const scale = (ms: number | undefined) => ms && Math.ceil(ms * factor);
  const scaleAction = (action: Action): Action => {
    if ('steps' in action) return { ...action, steps: scaleSteps(action.steps, factor) };
    return action.type === 'fault' ? { ...action, forMs: scale(action.forMs) } : action;
  };
  return steps.map((step) => ({
    ...step,
    atMs: scale(step.atMs),
    limitMs: scale(step.limitMs),
    waitMs: scale(step.waitMs),
    action: step.action && scaleAction(step.action),
  }));
}

/** All faults that a cluster must be prepared for. */
export function listPlannedFaults(
  scenario: Scenario,
): readonly Pick<FaultAction, 'id' | 'fault'>[] {
  const later = scenario.chains?.faults.map((fault) => ({ id: fault.kind, fault })) ?? [];
  return [...faultActions(scenario), ...later];
}

/** The steps that inject faults. */
export function faultActions({ steps }: Pick<Scenario, 'steps'>): readonly FaultAction[] {
  return withRepeated(steps).flatMap(({ action }) => (action?.type === 'fault' ? [action] : []));
}

/**
 * Whether a scenario skips ahead whenever the store serves again. It may then have more steps than
 * its run has time for.
 */
export function isHurried(scenario: Scenario): boolean {
  return scenario.followsCluster === true && faultActions(scenario).some(({ until }) => until);
}

/** The number of each step, as users see it. Step `3.2` is the second one within step 3. */
export function stepNumbers(steps: readonly Step[], prefix = ''): ReadonlyMap<Step, string> {
  return new Map(
    steps.flatMap((step, i) => {
      const number = `${prefix}${i + 1}`;
      return [[step, number] as const, ...stepNumbers(listInner(step), `${number}.`)];
    }),
  );
}

/** When a timed step and its fault are over. */
export function findEndMs({ atMs = 0, limitMs = 0, waitMs = 0, action }: Step): number {
  return atMs + limitMs + waitMs + ((action?.type === 'fault' && action.forMs) || 0);
}
