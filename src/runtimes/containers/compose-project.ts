import type { Roles } from '../../base/roles.ts';
import type { Timeouts } from '../../contract/client-factory.ts';
import type { AllowedAddress } from '../../contract/outside.ts';
import type { ImageWaiting } from './engine/images.ts';

/** A compose file, some services of which are the nodes of a store. */
export interface ComposeProject {
  /** The name of the store. */
  readonly name: string;
  /** Absolute path. */
  readonly composeFile: string;
  /** Further compose files, which are merged into the first in this order. */
  readonly overrideFiles?: readonly string[];
  /** Services under test; node 1 is the first. */
  readonly nodes: readonly string[];
  /** The port inside the container to which clients connect, unless a role has its own. */
  readonly port: number;
  readonly roles?: Roles | undefined;
  /** As in `splitbrain.yaml`. */
  readonly allowedExits?: readonly string[] | undefined;
  readonly electionTimeoutMs?: number;
  /** Whether any majority of the nodes must serve. */
  readonly servesWithMajority?: boolean | undefined;
  /** Missing for a store whose timeouts the user cannot set. */
  readonly timeouts?: Pick<Timeouts, 'startMs' | 'restartMs'>;
  /**
   * All that its services may reach beyond the run. Missing: everything but the user's own copy.
   */
  readonly outside?: readonly AllowedAddress[] | undefined;
  /**
   * Ports that get their routes before they listen, so that no connection to them is direct. Until
   * then, a peer's connection is closed instead of refused.
   */
  readonly peerPorts?: readonly number[];
  /** The port on which nodes report their status and take orders. Default: `port`. */
  readonly adminPort?: number;
  /** Creates the compose file and its images, if they do not exist before a run. */
  readonly prepare?: (waiting: ImageWaiting) => Promise<void>;
  /** Set if nodes write traces, for `System.checkTraces`. */
  readonly trace?: TraceFile;
}

/** Where a node in a container writes its trace. */
export interface TraceFile {
  /**
   * A file in the node's container. Its folder becomes a volume of its own, which no power cut
   * affects.
   */
  readonly file: string;
  /**
   * If a node exits with one of these codes, its trace says why. The run goes on, and the node
   * stays down.
   */
  readonly exitCodes: readonly number[];
}
