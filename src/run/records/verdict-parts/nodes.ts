import type { LifeEvent } from '../../../base/exits/life-events.ts';
import type { LoggedLine } from '../../findings/finding.ts';

/** When each node ran, and when it said that it leads. */
export interface NodeEventsPart {
  /**
   * The starts and exits of the nodes. For programs, only the exits that no fault asked for.
   * @internal
   */
  readonly lives?: readonly (LifeEvent & { readonly name: string })[];
  /** When each node said that it leads. Missing if traces show that. @internal */
  readonly leadership?: readonly LeadershipRecord[];
}

/** What the nodes' logs show. */
export interface LogsPart {
  /**
   * The distinct lines of the logs that are errors or findings, and how many others were left out.
   * @internal
   */
  readonly logged?: { readonly lines: readonly LoggedLine[]; readonly omitted: number };
}

/** The restarts that no fault asked for. */
export interface RestartsPart {
  /** Restarts that something else caused, such as an upgrade. Missing if there were none. */
  readonly restarts?: readonly RestartRecord[];
  /**
   * These restarts and their cause, as a phrase. Missing if there were none, or if `sentence`
   * mentions them.
   */
  readonly disturbance?: string;
}

/** Who led the cluster, and when. */
export interface LeadersPart {
  /** Null if the system cannot tell who leads. */
  readonly leaderChanges: { readonly total: number; readonly duringFaults: number } | null;
  /** Each change of leader. Empty if the store has several leaders at a time. */
  readonly leaders: readonly LeaderRecord[];
}

/** What the nodes' clocks showed. */
export interface ClocksPart {
  /** Measurements of the nodes' clocks. */
  readonly clocks: readonly ClockRecord[];
}

/** A node has started or stopped claiming to lead, whatever the other nodes say. @internal */
export interface LeadershipRecord {
  readonly atNs: number;
  readonly node: number;
  readonly leads: boolean;
}

/** A node got a new process. @internal */
export interface RestartRecord {
  readonly node: number;
  /** When its old process was last seen, and when the new one was first seen. */
  readonly startNs: number;
  readonly endNs: number;
}

/** A change of leader: `node` led from `atNs` on. @internal */
export interface LeaderRecord {
  readonly atNs: number;
  readonly node: number | null;
  /** Null if the store reports no terms. */
  readonly term: number | null;
  /**
   * What the previous leader, if any, reported at this moment. `unknown`: it could not be asked.
   */
  readonly former?: 'leads' | 'follows' | 'unknown';
}

/** One observation of a node's clocks. @internal */
export interface ClockRecord {
  readonly atNs: number;
  readonly node: number;
  readonly wallOffsetMs: number;
  /**
   * The speed of the node's monotonic clock since the last observation: 1 is normal. Null if
   * unknown.
   */
  readonly rate: number | null;
}
