import type { DiskProblem } from '../../base/disk-problem.ts';
import type { NodeId } from '../../base/network.ts';
import type { NodePoints } from '../crash-points.ts';
import type { TornFile } from '../torn-file.ts';
import type { UncutFiles } from '../uncut-files.ts';

/** Makes nodes lose what they have not synced: the ability `power-cut`. */
export interface CanCutPower {
  /** Kills the node's process and discards its unsynced writes. */
  powerCut?(node: NodeId): Promise<void>;
  /**
   * A power cut that keeps the part of the unsynced pages that `seed` chooses. Default: `powerCut`.
   */
  tornPowerCut?(node: NodeId, seed: number): Promise<readonly TornFile[]>;
  /** The nodes that have lost power, and may keep data where that discards nothing. */
  listUncutFiles?(): Promise<readonly UncutFiles[]>;
}

/** Delays or fails the calls of a node's disk: the abilities `disk` and `crash-points`. */
export interface CanDisturbDisks {
  /**
   * Sets the problem of a node's disk, replacing any earlier one. `{}` repairs the disk, but does
   * not restart the node. Required for the abilities `disk` and `crash-points`; the second needs no
   * full disks.
   */
  setDiskProblem?(node: NodeId, problem: DiskProblem): Promise<void>;
  /**
   * Required for the ability `crash-points`. Undefined if the run does not watch them.
   * @internal
   */
  getCrashPoints?(node: NodeId): NodePoints | undefined;
}

/** Corrupts or wipes the files of a node: the ability `damage`. */
export interface CanDamageFiles {
  /** Required for the ability `damage`, like `describeExit`. Undefined if the node has no disk. */
  getDisk?(node: NodeId): NodeDisk | undefined;
  /** How a damaged node last ended by itself, with its last words. Null if it never did. */
  describeExit?(node: NodeId): string | null;
}

/** The contents of files, by their paths. */
export type Files = ReadonlyMap<string, Uint8Array>;

/**
 * The files of a node. They may be changed only while it is down, and a change is durable. From
 * then on, the node may end by itself or never start, without a `Cluster.failure`.
 * @internal
 */
export interface NodeDisk {
  readFiles(): Promise<Files>;
  /** Replaces the content of a file that exists. */
  writeFile(path: string, bytes: Uint8Array): Promise<void>;
  /** Removes all files and folders. */
  wipe(): Promise<void>;
}
