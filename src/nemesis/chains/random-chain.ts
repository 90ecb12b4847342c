import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { RARE_POINT } from '../faults/disks/stalled-disk.ts';
import type { FaultBody, FaultKind } from '../faults/list.ts';
import type { Load } from '../scenario/scenario.ts';
import { getTarget } from '../targets/fault-aim.ts';
import { aimAt, type Target } from '../targets/target.ts';
import {
  type ChainEvent,
  type ChainOptions,
  drawMagnitude,
  MAX_CHAIN_RATE,
  type MagnitudeRange,
  type Pair,
} from './chain-options.ts';
import { CATCH_UP, FEW_WRITES, SNAPSHOT, USUAL_SNAPSHOT_WRITES } from './occasions.ts';
import { holdCall, type MomentCell, writeMoment } from './rare-moments.ts';
import { type ChainScript, MIN_FAULT_MS, PATIENCE } from './script.ts';

/** A further step costs far less time than a further chain. */
const MAX_STEPS = 9;
const DELAY: MagnitudeRange = [0.01, 2];
const LENGTH: MagnitudeRange = [0.2, 4];
const ABSENCE: MagnitudeRange = [0.5, PATIENCE];
/**
 * The latency that holds a moment open. A node needs several calls or messages to get through one.
 */
const DRAG: MagnitudeRange = [0.03, 1];
const RATE: MagnitudeRange = [30, MAX_CHAIN_RATE];
/**
 * An absence lasts until a snapshot is due so rarely that this costs fewer writes than these on
 * average.
 */
const WRITES_PER_ABSENCE = 1500;
/**
 * So many traps wait for a known call. The others take any, and so also those that no occasion has
 * shown.
 */
const KNOWN_CALL_PERCENT = 75;

/** Writes the step that causes an event. If that begins an absence, it returns what ends it. */
type Cause = (isInBackground: boolean) => (() => void) | undefined;

/**
 * Draws one chain: a favoured node, a load, and two to nine steps. A step is a fault at an event,
 * or the fault that brings about this event.
 */
export class RandomChain {
  readonly #random: Random;
  readonly #can: ChainOptions;
  readonly #script: ChainScript;
  readonly #choosePair: (event?: ChainEvent) => Pair;
  readonly #favoured: { readonly node: NodeId };
  readonly #absence: FaultKind | undefined;
  /**
   * Whether clients first only write, and then only read. So nothing overwrites a loss, or makes a
   * node sync.
   */
  readonly #fallsQuiet: boolean;
  readonly #length: number;
  readonly #moments: readonly MomentCell[];
  #load: Load;
  #hasTrap = false;
  /** For so many writes it has waited. */
  #writes = 0;
  #steps = 0;
  /**
   * The id of the last fault, if it keeps the favoured node away. Its return then costs no further
   * step.
   */
  #away: string | undefined;

  /** @param choosePair called for each step that is free to be anything */
  constructor(
    script: ChainScript,
    choosePair: (event?: ChainEvent) => Pair,
    moments: readonly MomentCell[],
  ) {
    const { can, random } = script;
    this.#moments = moments.filter(({ moment }) => moment);
    this.#random = random;
    this.#can = can;
    this.#script = script;
    this.#choosePair = choosePair;
    this.#favoured = { node: random.pick(can.replicas) };
    this.#absence = random.shuffle(can.absences)[0];
    this.#fallsQuiet = can.plan.clients.mayChangeMix && random.chance(40);
    this.#length = Math.min(MAX_STEPS, random.between(2, 2 * MAX_STEPS));
    this.#load = this.#drawLoad();
  }

  write(): void {
    const script = this.#script;
    script.steer(this.#load);
    while (this.#steps < this.#length) this.#addStep();
    if (!this.#fallsQuiet) return;
    // A trap may still wait for a write.
    if (!this.#hasTrap) this.#fallQuiet();
    script.waitUntil('all faults are over', 2 * this.#patienceMs);
    script.steer({ readers: 100, rate: MAX_CHAIN_RATE });
    script.waitForAnswer(this.#favoured.node);
    script.wait(this.#can.toMs(0.5));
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
    const { event, kind } = this.#choosePair(isFree ? undefined : atHand);
    this.#wait(DELAY);
    if (event === 'rare disk call') {
      // A store makes its rare calls at one of the other events, because of the next fault, or just
      // under load.
      if (!this.#trapKnownCall(kind))
        this.#trapAnyCall(kind, isFree ? this.#random.pick(this.#can.causes) : atHand);
      this.#away = undefined;
      return;
    }
    const end = this.#prepare(event)(false);
    if (event !== 'any time') this.#holdOpen(event);
    this.#act(kind, event === 'new leader' ? 'leader' : this.#favoured);
    end?.();
  }

  /** False if it has set no trap. */
  #trapKnownCall(kind: FaultKind): boolean {
    const [random, script] = [this.#random, this.#script];
    const isKilling = kind === 'ambush';
    const [cell] = random.shuffle(
      this.#moments.filter(
        ({ column, writes }) =>
          (column !== 'fault while held') === isKilling && this.#canAfford(writes),
      ),
    );
    if (cell === undefined || this.#steps + 2 > MAX_STEPS || !random.chance(KNOWN_CALL_PERCENT))
      return false;
    // Another fault could keep the occasion from coming.
    if (this.#steps > 0) script.waitUntil('all faults are over');
    writeMoment(script, cell, {
      isVaried: true,
      ...this.#favoured,
      act: () => this.#act(kind, this.#favoured),
    });
    script.steer(this.#load);
    this.#steps += Number(cell.occasion.name !== SNAPSHOT) + Number(isKilling);
    return true;
  }

  #trapAnyCall(kind: FaultKind, event: ChainEvent): void {
    const target = this.#favoured;
    const cause = this.#prepare(event);
    const act = () => this.#act(kind, target);
    this.#hasTrap = true;
    if (kind === 'ambush') {
      act();
      cause(false)?.();
    } else {
      holdCall(
        this.#script,
        { target, point: RARE_POINT },
        { limitMs: this.#patienceMs, cause: () => cause(true), act },
      );
    }
  }

  /** Writes the steps that lead up to an event. */
  #prepare(event: ChainEvent): Cause {
    const script = this.#script;
    const kind = this.#absence;
    if (event === 'any time' || kind === undefined) return () => undefined;
    const drawAbsence = (target: Target) => {
      this.#steps += 1;
      return this.#can.drawFault(this.#random, kind, target);
    };
    if (event === 'return') {
      if (this.#away !== undefined) script.wait(MIN_FAULT_MS);
      const id = this.#away ?? this.#keepAway(drawAbsence(this.#favoured));
      if (this.#steps + 2 >= this.#length) this.#fallQuiet();
      return (isInBackground) => void script.heal(id, isInBackground);
    }
    return (isInBackground) => {
      const id = script.begin(drawAbsence('leader'), {
        forMs: this.#patienceMs,
        until: isInBackground ? 'reaction' : undefined,
      });
      if (!isInBackground) script.waitUntil('another node leads');
      return () => {
        this.#wait(DELAY);
        script.heal(id);
      };
    };
  }

  /** For some time, or for so many writes that the node needs a snapshot. */
  #keepAway(absence: FaultBody): string {
    const [random, can, script] = [this.#random, this.#can, this.#script];
    const [least] = USUAL_SNAPSHOT_WRITES;
    const learned = this.#moments.find(
      (moment) => moment.occasion.name === CATCH_UP && moment.writes > FEW_WRITES,
    )?.writes;
    const guessed =
      can.system.snapshotWrites ?? random.pick([least, least, ...USUAL_SNAPSHOT_WRITES]);
    // In a night, surveys find out whether a longer absence is worth its minutes.
    const writes = learned ?? (can.isInNight ? Math.min(least, guessed) : guessed);
    if (can.replicas.length > 1 && this.#canAfford(this.#writes + writes)) {
      this.#writes += writes;
      script.steer({ rate: MAX_CHAIN_RATE, writers: 100, avoid: this.#favoured });
      const id = script.begin(absence);
      script.waitForWrites(writes);
      script.steer(this.#load);
      return id;
    }
    const id = script.begin(absence, { forMs: 2 * this.#patienceMs });
    this.#wait(ABSENCE);
    return id;
  }

  #canAfford(writes: number): boolean {
    return this.#random.int(writes + WRITES_PER_ABSENCE) < WRITES_PER_ABSENCE;
  }

  /**
   * Lets some time pass after an event, often with a slow node. A return has two moments: its
   * beginning, and the node's first answer.
   */
  #holdOpen(event: ChainEvent): void {
    const [random, can, script] = [this.#random, this.#can, this.#script];
    const [kind] = random.shuffle(can.select(['slow-disk', 'slow-disk', 'slow']));
    const isSlow = kind !== undefined && random.chance(50);
    const latency = can.drawMs(random, DRAG);
    const waitMs = isSlow ? random.between(1, 8 * latency) : can.drawMs(random, DELAY);
    if (isSlow) {
      const target = event === 'return' ? this.#favoured : 'leader';
      script.begin({ kind, target, latency } as FaultBody, {
        forMs: waitMs + can.drawMs(random, LENGTH),
      });
    }
    if (event === 'return' && random.chance(50)) script.waitForAnswer(this.#favoured.node);
    script.wait(waitMs);
  }

  /**
   * Half of the faults hit the node of the event. The others hit any set of nodes, or what their
   * kind chooses.
   */
  #act(kind: FaultKind, focus: Target): void {
    const [random, can] = [this.#random, this.#can];
    const nodes = random.shuffle(can.listNodes(kind));
    const some = aimAt(nodes.slice(random.int(nodes.length)));
    const fault = can.drawFault(random, kind, random.pick([focus, focus, some, undefined]));
    this.#steps += 1;
    const id =
      kind === 'ambush' || kind === 'restart'
        ? this.#script.begin(fault, { forMs: this.#patienceMs, until: 'reaction' })
        : this.#script.begin(fault, {
            forMs: can.drawMs(random, LENGTH) + ('latency' in fault ? fault.latency : 0),
          });
    this.#away =
      can.absences.includes(kind) && getTarget(fault) === this.#favoured ? id : undefined;
  }

  #fallQuiet(): void {
    if (!this.#fallsQuiet || this.#load.readers === 100) return;
    this.#load = { rate: Math.max(RATE[0], this.#load.rate ?? 0), readers: 100 };
    this.#script.steer(this.#load);
  }

  #wait(range: MagnitudeRange): void {
    this.#script.wait(this.#can.drawMs(this.#random, range));
  }

  get #patienceMs(): number {
    return this.#can.toMs(PATIENCE);
  }
}
