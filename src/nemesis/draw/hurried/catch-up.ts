import type { Random } from '../../../base/random.ts';
import { hasClients } from '../../../base/roles.ts';
import type { NodeId } from '../../../contract/system.ts';
import { minoritySize } from '../../changes/roster.ts';
import { type Body, type FaultKind, pickKinds } from '../../faults/list.ts';
import type { Target } from '../../targets/target.ts';
import type { FaultGroup, FaultSource } from '../fault-group.ts';
import type { DrawOptions } from '../options.ts';
import { Script } from './script.ts';

/** What can happen to a node that catches up. Teaching takes most luck, so it gets most turns. */
const TRIALS = ['stop', 'stop', 'lose source', 'vote', 'teach', 'teach', 'teach', 'teach'] as const;
/** How often the trial waits until the node has caught up. Otherwise it comes meanwhile. */
const AFTER_PERCENT = 50;
/** The election timeouts from the node's return, or from its first answer, to the trial. */
const DELAYS = [0, 0.05, 0.1, 0.2, 0.5];
/** How often clients only write while the node is away, and only read from then on. */
const QUIET_PERCENT = 75;
/** How often a node is away for so many writes that it needs a snapshot. A higher limit than the next takes longer, so it is rarer. */
const SNAPSHOT_PERCENT = 30;
/** A tenth more than the lowest limit that is common. */
const SNAPSHOT_WRITES = 1100;
/** An absence ends even if the store takes fewer writes than one in this time. */
export const SLOWEST_WRITE_MS = 10;
const FAILOVER_ELECTIONS = 6;

/**
 * Draws a sequence that aims at the code which brings a node up to date. A node falls behind and returns.
 * While it catches up, or just after, it stops, its source stops, it has to vote in a bare majority, or it
 * has to teach nodes that are further behind. Null if the kinds or the nodes do not allow that.
 *
 * @param options with the replicas as its nodes
 * @param writes for how many the node is cut off. With 0, it is away only for a moment. Default: drawn
 */
export function drawCatchUp(
  random: Random,
  options: DrawOptions,
  sources: readonly FaultSource[],
  writes?: number,
): FaultGroup | null {
  const isPossible = options.nodes.length > 2 && listAbsences(options).length > 0;
  return isPossible ? new CatchUp(random, options, sources).draw(writes) : null;
}

/** The kinds that keep a node away for as long as they last. Those that leave it up come first. A partition costs least time. */
function listAbsences({ kinds }: DrawOptions): readonly FaultKind[] {
  return ['partition', 'partition', 'partition', 'pause', 'crash', 'power-cut'].filter((kind) =>
    kinds.includes(kind),
  );
}

/** One such sequence, while it is drawn. */
class CatchUp {
  readonly #random: Random;
  readonly #options: DrawOptions;
  readonly #sources: readonly FaultSource[];
  readonly #script: Script;
  /** The node that catches up. */
  readonly #pupil: NodeId;
  /** Two minorities of the other nodes. Without either one, the store needs the pupil. */
  readonly #laggards: readonly NodeId[];
  readonly #elders: readonly NodeId[];
  readonly #isQuiet: boolean;

  constructor(random: Random, options: DrawOptions, sources: readonly FaultSource[]) {
    const [pupil = 0, ...others] = random.shuffle(options.nodes);
    const size = minoritySize(options.nodes.length);
    this.#random = random;
    this.#options = options;
    this.#sources = sources;
    this.#script = new Script(options);
    this.#pupil = pupil;
    this.#laggards = others.slice(0, size);
    this.#elders = others.slice(-size);
    this.#isQuiet = options.clients?.mayChangeMix === true && random.chance(QUIET_PERCENT);
  }

  draw(writes: number | undefined): FaultGroup {
    // While a teacher is away, the store takes no writes.
    const trial = this.#random.pick(TRIALS.filter((one) => !writes || one !== 'teach'));
    if (this.#isQuiet) this.#script.steer('trickle');
    if (trial === 'teach') this.#teach();
    else {
      this.#fallBehind(writes ?? this.#drawWrites(), Boolean(writes));
      this.#waitForMoment(this.#random.chance(AFTER_PERCENT));
      if (trial === 'vote') this.#script.begin(this.#drawAbsence(aimAt(this.#laggards)));
      else this.#stop(trial === 'stop' ? { node: this.#pupil } : this.#source);
      this.#waitForService(this.#pupil);
    }
    return this.#script.finish();
  }

  /**
   * The laggards leave first. Without the pupil there is no majority then, so it misses writes that
   * commit only on its return. The laggards can learn those from nobody else once its source has left.
   */
  #teach(): void {
    const script = this.#script;
    const laggards = script.begin(this.#drawAbsence(aimAt(this.#laggards)));
    script.waitUntil('a write succeeds');
    script.play(this.#drawAbsence({ node: this.#pupil }), this.#random.pick([0.5, 1, 1.5]));
    this.#waitForMoment(true);
    // In a larger cluster, the source has peers that could teach in its place.
    script.begin(this.#drawAbsence(this.#elders.length > 1 ? aimAt(this.#elders) : this.#source));
    script.heal(laggards);
    this.#waitForService(this.#random.pick(this.#laggards));
  }

  #drawWrites(): number {
    const writes = this.#options.system?.snapshotWrites ?? SNAPSHOT_WRITES;
    const percent = Math.ceil(SNAPSHOT_PERCENT * Math.min(1, SNAPSHOT_WRITES / writes));
    return this.#random.chance(percent) ? writes : 0;
  }

  /** @param staysUp if the kinds allow it. A snapshot then also meets the node's memory and its open connections */
  #fallBehind(writes: number, staysUp: boolean): void {
    const { electionTimeoutMs } = this.#options;
    const [cut] = staysUp ? listAbsences(this.#options) : [];
    const target = { node: this.#pupil };
    const absence = cut ? this.#drawFault(cut, target) : this.#drawAbsence(target);
    if (writes === 0) {
      this.#script.play(absence, FAILOVER_ELECTIONS, 'reaction');
      return;
    }
    const elections = FAILOVER_ELECTIONS + (writes * SLOWEST_WRITE_MS) / electionTimeoutMs;
    // Clients that asked the absent node would spend most of their time waiting.
    const canAvoid = this.#options.nodes.some(
      (node) => node !== this.#pupil && this.#isAsked(node),
    );
    this.#script.steer('flood', canAvoid ? this.#pupil : undefined);
    // Even at the start of a run, the node has data that a snapshot must replace.
    this.#script.wait(1);
    this.#script.play(absence, elections, { writes });
  }

  #waitForMoment(isAfter: boolean): void {
    this.#script.steer(this.#isQuiet ? 'reads' : 'usual');
    if (isAfter) this.#waitForAnswer(this.#pupil);
    this.#script.wait(this.#random.pick(DELAYS));
  }

  /** Gives clients the time to see what is left. */
  #waitForService(node: NodeId): void {
    this.#waitForAnswer(node);
    if (this.#isQuiet) this.#script.steer('audit');
    this.#script.wait(0.5);
  }

  #waitForAnswer(node: NodeId): void {
    if (this.#isAsked(node)) this.#script.waitUntil(`n${node} serves`);
    else this.#script.wait(2);
  }

  /** Whether clients can be sent to this node. */
  #isAsked(node: NodeId): boolean {
    const { system } = this.#options;
    return !system?.hasOnlyDriver && hasClients(system ?? {}, node);
  }

  get #source(): Target {
    const reportsLeader = this.#options.system?.evidence.has('leader') !== false;
    return reportsLeader ? 'leader' : aimAt(this.#elders);
  }

  #stop(target: Target): void {
    const { kinds } = this.#options;
    const stops = pickKinds(
      kinds,
      'crash',
      'power-cut',
      'restart',
      'disk-error',
      'pause',
      'partition',
    );
    const isSource = target === 'leader';
    const fault = this.#drawFault(this.#random.pick(stops), target);
    this.#script.play(fault, isSource ? FAILOVER_ELECTIONS : 1, 'reaction');
  }

  #drawAbsence(target: Target): Body {
    return this.#drawFault(this.#random.pick(listAbsences(this.#options)), target);
  }

  /** A kind draws its own details, but a partition must isolate its target. */
  #drawFault(kind: FaultKind, target: Target): Body {
    const source = this.#sources.find((one) => one.kind === kind && kind !== 'partition');
    return { ...source?.draw(this.#random, 'leader').parts[0].body, kind, target } as Body;
  }
}

function aimAt([node = 0, ...others]: readonly NodeId[]): Target {
  return others.length === 0 ? { node } : { nodes: [node, ...others].sort((a, b) => a - b) };
}
