/**
 * What a cluster consists of, and what only looks like a part of it. The firewall, the faults, the
 * guard of the client and `doctor` all read this.
 */
export interface ClusterDescription {
  /** The nodes, and all other services with a network of their own. */
  readonly services: readonly KnownService[];
  readonly ownCopy: OwnCopy;
}

/** A service of the cluster under test, and every way to name it. */
export interface KnownService {
  readonly name: string;
  /** All its names, with its own first. Several services may share one. */
  readonly names: readonly string[];
  /**
   * Its IPv4 addresses: a fixed one first, and then the one that Docker has given it in this run.
   */
  readonly addresses: readonly string[];
}

/** Where the user's own copy of the store is, or would be if it ran. No run may reach it. */
export interface OwnCopy {
  readonly ports: readonly PublishedPort[];
  /** The IP addresses of its containers. */
  readonly addresses: readonly string[];
}

/** A port of this machine that the user's compose file publishes. A run does not. */
export interface PublishedPort {
  /** Default: all addresses of this machine. */
  readonly address?: string | undefined;
  readonly port: number;
  /** Default: `tcp`. */
  readonly protocol?: string;
  readonly service: string;
  /** The port of the service. */
  readonly target: number;
}

/** A port of this machine that leads to a port of a service. */
export interface LocalLink {
  readonly host: string;
  readonly port: number;
}

/** How one client host, or the harness, reaches any port of any service. */
export interface ClusterAccess extends ClusterDescription {
  /** Opens the link if it does not exist yet. Faults between this host and a node apply to it. */
  openLink(service: string, port: number): Promise<LocalLink>;
}
