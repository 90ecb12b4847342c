/**
 * A service of the cluster under test, and every way to name it. The firewall, the faults, the guard
 * of the client and `doctor` all read this.
 */
export interface KnownService {
  readonly name: string;
  /** All its names in lower case, with its own first. Replicas and aliases may share one. */
  readonly names: readonly string[];
  /** Its IPv4 addresses: a fixed one first, and then the one that Docker has given it in this run. */
  readonly addresses: readonly string[];
}
