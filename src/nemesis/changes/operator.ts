import { plural } from '../../../checker/plural.ts';
import { NS_PER_MS } from '../../base/time.ts';
import { beginWait, poll } from '../../base/waits.ts';
import type { AdminCommand, AdminCommandReply, Cluster, NodeId } from '../../contract/system.ts';
import { ClusterSnapshot } from '../cluster-snapshot.ts';
import type { StopSignal } from '../wait.ts';

/** An order for one node. */
export interface NodeOrder {
  readonly node: NodeId;
  readonly order: AdminCommand;
}

/** A state of the cluster that an operator tries to reach. */
export interface Goal {
  /**
   * The evidence in this snapshot that the goal is reached, such as `log entry 57`. Null if there
   * is none.
   */
  shownBy(snapshot: ClusterSnapshot): string | null;
  /** The orders to give now. Empty while nobody leads. */
  orders(snapshot: ClusterSnapshot): readonly NodeOrder[];
  /** Called when a node accepted its order. */
  onAccepted?(node: NodeId): void;
}

/** How long an operator may give orders. */
export interface OrderDeadline {
  /** When every fault must be healed, on the cluster's clock. */
  readonly endNs: number;
  readonly stop: StopSignal;
}

/** How long to wait before the cluster is checked again. */
const POLL_MS = 100;

/**
 * An order may take longer than a short fault, because elections can delay it. But if it fails, the
 * next step of a scenario should not wait too long.
 */
const PATIENCE_MS = { least: 2000, openEnded: 3000, most: 5000 };

/** How long to keep giving orders for a fault. */
export function patienceMsFor(forMs: number, isOpenEnded = false): number {
  if (isOpenEnded) return PATIENCE_MS.openEnded;
  return Math.min(Math.max(forMs, PATIENCE_MS.least), PATIENCE_MS.most);
}

/** A store may word each refusal differently, for example with the number of the request. */
const SHOWN_REASONS = 5;

/** The outcome of an operator's attempt to reach a goal. */
export class OperatorAttempt {
  /** The evidence that the goal was reached; null if it was not. */
  shownBy: string | null = null;
  #accepted = 0;
  readonly #failures = new Map<string, number>();

  get isDone(): boolean {
    return this.shownBy !== null;
  }

  /** Whether a node accepted any of the orders. */
  get wasAccepted(): boolean {
    return this.#accepted > 0;
  }

  count(reply: AdminCommandReply | null): void {
    if (reply?.ok === true) this.#accepted += 1;
    else {
      const { error } = reply ?? {};
      const why = error === undefined ? 'unanswered' : `refused: ${error.replaceAll('_', ' ')}`;
      this.#failures.set(why, (this.#failures.get(why) ?? 0) + 1);
    }
  }

  /** `2 requests accepted, 3 refused: not caught up`. */
  toString(): string {
    const failures = [...this.#failures].map(([why, times]) => `${times} ${why}`);
    const more = failures.length > SHOWN_REASONS ? ['and others'] : [];
    return [this.#acceptedPhrase, ...failures.slice(0, SHOWN_REASONS), ...more].join(', ');
  }

  get #acceptedPhrase(): string {
    if (this.wasAccepted) return `${plural(this.#accepted, 'request')} accepted`;
    // Another fault may have reached the same goal first.
    return this.isDone ? 'by another request' : 'no request accepted';
  }
}

/**
 * Gives orders until a goal is reached. A node may refuse an order, not answer, or carry it out
 * late. So the only evidence is the state that the nodes report afterwards.
 */
export class Operator {
  readonly #cluster: Cluster;
  readonly #deadline: OrderDeadline;

  constructor(cluster: Cluster, deadline: OrderDeadline) {
    this.#cluster = cluster;
    this.#deadline = deadline;
  }

  /** @param graceMs the time that remains even if the fault phase is over */
  async pursue(goal: Goal, patienceMs: number, graceMs: number): Promise<OperatorAttempt> {
    const { clock } = this.#cluster;
    const nowNs = clock.nowNs();
    const lastNs = Math.max(this.#deadline.endNs, nowNs + graceMs * NS_PER_MS);
    const untilNs = Math.min(nowNs + patienceMs * NS_PER_MS, lastNs);
    const attempt = new OperatorAttempt();
    using wait = beginWait('a new leader or new members', clock, (untilNs - nowNs) / NS_PER_MS);
    const tryOnce = async () => {
      const snapshot = await ClusterSnapshot.of(this.#cluster);
      attempt.shownBy = goal.shownBy(snapshot);
      if (attempt.isDone || this.#deadline.stop.stopped || clock.nowNs() >= untilNs) return true;
      for (const { node, order } of goal.orders(snapshot)) {
        const reply = (await this.#cluster.order?.(node, order)) ?? null;
        attempt.count(reply);
        if (reply?.ok === true) goal.onAccepted?.(node);
        else wait.note(reply?.error ?? 'no answer');
      }
      return false;
    };
    await poll(tryOnce, { time: clock, pauseMs: POLL_MS });
    return attempt;
  }
}
