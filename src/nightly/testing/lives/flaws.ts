/**
 * The flaws of a generated store, and what they really do on each cluster. Nothing here asks
 * splitbrain.
 */
import type { Json } from '../../../../checker/core/history/event.ts';
import type { Random } from '../../../base/random.ts';
import type { VirtualCluster } from '../../../testing/virtual/cluster.ts';
import type { ReplicaSet } from '../../../testing/virtual/replica-set.ts';
import type { VirtualStoreOptions } from '../../../testing/virtual/virtual-store.ts';

/** The kinds of fault, by the method of a cluster that injects them. */
const METHODS = { crash: 'crash', pause: 'pause', shutDown: 'restart', block: 'partition' };
export const KINDS: readonly string[] = Object.values(METHODS);

/**
 * The family of each symptom. A `loss` lasts until the end of its run. The other wrong answers are
 * brief.
 */
export const FAMILIES = {
  loss: 'missing writes',
  'stale read': 'missing writes',
  garbage: 'garbage',
  'panic in apply': 'panic in apply',
  'panic in compact': 'panic in compact',
} as const;

type Symptom = keyof typeof FAMILIES;
export type Family = (typeof FAMILIES)[Symptom];

const SYMPTOMS: readonly Symptom[] = ['loss', ...(Object.keys(FAMILIES) as Symptom[])];
/** From a call to its answer. */
export const OPERATION_MS = 600;
const GARBAGE = 987_654_321;
/** An exit so soon after a restart counts as a failed start. */
const START_MS = 3000;
/** A brief flaw spoils so many reads. */
const BRIEF_READS = 8;
/** Fewer may all go to probes, or get lost on their way. */
const EVIDENT_READS = 6;

/** One mistake in the store. */
export interface Flaw {
  readonly symptom: Symptom;
  /** Each of these kinds of fault triggers it alone. */
  readonly kinds: readonly string[];
  /** How often they do. A flaw that shows only `once` gives no scenario. */
  readonly percent: 100 | 50 | 'once';
}

/** A flaw that has spoiled an answer, or ended a node, on one cluster. */
export interface Sighting {
  readonly flaw: Flaw;
  readonly seed: number;
  /** All kinds of fault that the cluster got. */
  readonly kinds: ReadonlySet<string>;
  /** Whether the records of the run must show it. */
  isEvident: boolean;
}

/** What has happened on one cluster. */
interface ClusterLife {
  readonly kinds: Set<string>;
  /** The flaws that spoil reads now, each with the number that it has spoiled. */
  readonly active: Map<Flaw, number>;
  readonly sightings: Map<Flaw, Sighting>;
  /** When each key was first written. */
  readonly writtenMs: Map<unknown, number>;
}

export function drawFlaw(random: Random, symptom: Symptom = random.pick(SYMPTOMS)): Flaw {
  const kinds = random.shuffle(KINDS).slice(0, random.pick([1, 2, 2, 3]));
  return { symptom, kinds, percent: random.pick([100, 100, 100, 100, 50, 50, 'once'] as const) };
}

export function describeFlaw({ symptom, kinds, percent }: Flaw): string {
  const often = percent === 'once' ? percent : `${percent} %`;
  return `${symptom} after ${kinds.join(' or ')} (${often})`;
}

export function isPanic(family: Family): boolean {
  return family.startsWith('panic');
}

/** The function in which a panic happens. Its message names it too. */
export function nameFunction(family: Family): string {
  return family.replace('panic in ', '');
}

/** Puts flaws into a virtual store, and notes where they show. */
export class FlawedCode {
  flaws: readonly Flaw[] = [];
  readonly #random: Random;
  readonly #clusters = new WeakMap<ReplicaSet, ClusterLife>();
  readonly #spent = new Set<Flaw>();
  readonly #sightings: Sighting[] = [];
  #starts = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  get options(): VirtualStoreOptions {
    return {
      onCluster: (cluster) => this.#watch(cluster),
      flaws: {
        answer: async ({ f, key, set }, proceed) => {
          const { writtenMs } = this.#clusters.get(set) as ClusterLife;
          const mayBeNull = set.machine.nowMs() <= (writtenMs.get(key) ?? Infinity) + OPERATION_MS;
          const value = await proceed();
          if (f === 'write' && !writtenMs.has(key)) writtenMs.set(key, set.machine.nowMs());
          return f === 'read' && value !== null ? this.#spoil(set, value, mayBeNull) : value;
        },
      },
    };
  }

  /** The sightings since the last call. */
  takeSightings(): readonly Sighting[] {
    return this.#sightings.splice(0);
  }

  /** @param mayBeNull whether the read began before the first write of its key had ended */
  #spoil(set: ReplicaSet, value: Json, mayBeNull: boolean): Json {
    const { active } = this.#clusters.get(set) as ClusterLife;
    const select = (symptom: Symptom) => [...active].filter(([flaw]) => flaw.symptom === symptom);
    // A loss would cover garbage for good, and a stale read would look like a loss.
    const due = [select('garbage'), select('loss'), select('stale read')].find(
      (chosen) => chosen.length,
    );
    if (due === undefined) return value;
    for (const [flaw, reads] of due) {
      active.set(flaw, reads + 1);
      if (flaw.symptom !== 'loss' && reads + 1 === BRIEF_READS) active.delete(flaw);
      const isWrong = flaw.symptom === 'garbage' || !mayBeNull;
      this.#note(set, flaw, isWrong && reads + 1 >= EVIDENT_READS);
    }
    return due[0]?.[0].symptom === 'garbage' ? GARBAGE : null;
  }

  #note(set: ReplicaSet, flaw: Flaw, isEvident: boolean): void {
    const { kinds, sightings } = this.#clusters.get(set) as ClusterLife;
    const sighting = sightings.get(flaw) ?? { flaw, seed: set.config.seed, kinds, isEvident };
    if (!sightings.has(flaw)) this.#sightings.push(sighting);
    sightings.set(flaw, sighting);
    sighting.isEvident ||= isEvident;
    // A check may end at the first wrong answer for a key, and only a loss shows again in the final
    // reads.
    if (![...sightings.keys()].some(({ symptom }) => symptom === 'garbage')) return;
    for (const seen of sightings.values())
      if (seen.flaw.symptom === 'stale read') seen.isEvident = false;
  }

  /** Lets the faults of a cluster trigger the flaws. */
  #watch(cluster: VirtualCluster): void {
    const { set } = cluster;
    const life: ClusterLife = {
      kinds: new Set(),
      active: new Map(),
      sightings: new Map(),
      writtenMs: new Map(),
    };
    this.#clusters.set(set, life);
    const random = this.#random.fork(`cluster ${++this.#starts}`);
    for (const [method, kind] of Object.entries(METHODS)) {
      const inject = Object(cluster)[method].bind(cluster);
      Object(cluster)[method] = (target: unknown) => {
        life.kinds.add(kind);
        for (const flaw of this.flaws) {
          const isDue =
            flaw.percent === 'once' ? !this.#spent.has(flaw) : random.chance(flaw.percent);
          if (isDue && flaw.kinds.includes(kind)) this.#trigger(set, flaw, target);
        }
        return inject(target);
      };
    }
  }

  /** A panic ends a node that the fault spares. */
  #trigger(set: ReplicaSet, flaw: Flaw, target: unknown): void {
    const { active } = this.#clusters.get(set) as ClusterLife;
    const family = FAMILIES[flaw.symptom];
    this.#spent.add(flaw);
    if (!isPanic(family)) return void active.set(flaw, active.get(flaw) ?? 0);
    const other = set.replicas.find((replica) => replica.node !== target && replica.isAnswering);
    if (other === undefined) return;
    // A node that cannot reach its peers may end its start with a panic.
    const isStarting = other.starts > 1 && other.uptimeMs < START_MS;
    this.#note(set, flaw, !(isStarting && flaw.kinds.includes('partition')));
    const name = nameFunction(family);
    const stack = ['goroutine 1 [running]:', `main.${name}()`, '\t/main.go:1'];
    other.exit(2, `panic: nil map in ${name}`, '', ...stack);
  }
}
