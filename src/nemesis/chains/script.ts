import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { isVolatile } from '../../base/roles.ts';
import type { Until } from '../faults/fault-type.ts';
import { type FaultBody, isKill, isRequest } from '../faults/list.ts';
import type { ConditionName } from '../scenario/conditions.ts';
import type { Action, HealAction, Load, Step } from '../scenario/scenario.ts';
import { mayHit } from '../targets/clock-profiles.ts';
import { getTarget } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';
import type { ChainOptions } from './chain-options.ts';

/**
 * A few faults that belong together: the load of the clients, and steps without any nesting, each
 * with its own wait.
 */
export interface Chain {
  /** Set if it is a round of this classic. */
  readonly name?: string;
  /** As in `SequenceAction`. */
  readonly blindUnless?: ConditionName | undefined;
  readonly load: Load;
  readonly steps: readonly Step[];
}

/** How many election timeouts a step waits for an event. */
export const PATIENCE = 6;
/** In a shorter time, the effect of a fault cannot be measured. */
export const MIN_FAULT_MS = 300;
/** A wait for writes ends even if the store takes fewer than one in this time. */
const SLOWEST_WRITE_MS = 10;

/** How long a fault lasts, and whether the next step waits until it is in force. */
interface FaultTiming {
  /** Default: until it is healed */
  readonly forMs?: number | undefined;
  readonly until?: Until | undefined;
  /**
   * Default: only for a request to the store, because the next step may be what its answer needs
   */
  readonly isInBackground?: boolean;
}

/** Writes down one chain. Each wait becomes a part of the step that follows it. */
export class ChainScript {
  readonly chainOptions: ChainOptions;
  readonly random: Random;
  readonly #name: string;
  readonly #steps: Step[] = [];
  #firstLoad: Load;
  #load: Load;
  #wait: Step = {};
  /** A step in the background holds up no other, so the next step has its wait too. */
  #isWaitShared = false;
  #faults = 0;
  /** If the data is only in memory: the one node that this chain may kill. */
  #mortal: Target | undefined;

  /** @param number of the chain in its run. The ids of its faults begin with it: `c3f1` */
  constructor(number: number, chainOptions: ChainOptions, random: Random) {
    this.#name = `c${number}`;
    this.chainOptions = chainOptions;
    this.random = random;
    this.#load = chainOptions.fitLoad({});
    this.#firstLoad = this.#load;
  }

  steer(load: Load): void {
    this.#load = this.chainOptions.fitLoad(load);
    if (this.#steps.length === 0 && !this.#isWaiting) this.#firstLoad = this.#load;
    else this.#add({ type: 'clients', ...this.#load });
  }

  wait(ms: number): void {
    this.#wait = { ...this.#wait, waitMs: (this.#wait.waitMs ?? 0) + ms };
  }

  waitUntil(waitUntil: ConditionName, limitMs: number = this.chainOptions.toMs(PATIENCE)): void {
    if (this.#wait.waitUntil) this.#add({ type: 'clients', ...this.#load });
    this.#wait = { ...(!this.#isWaitShared && this.#wait), waitUntil, limitMs };
  }

  /**
   * Waits for a condition once all earlier waits are over.
   *
   * @param isExpected whether the chain ends if the condition does not come true
   */
  waitNext(waitUntil: ConditionName, limitMs: number, isExpected: boolean): void {
    // Repeating the load would aim it at whoever leads by then.
    if (this.#isWaiting && !this.#isWaitShared) this.#steps.push(this.#wait);
    this.#wait = { waitUntil, limitMs, ...(isExpected && { isExpected }) };
  }

  waitForWrites(writes: number): void {
    this.waitUntil(`${writes} writes succeed`, this.findLimitMs(writes));
  }

  /** Waits until a node has served a client, or else for about as long. */
  waitForAnswer(node: NodeId, limitMs?: number): void {
    const { avoid, rate } = this.#load;
    if (this.chainOptions.isAsked(node) && avoid === undefined && rate !== 0)
      this.waitUntil(`n${node} serves`, limitMs);
    else this.wait(this.chainOptions.toMs(1));
  }

  /** How long a store gets for so many writes. */
  findLimitMs(writes: number): number {
    return this.chainOptions.toMs(PATIENCE) + writes * SLOWEST_WRITE_MS;
  }

  /** Begins a fault, and returns its id. */
  begin(
    fault: FaultBody,
    { forMs, until, isInBackground = isRequest(fault) }: FaultTiming = {},
  ): string {
    const id = `${this.#name}f${++this.#faults}`;
    const length = {
      ...(forMs && { forMs: Math.max(MIN_FAULT_MS, forMs) }),
      ...(until && { until }),
    };
    this.#add({ type: 'fault', id, fault: this.#spareMemory(fault), ...length }, isInBackground);
    return id;
  }

  /**
   * Unless it is in the background, the next step waits until the nodes of the fault answer again.
   */
  heal(id: string, isInBackground = false): void {
    this.#add({ type: 'heal', what: id }, isInBackground);
  }

  /** Heals only some links of a fault. */
  healLinks(id: string, links: NonNullable<HealAction['links']>): void {
    this.#add({ type: 'heal', what: id, links });
  }

  finish(): Chain {
    const isOwned = this.#isWaitShared && this.#steps.at(-1)?.waitMs === this.#wait.waitMs;
    if (this.#isWaiting && !isOwned) this.steer({});
    return { load: this.#firstLoad, steps: this.#steps };
  }

  get #isWaiting(): boolean {
    return Object.keys(this.#wait).length > 0;
  }

  #add(action: Action, isInBackground = false): void {
    this.#steps.push({ ...this.#wait, ...(isInBackground && { isInBackground }), action });
    this.#isWaitShared = isInBackground;
    if (!isInBackground) this.#wait = {};
  }

  /** Keeps a chain from killing a majority of replicas that have no disk, at once or in turn. */
  #spareMemory(fault: FaultBody): FaultBody {
    const { system, plan, replicas } = this.chainOptions;
    const target = getTarget(fault);
    if (target === null || !isKill(fault) || !isVolatile(system, plan.nodes)) return fault;
    const isSafe =
      typeof target === 'object' && !isVolatile(system, plan.nodes, mayHit(target, []));
    this.#mortal ??= isSafe
      ? target
      : { node: this.chainOptions.findNode(target) ?? this.random.pick(replicas) };
    const [node = 1] = mayHit(this.#mortal, []);
    return { ...fault, target: isRequest(fault) ? { node } : this.#mortal } as FaultBody;
  }
}

/** The chain as one step of a scenario. */
export function toSequence({ name, blindUnless, load, steps }: Chain): Step {
  const first = { action: { type: 'clients', ...load } } as const;
  return {
    action: {
      type: 'sequence',
      ...(name && { name }),
      ...(blindUnless && { blindUnless }),
      steps: [first, ...steps],
    },
  };
}

/**
 * Estimates a chain's length from half of each wait's limit. It adds up faults even if they overlap,
 * which leaves time for nodes to start.
 */
export function guessLengthMs({ steps }: Chain): number {
  const healed = steps.flatMap(({ action }) => (action?.type === 'heal' ? action.what : []));
  return steps.reduce((sum, { waitUntil, waitMs = 0, limitMs = 0, action }) => {
    const { forMs = 0, until } =
      action?.type === 'fault' && !healed.includes(action.id) ? action : {};
    return (
      sum +
      waitMs +
      (waitUntil === 'all faults are over' && action?.type !== 'heal' ? 0 : limitMs / 2) +
      (until ? forMs / 2 : forMs)
    );
  }, 0);
}
