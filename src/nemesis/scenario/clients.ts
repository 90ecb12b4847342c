import type { NodeId } from '../../contract/system.ts';

/** How clients must behave from now on. */
export interface ClientOrders {
  /** The nodes that they send requests to. Default: all that have clients. */
  readonly nodes?: readonly NodeId[];
  /** Operations per second, of all clients together. */
  readonly rate?: number;
  /** The percentages of clients that only write and that only read. Default: 0. */
  readonly writers?: number;
  readonly readers?: number;
  readonly scouts?: number;
}

/** How the clients' writes have fared since some time. */
export interface Service {
  /** Of those that began since then. */
  readonly answered: number;
  readonly unanswered: number;
  /** Those of the answered ones that succeeded. */
  readonly written: number;
  /** The share of that time in which writes were answered about as often as without faults. */
  readonly share: number;
}

export const NO_SERVICE: Service = { answered: 0, unanswered: 0, written: 0, share: 1 };

/** What the nemesis can tell the clients, and learn from them. */
export interface Clients {
  readonly steerClients: (orders: ClientOrders) => void;
  /** @param sinceNs on the cluster's clock */
  readonly measureService: (sinceNs: number) => Service;
}
