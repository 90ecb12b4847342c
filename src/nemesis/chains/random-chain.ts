import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import type { ChainEvent, Pair } from '../../contract/pairs.ts';
import { RARE_POINT } from '../faults/disks/stalled-disk.ts';
import type { Body, FaultKind } from '../faults/list.ts';
import type { Load, Step } from '../scenario/scenario.ts';
import { getTarget } from '../targets/fault-aim.ts';
import type { Target } from '../targets/target.ts';
import { aimAt } from '../targets/target.ts';
import type { Range } from './repertoire.ts';
import { drawMagnitude, type Repertoire } from './repertoire.ts';
import { MIN_FAULT_MS, PATIENCE, type Script } from './script.ts';

const MAX_STEPS = 5;
const DELAY: Range = [0.01, 2];
const LENGTH: Range = [0.2, 4];
const ABSENCE: Range = [0.5, PATIENCE];
/** The latency that holds a moment open. A node needs several calls or messages to get through one. */
const DRAG: Range = [0.03, 1];
/** Few clients reach this rate, so each works without a pause. */
export const MAX_CHAIN_RATE = 1000;
const RATE: Range = [30, MAX_CHAIN_RATE];
/** A tenth more than the limits of stock configurations. */
const USUAL_SNAPSHOT_WRITES = [1100, 1100, 1100, 5500, 11_000];
/** An absence lasts until a snapshot is due so rarely that this costs fewer writes than these on average. */
const WRITES_PER_ABSENCE = 1500;
/** Such an absence ends even if the store takes fewer writes than one in this time. */
const SLOWEST_WRITE_MS = 10;
/** How long it takes to set a trap. */
const ARMING_MS = 100;

/**
 * Draws one chain: a favoured node, a load, and two to five steps. A step is a fault at an event, or the
 * fault that brings about this event.
 */
export class RandomChain {
  readonly #random: Random;
  readonly #can: Repertoire;
  readonly #script: Script;
  readonly #choosePair: (event?: ChainEvent) => Pair;
  readonly #favoured: { readonly node: NodeId };
  readonly #absence: FaultKind | undefined;
  /** Whether clients first only write, and then only read. So nothing overwrites a loss, or makes a node sync. */
  readonly #fallsQuiet: boolean;
  readonly #length: number;
  #load: Load;
  #steps = 0;
  /** The id of the last fault, if it keeps the favoured node away. Its return then costs no further step. */
  #away: string | undefined;

  /** @param choosePair called for each step that is free to be anything */
  constructor(
    random: Random,
    can: Repertoire,
    script: Script,
    choosePair: (event?: ChainEvent) => Pair,
  ) {
    this.#random = random;
    this.#can = can;
    this.#script = script;
    this.#choosePair = choosePair;
    this.#favoured = { node: random.pick(can.replicas) };
    this.#absence = random.shuffle(can.absences)[0];
    this.#fallsQuiet = can.plan.clients.mayChangeMix && random.chance(40);
    // Recovery takes as long after a short chain.
    this.#length = Math.min(MAX_STEPS, random.between(2, 8));
    this.#load = this.#drawLoad();
  }

  write(): void {
    const script = this.#script;
    script.add(this.#can.steer(this.#load));
    script.group(() => {
      while (this.#steps < this.#length) this.#addStep();
      // A trap may still wait for a write.
      if (!script.tries.some(({ event }) => event === 'rare disk call')) this.#fallQuiet();
    });
    if (!this.#fallsQuiet) return;
    this.#load = { readers: 100, rate: MAX_CHAIN_RATE };
    script.add(this.#can.steer(this.#load));
    script.add({ ...this.#awaitAnswer(), waitMs: this.#can.toMs(0.5) });
  }

  #drawLoad(): Load {
    const random = this.#random;
    const target = this.#favoured;
    return {
      // Without any request, a term or a log file can stay empty.
      rate: random.chance(5) ? 0 : Math.round(drawMagnitude(random, RATE)),
      ...(this.#fallsQuiet
        ? { writers: 100 }
        : random.pick([{}, {}, { writers: 70 }, { readers: 70 }])),
      ...random.pick([{}, {}, {}, { avoid: target }, { avoid: target }, { only: target }]),
      ...random.pick([{}, {}, { deletes: 0 }, { deletes: 10 }]),
      ...random.pick([{}, { rewind: Math.floor(drawMagnitude(random, [1, 1000])) }]),
    };
  }

  /** Causing an event takes time. So most later steps take the event that is at hand. */
  #addStep(): void {
    const atHand = this.#away === undefined ? 'any time' : 'return';
    const isFree = this.#steps === 0 || (this.#steps + 2 <= MAX_STEPS && this.#random.chance(30));
    const pair = this.#choosePair(isFree ? undefined : atHand);
    const { event, kind } = pair;
    this.#wait(DELAY);
    if (event === 'rare disk call') {
      // A store makes its rare calls at one of the other events, because of the next fault, or just under load.
      this.#bringAbout(isFree ? this.#random.pick(this.#can.causes) : atHand, {
        before: () => this.#setTrap(pair),
      });
      return;
    }
    this.#bringAbout(event, {
      after: (cause) => {
        if (cause.length > 0) this.#holdOpen(event);
        const id = this.#act(kind, event === 'new leader' ? 'leader' : this.#favoured);
        this.#script.tries.push({ ...pair, ids: [...cause, id] });
      },
    });
  }

  #setTrap(pair: Pair): void {
    const script = this.#script;
    const { kind } = pair;
    const target = this.#favoured;
    const holdAndAct = () => {
      const hold = this.#random.pick(['point', 'disk'] as const);
      const stall = script.begin(
        { kind: 'stalled-disk', target, point: RARE_POINT, hold },
        this.#patienceMs,
      );
      this.#wait(DELAY);
      const id = this.#act(kind, target);
      this.#wait(LENGTH);
      script.heal(stall);
      return [stall, id];
    };
    const ids =
      kind === 'ambush'
        ? [this.#act(kind, target)]
        : script.group(holdAndAct, { isInBackground: true });
    script.tries.push({ ...pair, ids });
    script.add({ waitMs: ARMING_MS });
    this.#away = undefined;
  }

  /** Writes the steps that lead to an event. `after` gets the ids of their faults. */
  #bringAbout(
    event: ChainEvent,
    { before, after }: { before?: () => void; after?: (cause: readonly string[]) => void },
  ): void {
    const script = this.#script;
    const kind = this.#absence;
    if (event === 'any time' || kind === undefined) {
      before?.();
      after?.([]);
      return;
    }
    const drawAbsence = (target: Target) => {
      this.#steps += 1;
      return this.#can.drawFault(this.#random, kind, target);
    };
    if (event === 'return') {
      if (this.#away !== undefined) script.add({ waitMs: MIN_FAULT_MS });
      const id = this.#away ?? this.#keepAway(drawAbsence(this.#favoured));
      if (this.#steps + 2 >= this.#length) this.#fallQuiet();
      before?.();
      script.heal(id);
      after?.([id]);
      return;
    }
    before?.();
    const id = script.begin(drawAbsence('leader'), this.#patienceMs);
    script.add({ waitUntil: 'another node leads', limitMs: this.#patienceMs });
    after?.([id]);
    this.#wait(DELAY);
    script.heal(id);
  }

  /** For some time, or for so many writes that the node needs a snapshot. */
  #keepAway(absence: Body): string {
    const [random, can, script] = [this.#random, this.#can, this.#script];
    const writes = can.system.snapshotWrites ?? random.pick(USUAL_SNAPSHOT_WRITES);
    if (can.replicas.length > 1 && random.int(writes + WRITES_PER_ABSENCE) < WRITES_PER_ABSENCE) {
      return script.group(() => {
        script.add(can.steer({ rate: MAX_CHAIN_RATE, writers: 100, avoid: this.#favoured }));
        return script.begin(absence, this.#patienceMs + writes * SLOWEST_WRITE_MS, { writes });
      });
    }
    const id = script.begin(absence, 2 * this.#patienceMs);
    this.#wait(ABSENCE);
    return id;
  }

  /** Lets some time pass after an event, often with a slow node. A return has two moments: its beginning, and the node's first answer. */
  #holdOpen(event: ChainEvent): void {
    const [random, can, script] = [this.#random, this.#can, this.#script];
    const [kind] = random.shuffle(can.select(['slow-disk', 'slow-disk', 'slow']));
    const isSlow = kind !== undefined && random.chance(50);
    const latency = can.drawMs(random, DRAG);
    const waitMs = isSlow ? random.between(1, 8 * latency) : can.drawMs(random, DELAY);
    if (isSlow) {
      const target = event === 'return' ? this.#favoured : 'leader';
      script.begin({ kind, target, latency } as Body, waitMs + can.drawMs(random, LENGTH));
    }
    if (event === 'return' && random.chance(50)) script.add(this.#awaitAnswer());
    script.add({ waitMs });
  }

  /** Half of the faults hit the node of the event. The others hit any set of nodes, or what their kind chooses. */
  #act(kind: FaultKind, focus: Target): string {
    const [random, can] = [this.#random, this.#can];
    const nodes = random.shuffle(can.listNodes(kind));
    const some = aimAt(nodes.slice(random.int(nodes.length)));
    const fault = can.drawFault(random, kind, random.pick([focus, focus, some, undefined]));
    this.#steps += 1;
    const id =
      kind === 'ambush' || kind === 'restart'
        ? this.#script.begin(fault, this.#patienceMs, 'reaction')
        : this.#script.begin(
            fault,
            can.drawMs(random, LENGTH) + ('latency' in fault ? fault.latency : 0),
          );
    this.#away =
      can.absences.includes(kind) && getTarget(fault) === this.#favoured ? id : undefined;
    return id;
  }

  #fallQuiet(): void {
    if (!this.#fallsQuiet || this.#load.readers === 100) return;
    this.#load = { rate: Math.max(RATE[0], this.#load.rate ?? 0), readers: 100 };
    this.#script.add(this.#can.steer(this.#load));
  }

  /** Waits until the favoured node has served a client, or else for about as long. */
  #awaitAnswer(): Step {
    const { node } = this.#favoured;
    const { avoid, rate } = this.#load;
    return this.#can.isAsked(node) && avoid === undefined && rate !== 0
      ? { waitUntil: `n${node} serves`, limitMs: this.#patienceMs }
      : { waitMs: this.#can.toMs(1) };
  }

  #wait(range: Range): void {
    this.#script.add({ waitMs: this.#can.drawMs(this.#random, range) });
  }

  get #patienceMs(): number {
    return this.#can.toMs(PATIENCE);
  }
}
