import type { NodeFacts } from '../../base/diagnosis.ts';
import type { CopiedPath } from '../copied-path.ts';
import type { LinkSharing } from '../link-sharing.ts';
import type { NodeActivity } from '../node-activity.ts';
import type { OutsideConnection } from '../outside.ts';
import type { Situations } from '../situations.ts';

/** Reports what the runtime sees of its nodes, without asking the store. */
export interface ReportsOnNodes {
  /** The situations that only the runtime can see, in its disks and its network. */
  listSituations?(): Situations;
  /** What the runtime knows about each node without asking the store. It explains failures. */
  inspect?(): Promise<readonly NodeFacts[]>;
  /** What the nodes have done until `stop` ended them. @internal */
  readonly activity?: NodeActivity | undefined;
}

/** Describes the machine that runs the nodes. */
export interface ReportsOnMachine {
  /** The load of the machine that runs its nodes, which need not be ours. @internal */
  readonly loadPerCore?: number | undefined;
  /** The version of the kernel that runs its nodes, once it has started. @internal */
  readonly kernel?: string | undefined;
}

/** Reports what nodes and clients have used beyond the run's own links and files. */
export interface ReportsOnOutside {
  /** What the nodes have tried to use, although the simulator does not have it, such as `fetch`. */
  listRefusals?(): readonly string[];
  /**
   * What its services and the user's client have tried to reach beyond the run. It also works after
   * `stop`, and after a start that failed.
   */
  listOutsideConnections?(): Promise<readonly OutsideConnection[]>;
  /** The user's files and folders that it has replaced. It also works after `stop`. */
  listCopies?(): readonly CopiedPath[];
  /**
   * Whether the nodes have sent each other nothing since the start, and show no sign of a way
   * around our links. Only a runtime that carries every message itself can know. @internal
   */
  areNodesSilent?(): boolean;
  /** Null unless the client is the user's. */
  measureClients?(): Promise<ClientTraffic | null>;
}

/** Prepares logs, traces and messages for the records of a run. */
export interface KeepsLogs {
  /** Lets a check of the traces see all events until now. Without it, only the end of a run can. */
  flushTraces?(): void;
  /**
   * The run starts at this time of the cluster's clock. Returns true if the times in the nodes'
   * logs now count from it.
   * @internal
   */
  restartLogClock?(startNs: number): boolean;
  /** Hides further secrets of the store, in a message that a run stores. */
  mask?(text: string): string;
}

/** Where a user's client has sent its requests since the cluster started. @internal */
export interface ClientTraffic {
  /** Requests (or packets) that reached the nodes on the links from clients. */
  readonly requests: number;
  /** What else it tried to connect to, as `host:port`. Known only for JavaScript. */
  readonly otherAddresses: readonly string[];
  /** Missing if each host has kept to its own links, or if that cannot be seen. */
  readonly linkSharing?: LinkSharing | undefined;
}
