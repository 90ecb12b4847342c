/** Turns the file of a classic into one round for one store. */
import type { NodeId } from '../../base/network.ts';
import { getTraits } from '../../contract/runtime.ts';
import { MAX_MISSES } from '../../contract/tried.ts';
import { drawMagnitude, type MagnitudeRange } from '../chains/chain-options.ts';
import { type Chain, type ChainScript, PATIENCE } from '../chains/script.ts';
import { minoritySize } from '../changes/member-operator.ts';
import {
  type FaultBody,
  type FaultKind,
  getKind,
  isPlainStop,
  selectKinds,
} from '../faults/list.ts';
import { type ConditionName, findMissingEvidence } from '../scenario/conditions.ts';
import {
  type FaultAction,
  type HealAction,
  type Scenario,
  type Step,
  withRepeated,
} from '../scenario/scenario.ts';
import { TARGET_FIELDS } from '../targets/fault-aim.ts';
import { aimAt, isRole, type Target } from '../targets/target.ts';
import { hasFaults, listKinds, substitute } from './library.ts';

/** The files are written for this election timeout. */
const WRITTEN_ELECTION_MS = 1000;
/** The factors for the delays of a varied round. Many must outlast a timeout, or must not. */
const VARIATION: MagnitudeRange = [0.75, 1.4];
/** In election timeouts: between two faults that heal, and how long an ending keeps a node down. */
const HEALING_GAP: MagnitudeRange = [0.02, 1];
const DOWN: MagnitudeRange = [0.3, 1];

const LEADER: ConditionName = 'a node leads';
const SNAPSHOT: ConditionName = 'a snapshot is being sent';

/** The kinds of fault with which a varied round may end. */
export const ENDING_KINDS: readonly FaultKind[] = selectKinds(
  (type) => isPlainStop(type) && type.restartsNodes,
);

/** How one round differs from the others. */
export interface RoundOrders {
  /** If the store does not say who leads: the position of the replica that is taken for it. */
  readonly turn: number;
  /** Whether the seed varies its delays, its kinds, its order of healing and its ending. */
  readonly isVaried?: boolean;
  /** The factor for its limits. Default: 1 */
  readonly patience?: number;
}

/** The factor for the limits of a round: each miss before it doubles them, up to a bound. */
export function findPatience(misses: number): number {
  return 2 ** Math.min(misses, MAX_MISSES - 1);
}

/** Writes one round. It heals all its faults, and its store must be able to play it. */
export function writeRound(file: Scenario, script: ChainScript, orders: RoundOrders): Chain {
  const writer = new RoundWriter(file, script, orders);
  for (const step of file.steps) writer.write(step);
  if (hasFaults(file)) writer.end();
  return { ...script.finish(), name: file.name, blindUnless: writer.blindUnless };
}

/** Writes the steps of a file with the nodes, the times and the kinds of one round. */
class RoundWriter {
  /** As in `SequenceAction`. */
  blindUnless: ConditionName | undefined;
  readonly #script: ChainScript;
  readonly #orders: RoundOrders;
  readonly #knowsLeader: boolean;
  /** A classic without faults has no election to wait for, so it keeps its times in real time. */
  readonly #keepsTimes: boolean;
  /** The nodes that play a role, if a run cannot find them by itself. */
  readonly #cast: Readonly<Record<string, Target>>;
  /** Other conditions for some steps, or none. */
  readonly #conditions: ReadonlyMap<Step, ConditionName | undefined>;
  /** The faults that no step has healed, by their ids in the round. */
  readonly #open = new Map<string, FaultAction>();

  constructor(file: Scenario, script: ChainScript, orders: RoundOrders) {
    const { system, replicas, leader } = script.chainOptions;
    this.#script = script;
    this.#orders = orders;
    this.#knowsLeader = system.evidence.has('leader');
    this.#keepsTimes = !hasFaults(file) && !getTraits(system).hasVirtualTime;
    const first = leader ?? replicas[orders.turn % replicas.length] ?? 1;
    this.#cast = castRoles(first, replicas, this.#knowsLeader);
    this.#conditions = countWritesAsSnapshots(file, system.snapshotWrites);
  }

  write(step: Step): void {
    const script = this.#script;
    const { isExpected, limitMs, waitMs, action } = step;
    const waitUntil = this.#conditions.has(step) ? this.#conditions.get(step) : step.waitUntil;
    if (waitUntil) this.#waitFor(waitUntil, limitMs, isExpected);
    if (waitMs) script.wait(this.#vary(waitMs));
    if (action?.type === 'clients') script.steer(this.#recast(action, ['avoid', 'only']));
    else if (action?.type === 'heal') this.#heal(action, step.isInBackground);
    else if (action?.type === 'fault') this.#begin(action);
    else if (action !== undefined) {
      for (let left = action.type === 'repeat' ? action.times : 1; left > 0; left--)
        for (const inner of action.steps) this.write(inner);
    }
  }

  /** Heals what is left. Then clients only read, so that nothing overwrites a loss. */
  end(): void {
    const script = this.#script;
    const { chainOptions, random } = script;
    this.#heal({ type: 'heal', what: 'all' });
    const target = this.#cast['old-leader'] ?? 'old-leader';
    const kills = ENDING_KINDS.map((kind) => ({ kind, target }) as FaultBody).filter(
      (fault) => listKinds({ fault }, chainOptions).length > 0,
    );
    const endings = ['reads', 'silence', 'writes', ...kills] as const;
    const ending = this.#orders.isVaried ? random.pick(endings) : 'reads';
    if (ending !== 'reads') {
      script.steer(ending === 'writes' ? { writers: 100 } : { rate: 0 });
      script.wait(chainOptions.drawMs(random, DOWN));
    }
    if (typeof ending === 'object') {
      const id = script.begin(ending);
      script.wait(chainOptions.drawMs(random, DOWN));
      script.heal(id);
    }
    script.steer({ readers: 100 });
    script.wait(chainOptions.toMs(0.5));
  }

  #waitFor(written: ConditionName, writtenMs: number | undefined, isExpected = false): void {
    const script = this.#script;
    const { patience = 1 } = this.#orders;
    const writes = Number.parseInt(written, 10);
    const missing = findMissingEvidence(written, script.chainOptions.system.evidence);
    // A store need not have snapshots, so a round without one is blind and has not gone wrong.
    const mayStayUnseen = missing !== undefined || written === SNAPSHOT;
    if (isExpected && mayStayUnseen) this.#markBlind(missing === 'leader' ? LEADER : written);
    // Only a successor can take a write while the leader is away.
    if (missing !== undefined && written !== 'another node leads') return;
    const condition = missing === undefined ? written : 'a write succeeds';
    // Any node may answer then, so the one that is meant gets some time.
    if (condition === 'an operation succeeds' && !script.chainOptions.canChooseNodes)
      script.wait(script.chainOptions.toMs(1));
    const usualMs = Number.isNaN(writes)
      ? script.chainOptions.toMs(PATIENCE)
      : script.findLimitMs(writes);
    const limitMs = patience * (writtenMs === undefined ? usualMs : this.#scale(writtenMs));
    script.waitNext(condition, limitMs, isExpected && condition !== SNAPSHOT);
  }

  /** A snapshot may still be seen, so any other reason to be blind comes first. */
  #markBlind(unless: ConditionName): void {
    if ((this.blindUnless ?? SNAPSHOT) === SNAPSHOT) this.blindUnless = unless;
  }

  #begin(action: FaultAction): void {
    const { chainOptions, random } = this.#script;
    const { fault, forMs, until } = action;
    const kinds = listKinds(action, chainOptions);
    const kind = (this.#orders.isVaried ? random.pick(kinds) : kinds[0]) ?? getKind(fault);
    const aimed = this.#recast(substitute(fault, kind), TARGET_FIELDS);
    const body = {
      ...aimed,
      ...('latency' in aimed && { latency: this.#vary(aimed.latency) }),
      ...('lag' in aimed && aimed.lag && { lag: this.#vary(aimed.lag) }),
      ...('split' in aimed && aimed.split && { order: this.#orderSplit() }),
    };
    const id = this.#script.begin(body, { forMs: forMs && this.#vary(forMs), until });
    this.#open.set(id, action);
  }

  /** A `split` leaves the first leader of the round with the majority. */
  #orderSplit(): readonly NodeId[] {
    const { chainOptions, random } = this.#script;
    const others = chainOptions.replicas.filter((node) => !chainOptions.followers.includes(node));
    return [...random.shuffle(chainOptions.followers), ...others];
  }

  #heal({ what, links }: HealAction, isInBackground = false): void {
    const script = this.#script;
    const { chainOptions, random } = script;
    const { isVaried } = this.#orders;
    const ids = [...this.#open]
      .filter(([, { id, fault }]) => [id, getKind(fault), 'all'].includes(what))
      .map(([id]) => id);
    for (const [at, id] of (isVaried ? random.shuffle(ids) : ids).entries()) {
      if (isVaried && at > 0) script.wait(chainOptions.drawMs(random, HEALING_GAP));
      if (links) script.healLinks(id, this.#recast(links, TARGET_FIELDS));
      else {
        script.heal(id, isInBackground);
        this.#open.delete(id);
      }
    }
  }

  #recast<T extends object>(owner: T, fields: readonly string[]): T {
    const hasRole = Object.entries(owner).some(
      ([field, value]) => fields.includes(field) && isRole(value),
    );
    if (hasRole && !this.#knowsLeader) this.#markBlind(LEADER);
    const entries = Object.entries(owner).map(([field, value]) => [
      field,
      (fields.includes(field) && typeof value === 'string' && this.#cast[value]) || value,
    ]);
    return Object.fromEntries(entries);
  }

  #vary(ms: number): number {
    const { random } = this.#script;
    const isVaried = this.#orders.isVaried && !this.#keepsTimes;
    return this.#scale(isVaried ? ms * drawMagnitude(random, VARIATION) : ms);
  }

  #scale(ms: number): number {
    return this.#keepsTimes ? ms : this.#script.chainOptions.toMs(ms / WRITTEN_ELECTION_MS);
  }
}

/**
 * If a store states after how many writes a node needs a snapshot, the last wait for writes before
 * an expected snapshot gets that number, and stands for the snapshot.
 */
function countWritesAsSnapshots(
  file: Scenario,
  snapshotWrites: number | undefined,
): ReadonlyMap<Step, ConditionName | undefined> {
  const conditions = new Map<Step, ConditionName | undefined>();
  if (snapshotWrites === undefined) return conditions;
  let absence: Step | undefined;
  for (const step of withRepeated(file.steps).filter(({ isExpected }) => isExpected)) {
    if (step.waitUntil?.endsWith(' writes succeed')) absence = step;
    if (step.waitUntil === SNAPSHOT && absence !== undefined)
      conditions.set(absence, `${snapshotWrites} writes succeed`).set(step, undefined);
  }
  return conditions;
}

/**
 * Roles stay roles where they can, so that a replay fits whoever leads then. But with five nodes or
 * more, one follower changes no majority, so each of the two stands for a minority.
 */
function castRoles(
  leader: NodeId,
  replicas: readonly NodeId[],
  knowsLeader: boolean,
): Readonly<Record<string, Target>> {
  const size = minoritySize(replicas.length);
  if (knowsLeader && size <= 1) return {};
  const others = replicas.filter((node) => node !== leader);
  const [first, second] = [aimAt(others.slice(0, size)), aimAt(others.slice(-size))];
  return {
    follower: first,
    'old-follower': first,
    'other-follower': second,
    ...(!knowsLeader && { leader: { node: leader }, 'old-leader': { node: leader } }),
  };
}
