import type { Machine } from '../../base/machine.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ClusterConfig, Latency } from '../cluster/config.ts';
import type { Settings } from '../settings.ts';
import type { Culprit, FoundLines, SourceLine } from '../source-line.ts';
import type { TraceCheck, TraceContext } from '../trace-check.ts';

/** Prepares the runs of a store with real nodes, such as one in containers. */
export interface RunsOnMachine {
  /** Its runs and nights read the time and the load from this. Default: the real one @internal */
  readonly machine?: Machine | undefined;
  /** How many times as fast its clocks run, unless a run says otherwise. Default: 1 */
  readonly speed?: number | undefined;
  /**
   * Validates the system's files with Docker, before a run starts anything.
   *
   * @throws UsageError that names the file, the line and the fix
   */
  checkFiles?(settings: Settings): Promise<void>;
}

/** Lets a simulated store run in memory, with more latency, or in a debugger. */
export interface RunsInSimulator {
  /** The highest latency that a random run may have. Default: none */
  readonly maxLatency?: Latency;
  /** Makes a cluster that writes no files. Only in the simulator. */
  makeClusterInMemory?(config: Omit<ClusterConfig, 'nodesFolder'>): ClusterInMemory;
  /** Only for JavaScript in the simulator. @internal */
  readonly sourceDebugger?: SourceDebugger;
}

/** A cluster whose nodes keep their traces in memory. @internal */
export interface ClusterInMemory {
  readonly cluster: Cluster;
  /** Checks what its nodes traced, like `System.checkTraces`. */
  checkTraces(context: TraceContext): TraceCheck;
}

/**
 * Repeats a failed run on the cluster that its argument makes. Resolves with whether clients saw
 * the same as in that run.
 * @internal
 */
export type Replay = (
  makeCluster: (config: Omit<ClusterConfig, 'nodesFolder'>) => Cluster,
) => Promise<boolean>;

/** Looks into the source of a system's nodes while a failed run is repeated. @internal */
export interface SourceDebugger {
  /**
   * Finds the line that is behind the culprit, and those that sent messages and answers from a few
   * seconds before it until `endNs`. Without a message or an answer to blame, these are the last
   * few seconds before `endNs`. Null if the replay went differently.
   */
  findLines(culprit: Culprit | null, endNs: number, replay: Replay): Promise<FoundLines | null>;
  /**
   * Waits for a debugger, and pauses at that line. Resolves after the replay, with false if there
   * is no such line.
   *
   * @param prepare called before the wait; resolves with the inspector's port on loopback
   */
  pause(
    culprit: Culprit,
    replay: Replay,
    prepare: (line: SourceLine) => Promise<number>,
  ): Promise<boolean>;
}
