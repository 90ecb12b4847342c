import type { StoreReply } from './store-client.ts';

/** A reply without a result: the node refused, or did not answer. */
export type EmptyReply = Extract<StoreReply, { ok: false }>;

/** Which nodes a client may ask, and which one first. */
export interface RouteOptions {
  /** All nodes that can be asked; not empty. */
  readonly nodes: readonly number[];
  /**
   * The node that reads never leave, and that writes ask first. Undefined if any node may be asked.
   */
  readonly pinnedTo: number | undefined;
  /** The node to ask first. */
  readonly home: number;
}

/**
 * Decides which node a process asks next. A process that is not pinned stays with the node that
 * last served it. If that refuses, it asks the leader that the refusal names, or else the next
 * node. A pinned process reads only from its own node. Its writes start there too, but go on to
 * other nodes: only the leader accepts writes, and its own node may never lead.
 */
export class NodeChooser {
  readonly #nodes: readonly number[];
  readonly #pinnedTo: number | undefined;
  readonly #silent = new Set<number>();
  #node: number;
  #cameByHint = false;
  #mayLeave = true;

  constructor({ nodes, pinnedTo, home }: RouteOptions) {
    this.#nodes = nodes;
    this.#pinnedTo = pinnedTo;
    this.#node = pinnedTo ?? home;
  }

  get node(): number {
    return this.#node;
  }

  /** Also forgets which nodes were silent: they may have recovered since the last operation. */
  beginOperation(isRead: boolean): void {
    this.#mayLeave = this.#pinnedTo === undefined || !isRead;
    this.#node = this.#pinnedTo ?? this.#node;
    this.#silent.clear();
    this.#cameByHint = false;
  }

  /**
   * Chooses the next node after a refusal. If the refusal names a leader, that is asked next, with
   * two exceptions. A node that was itself asked because of such a hint cannot give another one:
   * during an election, two nodes may name each other for a long time. And a node that was silent
   * during this operation is not asked again: followers still name a dead leader for a while.
   *
   * @returns whether to ask the next node at once, without a pause, because the refusal named it
   */
  moveOn(reply: EmptyReply): boolean {
    if (!this.#mayLeave) return false;
    if (reply.node === undefined) this.#silent.add(this.#node);
    // An overloaded leader is still the leader.
    if (reply.error === 'busy') return false;
    const hint = reply.leader;
    if (hint !== undefined && !this.#cameByHint && this.#isWorthAsking(hint)) {
      this.#node = hint;
      this.#cameByHint = true;
      return true;
    }
    this.#node = this.#following(this.#node);
    this.#cameByHint = false;
    return false;
  }

  #isWorthAsking(node: number): boolean {
    return node !== this.#node && this.#nodes.includes(node) && !this.#silent.has(node);
  }

  #following(node: number): number {
    return this.#nodes[(this.#nodes.indexOf(node) + 1) % this.#nodes.length] ?? node;
  }
}
