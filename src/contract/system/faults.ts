import type { Ability } from '../abilities.ts';
import type { NodeActivity } from '../node-activity.ts';

/** Keeps runs from faults that cannot work, or that the store need not survive. */
export interface LimitsFaults {
  /**
   * Abilities that may turn out to be missing when the nodes start. Random runs use no faults that
   * need them.
   */
  readonly uncertainAbilities?: ReadonlySet<Ability>;
  /**
   * Abilities that are used only if the user asks, because a correct store need not survive them.
   */
  readonly abilitiesOnRequest?: ReadonlySet<Ability>;
  /**
   * By how many percent each clock may run too fast or too slow. Random faults and the classics go
   * up to this bound. Default: 8
   */
  readonly maxClockDriftPercent?: number | undefined;
  /**
   * What its nodes did only after their trial. Every seed draws the faults that this needs.
   * @internal
   */
  readonly lateActivity?: NodeActivity;
  /** The kinds of fault that the seed may draw, if the user has listed them. @internal */
  readonly faultList?: FaultList | undefined;
  /** Where random faults come from, so that a benchmark can compare their sources. @internal */
  readonly faultSources?: FaultSources;
  /** Why it lacks a kind of fault that its runtime has, as a phrase for each kind. */
  readonly obstacles?: Readonly<Record<string, string>>;
  /**
   * The abilities that its engine lacks, each with the reason. Default: Docker is tried
   * @internal
   */
  readonly engineObstacles?: ReadonlyMap<Ability, string> | undefined;
}

/** The sources of a system's random faults. @internal */
export interface FaultSources {
  /** Default: only in containers */
  readonly hasChains?: boolean;
  /** The names of the sequences that timed faults may have. Default: all */
  readonly sequences?: readonly string[];
  /** The share of further disruptions that are such sequences. Default: it depends on the system */
  readonly sequencePercent?: number;
}

/** Supplies what the abilities `own-faults`, `hold-type` and `upgrade` need. */
export interface OffersFaults {
  /** The names of the faults that its client offers. Only with the ability `own-faults`. */
  readonly ownFaults?: readonly string[];
  /**
   * The types of message between nodes that the seed may hold back while others pass. One that is
   * listed twice is chosen twice as often. Only with the ability `hold-type`.
   */
  readonly messageTypes?: readonly string[];
  /** Whether a run may name an upgrade. Only such a run has the ability `upgrade`. @internal */
  readonly canUpgrade?: boolean;
}

/** The key `faults` of a `splitbrain.yaml`. @internal */
export interface FaultList {
  readonly kinds: readonly string[];
  /** Creates an error that points to one of them. */
  error(index: number, message: string): Error;
}
