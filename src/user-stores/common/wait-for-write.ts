import type { Clock } from '../../base/clock.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait } from '../../base/waits.ts';

/** Long, because some stores answer long before they elect their first leader. */
const TIMEOUT_MS = 20_000;
const TIMEOUT_ELECTIONS = 4;

/** Why a node did not accept a write. */
export interface WriteRefusal {
  readonly reason: string;
  /** Whether waiting cannot help. The reason is then a whole sentence. */
  readonly isFinal?: boolean;
}

/** How to find out whether a cluster accepts writes yet. */
export interface WriteProbe<Node> {
  readonly nodes: readonly Node[];
  readonly clock: Clock;
  readonly pollMs: number;
  readonly electionTimeoutMs?: number | undefined;
  /** Default: 20 s, or a few election timeouts if that is longer. */
  readonly timeoutMs?: number;
  /** Resolves with null if the node accepted the write. */
  write(node: Node): Promise<WriteRefusal | null>;
  /** @param reasons the last one of each node */
  describeTimeout(reasons: string, timeoutMs: number): string;
}

/**
 * Waits until a node of a started cluster accepts a write.
 *
 * @returns null if one did, otherwise a sentence that says why none did
 */
export async function waitForWrite<Node extends { readonly name: string }>(
  probe: WriteProbe<Node>,
): Promise<string | null> {
  const { nodes, clock, pollMs, electionTimeoutMs = 0 } = probe;
  const timeoutMs = probe.timeoutMs ?? Math.max(TIMEOUT_MS, TIMEOUT_ELECTIONS * electionTimeoutMs);
  const untilNs = clock.nowNs() + timeoutMs * NS_PER_MS;
  const reasons = new Map<Node, string>();
  using wait = beginWait('a node to accept a write', clock, timeoutMs);
  while (clock.nowNs() < untilNs) {
    for (const node of nodes) {
      const refusal = await probe.write(node);
      if (refusal === null) return null;
      if (refusal.isFinal) return refusal.reason;
      wait.note(refusal.reason);
      reasons.set(node, `${node.name}: ${refusal.reason}`);
    }
    await clock.sleep(pollMs);
  }
  return probe.describeTimeout([...reasons.values()].join('; '), timeoutMs);
}
