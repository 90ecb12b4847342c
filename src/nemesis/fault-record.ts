import type { Strike } from '../contract/crash-points.ts';
import type { ClientHost, Link, NodeId } from '../contract/system.ts';
import type { ReleaseChange } from '../contract/upgrade.ts';
import type { FaultKind } from './faults/list.ts';

export type { ByKind, Fault, FaultKind } from './faults/list.ts';

/** One fault as it was injected, and its measured effect. */
export interface FaultRecord {
  readonly id: string;
  readonly kind: FaultKind;
  /** `skipped` means that no node matched the fault's target, or that the run ended first. */
  readonly state: 'done' | 'skipped';
  /** What was actually done, as a phrase: `isolated n3 (leader)`. */
  readonly what: string;
  /** The nodes that the fault's target resolved to. */
  readonly nodes: readonly NodeId[];
  /** The nodes that the fault cut off from a majority of the voters. Missing if there are none. */
  readonly withoutMajority?: readonly NodeId[];
  /**
   * For each client host, the nodes from which it could get no answer. Missing if there are none.
   */
  readonly cutClients?: Readonly<Partial<Record<ClientHost, readonly NodeId[]>>>;
  /**
   * Set if the fault damaged the files of its node. `isDataLost` is false if intact records follow
   * the damage.
   */
  readonly damage?: { readonly isDataLost: boolean };
  /** Where and when an ambush has killed nodes at crash points. Missing if it has not. */
  readonly strikes?: readonly Strike[];
  /** The crash point at which a disk has stalled. @internal */
  readonly point?: string;
  /** The clock speed of the fault's nodes, as a factor. Missing for other faults. @internal */
  readonly clockRate?: number;
  /** The nodes that the fault moved to another release, and when. Missing if there are none. */
  readonly releases?: readonly ReleaseChange[];
  /** Set if a replacement ran out of time, so that its node may not be a member. */
  readonly isUnfinished?: true;
  /** Set if messages passed a link that should have stopped them. @internal */
  readonly hasLeaked?: true;
  readonly aimedAtLeader: boolean;
  /**
   * Whether the fault counts only if another leader was elected. This is so if it stopped the
   * leader from leading, the other nodes could elect a new one, and it lasted at least three times
   * the longest election timeout.
   */
  readonly leaderChangeRequired: boolean;
  /** Set if a leader change was required and a majority kept answering, but no node took over. */
  readonly missedTakeover?: true;
  /** How long the store accepted no writes, if it also stood still. Such a fault does not count. */
  readonly standstillNs?: number;
  /** When the fault was requested, in ns since the start of the run. Null if it was skipped. */
  readonly startNs: number | null;
  /** From when the fault was certainly in force. Null if it never was. */
  readonly inForceNs: number | null;
  /**
   * When healing was requested. The fault was certainly in force until then. Null if healing was
   * never requested.
   */
  readonly healingNs: number | null;
  /** When the fault was fully healed. Null if it was skipped or has not ended. */
  readonly endNs: number | null;
  /**
   * Null if the effect was not measured, for example because the run was killed or the nodes were
   * down.
   */
  readonly hadEffect: boolean | null;
  /** What `hadEffect` is based on, as a phrase: `n2 went down and started again`. */
  readonly evidence: string;
  /** Whether a leader with a higher term was observed during the fault. Null if unknown. */
  readonly leaderChanged: boolean | null;
}

/** The strike that killed a node of this fault while the fault was being injected. @internal */
export function findInterruption(
  { nodes, startNs, inForceNs }: FaultRecord,
  strikes: readonly Strike[],
): Strike | undefined {
  const isMeanwhile = (atNs: number) => (startNs ?? Infinity) <= atNs && atNs <= (inForceNs ?? 0);
  return strikes.find(
    (strike) => isMeanwhile(strike.startNs) && nodes.includes(strike.nodes[0] ?? 0),
  );
}

/** An event of the nemesis in the history. `f` is the kind of fault. */
export type NemesisNote = {
  readonly f: FaultKind;
  readonly value: {
    readonly id: string;
    readonly phase: 'start' | 'end' | 'skipped';
    readonly what: string;
    readonly nodes: readonly NodeId[];
    /** The links that are cut, from `start` to `end`. */
    readonly links?: readonly NotedLink[];
  };
};

/**
 * A link as plain JSON. It must be a type alias, because TypeScript does not accept interfaces as
 * `Json`.
 */
type NotedLink = {
  readonly from: Link['from'];
  readonly to: Link['to'];
  readonly carries: Link['carries'];
};
