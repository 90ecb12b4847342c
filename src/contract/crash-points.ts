import type { NodeId } from '../base/network.ts';
import type { TornFile } from './torn-file.ts';

/**
 * A crash point is a call with the pattern of its file in a node's data, such as `sync:wal/#.log`,
 * `rename:state.tmp` or `remove:#.sst`.
 */
export const CRASH_POINT: RegExp = /^(sync|rename|remove):[!-~]{1,190}$/;

/** Makes a node wait at the next call that is one of some crash points. @internal */
export interface Trap {
  readonly points: readonly string[];
  /** Whether it catches all other points instead, also those that were never seen. */
  readonly isExcept: boolean;
  /** How many such calls pass first. */
  readonly skips: number;
  /** What waits from then on: only the calls of that point, or all. */
  readonly hold: 'point' | 'disk';
  /** Whether the call that it catches is made first. Its caller then stands still. */
  readonly isAfter?: boolean | undefined;
}

/** One node's crash points. Counts and traps last through its restarts. @internal */
export interface NodePoints {
  /** The number of calls since the cluster started, by point. */
  readonly calls: ReadonlyMap<string, number>;
  /** Where its trap has caught a call. Null until then. */
  readonly held: string | null;
  /** Sets its trap, or changes the one that is set. Null removes it, and all calls go on. */
  setTrap(trap: Trap | null): Promise<void>;
}

/** An ambush has killed nodes at a crash point. */
export interface Strike {
  /** As a phrase: `cut the power to n2 at sync:wal/#.log`. */
  readonly what: string;
  /** The first one was at the point. The others were killed with it. */
  readonly nodes: readonly NodeId[];
  readonly point: string;
  readonly how: 'crash' | 'power-cut';
  readonly hold: Trap['hold'];
  /** Set if the call was made: for how many ms the node went on. @internal */
  readonly after?: number;
  /** Set if it was a torn power cut: the files that had unsynced pages. */
  readonly tornFiles?: readonly TornFile[];
  /** Set if the node was starting again after the kill before. */
  readonly isInRecovery?: true;
  /** When the kill was requested, and when the nodes were certainly down, on the run's clock. */
  readonly startNs: number;
  readonly inForceNs: number;
  /** When their restart was requested. */
  readonly healingNs: number;
}

/** For each crash point, how many calls were seen, and how often an ambush killed a node there. */
export type PointCounts = Readonly<
  Record<string, { readonly calls: number; readonly strikes: number }>
>;

export function addPointCounts(all: readonly (PointCounts | undefined)[]): PointCounts {
  const sums = new Map<string, PointCounts[string]>();
  for (const [point, { calls, strikes }] of all.flatMap((counts) => Object.entries(counts ?? {}))) {
    const sum = sums.get(point) ?? { calls: 0, strikes: 0 };
    sums.set(point, { calls: sum.calls + calls, strikes: sum.strikes + strikes });
  }
  return Object.fromEntries(sums);
}

/** The acknowledged writes of some time, and the syncs of all nodes. @internal */
export interface SyncCounts {
  readonly writes: number;
  readonly syncs: number;
}

export function countSyncs(calls: readonly (readonly [point: string, count: number])[]): number {
  return calls.reduce((sum, [point, count]) => sum + (point.startsWith('sync:') ? count : 0), 0);
}

/** The warning of `doctor`, runs and nights. */
export function describeFewSyncs({ writes, syncs }: SyncCounts): string {
  const times =
    syncs === 0
      ? 'never synced'
      : syncs === 1
        ? 'synced only once'
        : `synced only ${syncs.toLocaleString('en')} times`;
  return `the nodes acknowledged ${writes.toLocaleString('en')} writes, but ${times}. A power cut of all nodes may lose writes, unless the store uses O_DSYNC or io_uring`;
}
