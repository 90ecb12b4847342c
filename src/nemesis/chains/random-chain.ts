import type { NodeId } from '../../base/network.ts';
import type { Random } from '../../base/random.ts';
import { RARE_POINT } from '../faults/disks/stalled-disk.ts';
import { type FaultBody, type FaultKind, isRequest, isStop } from '../faults/list.ts';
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
const MAX_STEPS = 12;
/** An event takes seconds to cause, so a volley of several faults shares it. */
const VOLLEY_SIZES = [3, 4];
/** The time between two faults of a volley. */
const STAGGER: MagnitudeRange = [0.005, 0.1];
const DELAY: MagnitudeRange = [0.005, 1];
const LENGTH: MagnitudeRange = [0.2, 3];
const ABSENCE: MagnitudeRange = [0.5, PATIENCE];
/**
 * The latency that holds a moment open. A node needs several calls or messages to get through one.
 */
const DRAG: MagnitudeRange = [0.03, 1];
const RATE: MagnitudeRange = [30, MAX_CHAIN_RATE];
/**
 * Only some absences last until a snapshot is due, so that an absence costs fewer writes than this
 * on average.
 */
const WRITES_PER_ABSENCE = 1500;
/**
 * The share of traps that wait for a known disk call. The others accept any call, including those
 * that no survey has found.
 */
const KNOWN_CALL_PERCENT = 75;

/** Writes the step that causes an event. If that begins an absence, it returns what ends it. */
type Cause = (isInBackground: boolean) => (() => void) | undefined;

/**
 * Draws one chain: a favoured node, a load, and two to twelve steps. A step is a fault at an event,
 * or the fault that brings about this event.
 */
export class RandomChain {
  readonly #random: Random;
  readonly #chainOptions: ChainOptions;
  readonly #script: ChainScript;
  readonly #choosePair: (event?: ChainEvent) => Pair;
  readonly #favoured: { readonly node: NodeId };
  readonly #absence: FaultKind | undefined;
  /**
   * Whether clients first only write and then only read, so that nothing overwrites a lost write or
   * makes a node sync.
   */
  readonly #fallsQuiet: boolean;
  readonly #length: number;
  readonly #moments: readonly MomentCell[];
  #load: Load;
  #hasTrap = false;
  /** Whether the last fault has asked the store to do something. */
  #isInRequest = false;
  /** The number of writes that the chain has waited for. */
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
    const { chainOptions, random } = script;
    this.#moments = moments.filter(({ moment }) => moment);
    this.#random = random;
    this.#chainOptions = chainOptions;
    this.#script = script;
    this.#choosePair = choosePair;
    this.#favoured = { node: random.pick(chainOptions.replicas) };
    this.#absence = random.shuffle(chainOptions.absences)[0];
    this.#fallsQuiet = chainOptions.plan.clients.mayChangeMix && random.chance(40);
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
    script.wait(this.#chainOptions.toMs(0.5));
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

  /** Causing an event takes time, so many later steps reuse the event that is under way. */
  #addStep(): void {
    const atHand = this.#away === undefined ? 'any time' : 'return';
    const isFree = this.#steps === 0 || (this.#steps + 2 <= MAX_STEPS && this.#random.chance(60));
    const { event, kind } = this.#choosePair(isFree ? undefined : atHand);
    this.#wait(DELAY);
    if (event === 'rare disk call') {
      // A store makes its rare calls at one of the other events, because of the next fault, or just
      // under load.
      if (!this.#trapKnownCall(kind))
        this.#trapAnyCall(kind, isFree ? this.#random.pick(this.#chainOptions.causes) : atHand);
      this.#away = undefined;
      return;
    }
    // Without waiting for a returning node, the next faults hit it while it starts.
    const end = this.#prepare(event)(event === 'return' && this.#random.chance(50));
    if (event !== 'any time') this.#holdOpen(event);
    for (const [at, next] of this.#drawVolley(kind, event).entries()) {
      if (at > 0) this.#wait(STAGGER);
      this.#act(next, event === 'new leader' ? 'leader' : this.#favoured);
    }
    end?.();
  }

  /**
   * The kinds that hit the store in quick succession at an event, or while it works on a request.
   * Those that stop nodes come last, because they would hide the others.
   */
  #drawVolley(first: FaultKind, event: ChainEvent): readonly FaultKind[] {
    const isRare = event !== 'any time' || this.#isInRequest;
    const count = isRare ? Math.min(this.#random.pick(VOLLEY_SIZES), MAX_STEPS - this.#steps) : 1;
    const others = Array.from({ length: count - 1 }, () => this.#choosePair(event).kind);
    const rank = (kind: FaultKind) => Number(isStop({ kind }));
    return [first, ...others].sort((a, b) => rank(a) - rank(b));
  }

  /** Returns whether it has set a trap. */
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
      return this.#chainOptions.drawFault(this.#random, kind, target);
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

  /** Keeps the favoured node away for some time, or until it needs a snapshot. */
  #keepAway(absence: FaultBody): string {
    const [random, chainOptions, script] = [this.#random, this.#chainOptions, this.#script];
    const [least] = USUAL_SNAPSHOT_WRITES;
    const learned = this.#moments.find(
      (moment) => moment.occasion.name === CATCH_UP && moment.writes > FEW_WRITES,
    )?.writes;
    const guessed =
      chainOptions.system.snapshotWrites ?? random.pick([least, least, ...USUAL_SNAPSHOT_WRITES]);
    // In a night, surveys find out whether a longer absence is worth its minutes.
    const writes = learned ?? (chainOptions.isInNight ? Math.min(least, guessed) : guessed);
    if (chainOptions.replicas.length > 1 && this.#canAfford(this.#writes + writes)) {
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
    const [random, chainOptions, script] = [this.#random, this.#chainOptions, this.#script];
    const [kind] = random.shuffle(chainOptions.select(['slow-disk', 'slow-disk', 'slow']));
    const isSlow = kind !== undefined && random.chance(50);
    const latency = chainOptions.drawMs(random, DRAG);
    const waitMs = isSlow ? random.between(1, 8 * latency) : chainOptions.drawMs(random, DELAY);
    if (isSlow) {
      const target = event === 'return' ? this.#favoured : 'leader';
      script.begin({ kind, target, latency } as FaultBody, {
        forMs: waitMs + chainOptions.drawMs(random, LENGTH),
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
    const [random, chainOptions] = [this.#random, this.#chainOptions];
    const nodes = random.shuffle(chainOptions.listNodes(kind));
    const some = aimAt(nodes.slice(random.int(nodes.length)));
    const fault = chainOptions.drawFault(
      random,
      kind,
      random.pick([focus, focus, some, undefined]),
    );
    this.#steps += 1;
    this.#isInRequest = isRequest(fault);
    const id =
      kind === 'ambush' || kind === 'restart'
        ? this.#script.begin(fault, { forMs: this.#patienceMs, until: 'reaction' })
        : this.#script.begin(fault, {
            forMs: chainOptions.drawMs(random, LENGTH) + ('latency' in fault ? fault.latency : 0),
          });
    this.#away =
      chainOptions.absences.includes(kind) && getTarget(fault) === this.#favoured ? id : undefined;
  }

  #fallQuiet(): void {
    if (!this.#fallsQuiet || this.#load.readers === 100) return;
    this.#load = { rate: Math.max(RATE[0], this.#load.rate ?? 0), readers: 100 };
    this.#script.steer(this.#load);
  }

  #wait(range: MagnitudeRange): void {
    this.#script.wait(this.#chainOptions.drawMs(this.#random, range));
  }

  get #patienceMs(): number {
    return this.#chainOptions.toMs(PATIENCE);
  }
}
