import type { Target } from './load.ts';

/** How to start a node. */
export interface NodeProgram {
  /** The path of a program on this machine; null for Node, with a script in `args`. */
  readonly program: string | null;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** Where the nodes of a cluster run: as processes on this machine, or in containers. */
export interface Runtime {
  /** The address on which nodes listen. */
  readonly listenHost: string;
  /** The path of a node's data folder, as the node sees it. */
  dataFolder(id: number): string;
  /** The port with this name on which the node listens. */
  portInside(id: number, name: string): number;
  /** The host name by which other nodes reach this one. */
  hostOf(id: number): string;
  start(id: number, program: NodeProgram): Promise<void>;
  /** The same port on this machine's loopback interface; known once the node is started. */
  portOutside(id: number, name: string): number;
  /** The process ids of the nodes on this machine. */
  pids(): Promise<readonly number[]>;
  /** Ends all nodes and removes what they created. */
  stop(): Promise<void>;
}

/** The ids of the nodes of every cluster. */
export const NODES: readonly number[] = [1, 2, 3];

/** A running cluster. */
export interface Store {
  /** Connects the load generator to the leader. */
  target(): Promise<Target>;
  /** The number of write-ahead log syncs on all nodes since they started. */
  syncs(): Promise<number>;
}
