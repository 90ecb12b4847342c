import { listNodesWithClients } from '../../base/roles.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { poll } from '../../base/waits.ts';
import type { NodeId } from '../../contract/system.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { FaultContext } from '../fault-in-force.ts';
import { resolve } from '../targets/target.ts';
import { type StopSignal, sleepUntil } from '../wait.ts';
import type { ClientControl, ClientOrders } from './clients.ts';
import {
  type ConditionName,
  describeCondition,
  endSlowFill,
  waitForCondition,
} from './conditions.ts';
import { describeStep } from './describe-step.ts';
import { Pacer } from './pacer.ts';
import { RoundFaults } from './round-faults.ts';
import {
  type ClientsAction,
  DRAWN,
  faultActions,
  isHurried,
  type RepeatAction,
  type Scenario,
  type SequenceAction,
  type Step,
  stepNumbers,
  withRepeated,
} from './scenario.ts';

/** What the steps of one round need from their run. */
export interface RoundContext extends Omit<FaultContext, 'oldLeader' | 'round'>, ClientControl {
  /** Called with each background task. If one fails, the run fails. */
  readonly onBackground: (work: Promise<void>) => void;
}

/** Whether one round of a scenario went as described. */
export interface RoundRecord {
  /** From 1. */
  readonly round: number;
  /** What went wrong; null if nothing did. */
  readonly problem: string | null;
  /** Set if the round had no problem but was played blind, because it never saw this condition. */
  readonly unseen?: ConditionName;
  /** Set if the round has a problem, and the time for faults ran out before the round ended. */
  readonly isCutShort?: true;
  /** Set if the round is one of many different chains, so that the run does not depend on it. */
  readonly isOfTour?: true;
  /** The round's first steps, in the order in which they began. Missing for random faults. */
  readonly steps?: readonly StepRecord[];
}

/** What became of one step. */
export interface StepRecord {
  /** As users see it, such as `3.2`. */
  readonly number: string;
  /** What it did, in words. */
  readonly text: string;
  /** On the run's clock: when the step began to wait, and when it finished acting or gave up. */
  readonly startNs: number;
  readonly endNs: number;
  /** Whether its condition came true. Missing if it has none. */
  readonly wasMet?: boolean | undefined;
}

/** How long to wait for a condition if the step has no limit. */
const PATIENCE_MS = 10_000;
/** A round with `repeat` may have thousands of steps. */
const MAX_STEP_RECORDS = 100;

/** One round of a scenario: all of its steps once. */
export class Round {
  readonly #scenario: Scenario;
  readonly #stepNumbers: ReadonlyMap<Step, string>;
  readonly #number: number;
  readonly #faults: RoundFaults;
  readonly #context: RoundContext & { readonly areFaultsOver: () => boolean };
  readonly #startNs: number;
  /** When faults without a duration end. */
  readonly #endNs: number;
  readonly #background: Promise<void>[] = [];
  /** The work of each step that has gone to the background, until it is done. */
  readonly #detached = new Map<Step, Set<Promise<void>>>();
  readonly #detachedProblems = new Map<Step, string>();
  readonly #oldLeader = (): NodeId | null => this.#faults.oldLeader;
  /** Null until a step has steered the clients. */
  #orders: ClientOrders | null = null;
  #isOver = false;
  readonly #stepRecords: StepRecord[] = [];
  readonly #seen = new Set<ConditionName>();
  /** The condition that ended the round by not coming true. */
  missed: ConditionName | undefined;

  constructor(scenario: Scenario, number: number, context: RoundContext) {
    const { clock } = context.cluster;
    const { everyMs = Number.POSITIVE_INFINITY } = scenario;
    this.#scenario = scenario;
    this.#stepNumbers = stepNumbers(scenario.steps);
    this.#number = number;
    this.#context = { ...context, areFaultsOver: () => this.#faults.areAllOver };
    this.#startNs = clock.nowNs();
    this.#endNs = Math.min(this.#startNs + everyMs * NS_PER_MS, context.endNs);
    this.#faults = new RoundFaults({
      ...context,
      round: number,
      startNs: this.#startNs,
      onBackground: (work) => this.#inBackground(work),
    });
  }

  /** @param blindUnless as in `SequenceAction` */
  async run(blindUnless?: ConditionName): Promise<RoundRecord> {
    const { steps, expect } = this.#scenario;
    const { cluster, stop } = this.#context;
    const untimed = steps.filter(({ atMs }) => atMs === undefined);
    const first = await this.#lookAtRoles(untimed.length > 0 || expect.length > 0);
    this.#faults.oldLeader = first.leader?.node ?? null;
    this.#faults.oldFollowers = first.followers;
    const expectations = expect.map((name) => this.#expectation(name));
    const timed = this.#doTimed(steps.filter(({ atMs }) => atMs !== undefined));
    this.#inBackground(timed);
    let problem = await this.#doInTurn(untimed);
    await settled(timed);
    await this.#rejoin(steps);
    if (problem === null && this.#faults.isAnyOpenEnded) {
      await sleepUntil(cluster.clock, this.#endNs, stop);
    }
    await this.#faults.healOpenEnded();
    // The list may grow in this loop, because steps in the background start faults.
    for (let i = 0; i < this.#background.length; i++) await settled(this.#background[i]);
    this.#isOver = true;
    if (this.#orders !== null) this.#order({});
    // An earlier fault that had no effect may be why a later step failed.
    problem = this.#findFailedFault(withRepeated(untimed)) ?? problem ?? this.#findShortfall();
    for (const expectation of expectations) problem ??= await expectation;
    const records = this.#stepRecords.sort((a, b) => a.startNs - b.startNs);
    if (records.length === 0) return { round: this.#number, problem };
    const isCutShort = problem !== null && this.#whyOver() !== null;
    const unseen = problem === null && blindUnless && !this.#seen.has(blindUnless) && blindUnless;
    return {
      round: this.#number,
      problem,
      ...(unseen && { unseen }),
      ...(isCutShort && { isCutShort }),
      steps: records,
    };
  }

  /**
   * Observes the nodes at the start of the round. The current leader is the `old-leader` until a
   * fault hits another leader. Waits for a leader if steps may refer to it.
   */
  async #lookAtRoles(mayWait: boolean): Promise<ClusterSnapshot> {
    const { cluster, stop, endNs } = this.#context;
    const first = await ClusterSnapshot.of(cluster);
    if (first.leader === null && first.knowsRoles && mayWait) {
      await waitForCondition('a node leads', this.#context, () => null, endNs, stop);
      return await ClusterSnapshot.of(cluster);
    }
    return first;
  }

  async #expectation(name: Scenario['expect'][number]): Promise<string | null> {
    const { nodeNames, endNs } = this.#context;
    const isOver = () => this.#isOver || this.#context.stop.stopped;
    const stop: StopSignal = {
      get stopped() {
        return isOver();
      },
    };
    const wasObserved = await waitForCondition(name, this.#context, this.#oldLeader, endNs, stop);
    return wasObserved
      ? null
      : `expected, but never observed: ${describeCondition(name, nodeNames)}`;
  }

  /** Resolves when the last of these steps is done. */
  async #doTimed(steps: readonly Step[]): Promise<void> {
    const begun: Promise<void>[] = [];
    const begin = (step: Step) => {
      const work = this.#do(step).then(() => undefined);
      this.#inBackground(work);
      begun.push(settled(work));
      return settled(work);
    };
    const sorted = steps.toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0));
    if (this.#scenario.followsCluster) {
      const maxLeadMs = isHurried(this.#scenario) ? Infinity : 0;
      const round = { faults: this.#faults, startNs: this.#startNs, maxLeadMs, begin };
      await new Pacer({ ...this.#context, ...round }).play(sorted);
    } else {
      const { standstills } = this.#context;
      const earlierNs = standstills?.prolongedNs ?? 0;
      for (const step of sorted) {
        const dueNs = this.#startNs + (step.atMs ?? 0) * NS_PER_MS;
        await this.#sleepUntil(dueNs);
        if (standstills && (standstills.current || standstills.prolongedNs > earlierNs))
          await standstills.postpone(dueNs, earlierNs);
        void begin(step);
      }
    }
    await Promise.all(begun);
  }

  async #doInTurn(steps: readonly Step[]): Promise<string | null> {
    for (const step of steps) {
      const over = this.#whyOver();
      if (over === null && step.isInBackground) {
        this.#detach(step);
        continue;
      }
      const problem = over === null ? await this.#do(step) : this.#about(step, over);
      if (problem !== null) return problem;
    }
    return null;
  }

  #detach(step: Step): void {
    const open = this.#detached.get(step) ?? new Set();
    this.#detached.set(step, open);
    const work: Promise<void> = this.#do(step).then((problem) => {
      if (problem !== null) this.#detachedProblems.set(step, problem);
      open.delete(work);
    });
    open.add(work);
    this.#inBackground(work);
  }

  /** Waits for any of these steps that are running in the background. */
  async #rejoin(steps: readonly Step[]): Promise<void> {
    // A step is listed before its inner steps, so it has started them all before we wait for them.
    for (const step of withRepeated(steps))
      for (const work of this.#detached.get(step) ?? []) await settled(work);
  }

  async #repeat({ times, steps }: RepeatAction): Promise<string | null> {
    for (let i = 0; i < times; i++) {
      const problem = await this.#doInTurn(steps);
      if (problem !== null) return problem;
    }
    return null;
  }

  async #doSequence(sequence: SequenceAction): Promise<string | null> {
    const orders = this.#orders;
    const problem = await this.#doInTurn(sequence.steps);
    await this.#rejoin(sequence.steps);
    await this.#faults.finish(faultActions(sequence));
    if (withRepeated(sequence.steps).some(({ action }) => action?.type === 'clients'))
      this.#order(orders ?? {});
    return problem;
  }

  #findFailedFault(steps: readonly Step[]): string | null {
    for (const step of steps) {
      const { action } = step;
      const failure = action?.type === 'fault' ? this.#faults.findFailure(action) : null;
      const problem =
        failure === null ? this.#detachedProblems.get(step) : this.#about(step, failure);
      if (problem !== undefined) return problem;
    }
    return null;
  }

  /**
   * Finds a fault that ended before the writes of its `until`. Chains and other random faults are
   * exempt. They are recognised as timed steps that follow the cluster or are sequences.
   */
  #findShortfall(): string | null {
    const { steps, followsCluster } = this.#scenario;
    const isRandom = ({ atMs, action }: Step) =>
      atMs !== undefined && (followsCluster || action?.type === 'sequence');
    for (const step of withRepeated(steps.filter((candidate) => !isRandom(candidate)))) {
      const shortfall = step.action?.type === 'fault' && this.#faults.findShortfall(step.action);
      if (shortfall) return this.#about(step, shortfall);
    }
    return null;
  }

  #about(step: Step, problem: string): string {
    return `step ${this.#stepNumbers.get(step)}: ${problem}`;
  }

  /** Returns why the step was not done; null if it was. */
  async #do(step: Step): Promise<string | null> {
    const { action, waitUntil, isExpected, limitMs } = step;
    const startNs = this.#nowNs();
    const wasMet = await this.#wait(step);
    const isMissed = wasMet === false && (isExpected || limitMs === undefined);
    if (isMissed) this.missed ??= waitUntil;
    const neverObserved =
      isMissed && waitUntil
        ? `never observed: ${describeCondition(waitUntil, this.#context.nodeNames)}`
        : null;
    if (action?.type === 'fault' && this.#context.cluster.hasFailingStarts)
      await this.#awaitStarts();
    const problem = neverObserved ?? (action === undefined ? null : this.#whyOver());
    if (problem !== null) {
      if (action?.type === 'fault') this.#faults.skip(action, problem);
      this.#record(step, startNs, wasMet, true);
      return this.#about(step, problem);
    }
    if (action !== undefined && 'steps' in action) this.#record(step, startNs, wasMet);
    if (action?.type === 'repeat') return await this.#repeat(action);
    if (action?.type === 'sequence') return await this.#doSequence(action);
    const failure = action?.type === 'fault' ? await this.#faults.inject(action) : null;
    if (action?.type === 'clients') await this.#steer(action);
    if (action?.type === 'heal') await this.#faults.heal(action);
    this.#record(step, startNs, wasMet);
    return failure === null ? null : this.#about(step, failure);
  }

  /**
   * Records a step, except in a drawn scenario, where no user wrote the steps or needs their
   * results.
   */
  #record(step: Step, startNs: number, wasMet: boolean | undefined, isGivenUp = false): void {
    if (this.#scenario.name === DRAWN || this.#stepRecords.length >= MAX_STEP_RECORDS) return;
    const number = this.#stepNumbers.get(step) ?? '';
    const what = step.action?.type === 'fault' ? this.#faults.describe(step.action) : undefined;
    const names = this.#context.nodeNames;
    const text = describeStep(step, { names, numbers: this.#stepNumbers, isGivenUp, what });
    this.#stepRecords.push({ number, text, startNs, endNs: this.#nowNs(), wasMet });
  }

  #nowNs(): number {
    return this.#context.cluster.clock.nowNs() - this.#context.runStartNs;
  }

  /** Waits as long as the step says. Returns whether its condition held, if it has one. */
  async #wait({ waitUntil, limitMs, isExpected, waitMs = 0 }: Step): Promise<boolean | undefined> {
    const { cluster, stop, endNs } = this.#context;
    const { clock } = cluster;
    let holds: boolean | undefined;
    if (waitUntil !== undefined) {
      const untilNs = Math.min(clock.nowNs() + (limitMs ?? PATIENCE_MS) * NS_PER_MS, endNs);
      const end = this.#orders?.fill ? endSlowFill(waitUntil, this.#context, untilNs) : stop;
      holds = await waitForCondition(waitUntil, this.#context, this.#oldLeader, untilNs, end);
      if (holds) this.#seen.add(waitUntil);
      if (!holds && (isExpected || limitMs === undefined)) return false;
    }
    if (waitMs > 0) await this.#sleepUntil(clock.nowNs() + waitMs * NS_PER_MS);
    return holds;
  }

  /** Waits while nodes keep failing to start, because another fault would excuse those failures. */
  async #awaitStarts(): Promise<void> {
    const { cluster } = this.#context;
    await poll(() => !cluster.hasFailingStarts, {
      time: cluster.clock,
      isOver: () => this.#whyOver() !== null,
    });
  }

  /** Waits until `untilNs`, but not longer than the fault phase. */
  async #sleepUntil(untilNs: number): Promise<void> {
    const { cluster, stop, endNs } = this.#context;
    await sleepUntil(cluster.clock, Math.min(untilNs, endNs), stop);
  }

  /** Why no more steps can be done; null if they can. */
  #whyOver(): string | null {
    const { cluster, stop, endNs } = this.#context;
    if (stop.stopped) return 'the run ended first';
    return cluster.clock.nowNs() < endNs ? null : 'the fault phase was over';
  }

  async #steer({ type, avoid, only, ...work }: ClientsAction): Promise<void> {
    const { nodes } = this.#context.cluster;
    if (avoid === undefined && only === undefined) return this.#order(work);
    const scene = await this.#faults.scene();
    const avoided = avoid === undefined ? [] : resolve(avoid, scene);
    const asked = only === undefined ? nodes : resolve(only, scene);
    this.#order({
      nodes: listNodesWithClients(scene, asked).filter((node) => !avoided.includes(node)),
      ...work,
    });
  }

  #order(orders: ClientOrders): void {
    this.#orders = orders;
    this.#context.steerClients(orders);
  }

  #inBackground(work: Promise<void>): void {
    this.#background.push(work);
    this.#context.onBackground(work);
  }
}

async function settled(work: Promise<void> | undefined): Promise<void> {
  await work?.catch(() => undefined);
}
