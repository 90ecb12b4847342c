import type { ClockProfile } from '../../base/clock.ts';
import type { NodeId } from '../../base/network.ts';
import type { Settings } from '../settings.ts';
import type { Upgrade } from '../upgrade.ts';

/** How much longer than usual a message and a sync take in the simulator. */
export interface Latency {
  readonly networkMs: number;
  readonly diskMs: number;
}

/** What a cluster is built from. */
export interface ClusterConfig {
  /** Names the run's containers and labels, so no other run on the engine may have it. */
  readonly runId: string;
  readonly seed: number;
  readonly nodes: readonly NodeId[];
  /** How many clients will open sessions. */
  readonly clients: number;
  /** The name of the clients' workload. Default: a key-value workload. */
  readonly workload?: string;
  readonly settings: Settings;
  /** Default: none. */
  readonly latency?: Latency | undefined;
  /** How many times as fast the clocks of all services run. Only in containers. Default: 1 */
  readonly speed?: number | undefined;
  /** By node. Default: `none`. */
  readonly clockProfiles: Readonly<Record<NodeId, ClockProfile>>;
  /**
   * Whether the run may have power cuts. If so, the cluster must track what each disk has synced.
   */
  readonly powerCuts: boolean;
  /** Whether the run may have faults that the ability `crash-points` can do. */
  readonly crashPoints?: boolean;
  /**
   * Whether the seed has chosen the faults. The cluster then starts without an ability that turns
   * out to be missing, and names it in `obstacles`. Otherwise it refuses to start.
   */
  readonly areFaultsDrawn?: boolean;
  /** The kinds of fault that the run may inject. Default: none that need preparation. */
  readonly faults?: readonly string[];
  /**
   * Whether an exit is a bug that the run's night has seen already. Its node then starts again.
   * @internal
   */
  readonly isKnownExit?: ((error: Error) => boolean) | undefined;
  /** `settings` has its first release. @internal */
  readonly upgrade?: Upgrade | undefined;
  /**
   * An existing folder for the nodes' logs and traces: `<folder>/<node>.log` and `<node>.jsonl`,
   * with the node's number. The run gives each log the name of its node, too.
   * Copies of what nodes had on their disks are `<node>-<name>.tar.gz`. The run keeps them only if
   * it found a problem, and the user has asked for them.
   */
  readonly nodesFolder: string;
  /** Called if the start is slow, with the reason, such as `pulling redis:7.0`. */
  readonly onDelay?: (reason: string) => void;
  /** Called for each line of a log in which a secret was masked. Both forms begin with the time. */
  readonly onMaskedLine?: (saved: string, printed: string) => void;
}
