import type { NodeId } from '../../contract/system.ts';

/** How clients must behave from now on. */
export interface ClientOrders {
  /** The nodes that they send requests to. Default: all that have clients. */
  readonly nodes?: readonly NodeId[];
  /** Operations per second, of all clients together. */
  readonly rate?: number | undefined;
  /** The percentages of clients that only write and that only read. Default: 0. */
  readonly writers?: number | undefined;
  readonly readers?: number | undefined;
  readonly scouts?: number | undefined;
  /** The percentage of clients that may be waiting through a failover at the same time. */
  readonly patient?: number | undefined;
  /** The percentage of changes that are deletes, if the client has that function. */
  readonly deletes?: number | undefined;
  /** The roaming watcher resumes at most this many events back. */
  readonly rewind?: number | undefined;
  /** Whether the writes only fill the log, so that they are as cheap as possible. */
  readonly fill?: boolean | undefined;
}

/** How the clients' writes have fared since some time. */
export interface WriteService {
  /** Counts only the writes that began since that time. */
  readonly answered: number;
  readonly unanswered: number;
  /** The writes that are still in progress. They count as neither answered nor unanswered. */
  readonly pending?: number;
  /** The answered writes that succeeded. */
  readonly written: number;
  /** When the first write succeeded, on the run's clock. */
  readonly writtenNs?: number | undefined;
  /** Whether the latest writes have all failed, for longer than chance would explain. */
  readonly hasStoppedWriting?: boolean;
  /** Whether any operation has succeeded, including reads. */
  readonly hasServed?: boolean;
  /** The nodes through which an operation has succeeded. A driver reports no nodes. */
  readonly servers: readonly NodeId[];
}

export const NO_SERVICE: WriteService = { answered: 0, unanswered: 0, written: 0, servers: [] };

/** What the nemesis can tell the clients, and learn from them. */
export interface ClientControl {
  readonly steerClients: (orders: ClientOrders) => void;
  /** @param sinceNs on the cluster's clock */
  readonly measureService: (sinceNs: number) => WriteService;
}
