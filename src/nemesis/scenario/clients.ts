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
  /** The percentage of clients that may wait through a failover at a time. */
  readonly patient?: number | undefined;
  /** The percentage of changes that are deletes, if the client has that function. */
  readonly deletes?: number | undefined;
  /** At most so many events back, the watcher that roams resumes. */
  readonly rewind?: number | undefined;
  /** Whether the writes only fill the log, so that they are as cheap as possible. */
  readonly fill?: boolean | undefined;
}

/** How the clients' writes have fared since some time. */
export interface WriteService {
  /** Of those that began since then. */
  readonly answered: number;
  readonly unanswered: number;
  /** Those that have not ended yet. They count as neither. */
  readonly pending?: number;
  /** Those of the answered ones that succeeded. */
  readonly written: number;
  /** When the first of these did, on the run's clock. */
  readonly writtenNs?: number | undefined;
  /** Whether the latest writes have all failed, for longer than by chance. */
  readonly hasStoppedWriting?: boolean;
  /** Whether any operation has succeeded, a read too. */
  readonly hasServed?: boolean;
  /** The nodes through which one has. A driver names none. */
  readonly servers: readonly NodeId[];
}

export const NO_SERVICE: WriteService = { answered: 0, unanswered: 0, written: 0, servers: [] };

/** What the nemesis can tell the clients, and learn from them. */
export interface ClientControl {
  readonly steerClients: (orders: ClientOrders) => void;
  /** @param sinceNs on the cluster's clock */
  readonly measureService: (sinceNs: number) => WriteService;
}
