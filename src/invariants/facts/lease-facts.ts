import type { TraceLine } from '../events.ts';
import type { InvariantFindings } from '../finding.ts';

/** The traces round uptimes down to multiples of this. */
const UPTIME_STEP_MS = 10;

/**
 * Checks that nobody is elected while another leader's lease lasts (thesis 6.4.1). That needs the
 * order of events on different nodes. It is known in the simulator, where all nodes share a clock,
 * and in containers that run on one kernel and report its uptime.
 */
export class LeaseFacts {
  readonly #findings: InvariantFindings;
  /** The last use of the lease of each term. */
  readonly #lastUses = new Map<number, TraceLine>();
  /** The boot ids that nodes reported; undefined for a node that did not. */
  readonly #bootIds = new Set<string | undefined>();

  constructor(findings: InvariantFindings) {
    this.#findings = findings;
  }

  addStart({ bootId }: TraceLine): void {
    this.#bootIds.add(bootId);
  }

  /** A leader answered reads without asking a majority, because its lease was valid. */
  addUse(line: TraceLine): void {
    const known = this.#lastUses.get(line.term);
    // At most one node has the lease of a term, and its trace is read in order.
    if (known === undefined || known.time < line.time || known.uptimeMs !== undefined) {
      this.#lastUses.set(line.term, line);
    }
  }

  /** @param elections the events in which nodes became leader */
  finish(elections: readonly TraceLine[], hasTrueTime: boolean): void {
    // In a sandbox such as gVisor, each container has its own kernel, and uptimes cannot be
    // compared.
    const isOneKernel = this.#bootIds.size === 1 && !this.#bootIds.has(undefined);
    if (!hasTrueTime && !isOneKernel) return;
    const isAfter = hasTrueTime ? isAfterByTime : isAfterByUptime;
    for (const use of this.#lastUses.values()) {
      if (elections.some(({ term }) => term > use.term))
        this.#findings.count('disjoint leases', use);
      for (const election of elections) {
        if (election.term <= use.term || !isAfter(use, election)) continue;
        const message = `${this.#findings.name(use.node)} used its lease of term ${use.term} after ${this.#findings.name(election.node)} was elected in term ${election.term}`;
        this.#findings.add('disjoint leases', message, election, use);
      }
    }
  }
}

function isAfterByTime(use: TraceLine, election: TraceLine): boolean {
  return election.time < use.time;
}

/** False if rounding leaves the order open. */
function isAfterByUptime({ uptimeMs }: TraceLine, election: TraceLine): boolean {
  if (uptimeMs === undefined || election.uptimeMs === undefined) return false;
  return election.uptimeMs + UPTIME_STEP_MS < uptimeMs;
}
