import type { RaftConfig } from '../../config.ts';
import type { Effect } from '../../effects.ts';
import type { Entry, NodeId, RaftMessage } from '../../messages.ts';
import type { Recovered } from '../../recovered.ts';
import { Invariants } from '../invariants.ts';
import { type NodeWorld, TestNode } from '../node.ts';
import { describeEffect, describeMessage } from './describe.ts';
import { ScriptError } from './script.ts';

/** A message that was sent and has not arrived yet. */
export interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: RaftMessage;
  /** The name that a script gave to this delayed message; null if it may arrive at any time. */
  delayedAs: string | null;
}

/** A server as described in a script. */
export interface ServerSetup {
  readonly name: string;
  readonly held: Recovered;
}

/** If the servers are not quiet after this many rounds, they never will be. */
const MAX_ROUNDS = 100;

/**
 * The servers of a script, their disks, and the messages between them. Nothing happens unless a
 * command says so, and everything that happens is reported. The invariants of Figure 3 are checked
 * on the way.
 */
export class TranscriptWorld implements NodeWorld {
  readonly invariants: Invariants = new Invariants();
  readonly nodes: readonly TestNode[];
  inFlight: InFlightMessage[] = [];
  readonly #names: readonly string[];
  #lines: string[] = [];
  /** A heading that is printed above the next reported line. */
  #heading: string | null = null;

  /** @param spares how many servers, from the end, are not members at first */
  constructor(
    setups: readonly ServerSetup[],
    spares: number,
    config: Omit<RaftConfig, 'id' | 'members'>,
  ) {
    this.#names = setups.map(({ name }) => name);
    const members = setups.slice(0, setups.length - spares).map((_, i) => i + 1);
    this.nodes = setups.map(
      ({ held }, i) => new TestNode({ ...config, id: i + 1, members }, this, 1, held),
    );
  }

  /** @throws ScriptError if there is no such server */
  node(name: string): TestNode {
    const node = this.nodes[this.#names.indexOf(name)];
    if (node !== undefined) return node;
    throw new ScriptError(
      `there is no server "${name}"; the servers are ${this.#names.join(', ')}`,
    );
  }

  readonly nameOf = (id: NodeId): string => this.#names[id - 1] ?? `${id}`;

  /**
   * Runs an action under a heading. The heading is printed only if the action reports something.
   */
  act(heading: string, action: () => void): void {
    this.#heading = heading;
    action();
    this.#heading = null;
  }

  report(line: string): void {
    if (this.#heading !== null) this.#lines.push(`> ${this.#heading}`);
    this.#heading = null;
    this.#lines.push(`  ${line}`);
  }

  /** Prints lines without a heading. */
  print(lines: readonly string[]): void {
    this.#lines.push(...lines);
  }

  /** Returns the lines since the last call. */
  takeLines(): string[] {
    const lines = this.#lines;
    this.#lines = [];
    return lines;
  }

  flush(node: TestNode): void {
    this.act(`${this.nameOf(node.id)} flushes`, () => node.flush());
  }

  /** Completes the first `count` pending writes of a server. */
  persist(node: TestNode, count: number): void {
    if (node.disk.isIdle) return;
    this.act(`${this.nameOf(node.id)} completes its writes`, () => {
      node.sync(count);
      node.flush();
    });
  }

  deliver({ from, to, message }: InFlightMessage): void {
    const heading = `${this.nameOf(to)} receives from ${this.nameOf(from)}`;
    this.act(`${heading}: ${describeMessage(message)}`, () => {
      const node = this.nodes[to - 1] as TestNode;
      this.#printHeading();
      node.receive(from, message);
      node.flush();
    });
  }

  /** Lets these servers flush, write and exchange messages until nothing more happens. */
  stabilize(nodes: readonly TestNode[]): void {
    const ids = new Set(nodes.map(({ id }) => id));
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const before = this.#lines.length;
      for (const node of nodes) {
        this.flush(node);
        this.persist(node, Number.POSITIVE_INFINITY);
      }
      const due = this.take(
        ({ from, to, delayedAs }) => delayedAs === null && ids.has(from) && ids.has(to),
      );
      for (const each of due) this.deliver(each);
      if (this.#lines.length === before) return;
    }
    throw new ScriptError(`the servers are still busy after ${MAX_ROUNDS} rounds`);
  }

  /**
   * Removes matching messages from those in flight and returns them, in the order they were sent.
   */
  take(matches: (each: InFlightMessage) => boolean): InFlightMessage[] {
    const taken = this.inFlight.filter(matches);
    this.inFlight = this.inFlight.filter((each) => !taken.includes(each));
    return taken;
  }

  disks(): readonly (readonly Entry[])[] {
    return this.nodes.map(({ disk }) => disk.entries);
  }

  send(from: NodeId, to: NodeId, message: RaftMessage): void {
    this.inFlight.push({ from, to, message, delayedAs: null });
    this.report(`sends to ${this.nameOf(to)}: ${describeMessage(message)}`);
  }

  onEffect(node: TestNode, effect: Effect): void {
    if (effect.type === 'send') {
      if (effect.after <= node.durableSeq) return;
      const { to, message, after } = effect;
      this.report(
        `will send ${message.type} to ${this.nameOf(to)} once write #${after} is on disk`,
      );
      return;
    }
    const line = describeEffect(effect, node.raft.term, this.nameOf);
    if (line !== null) this.report(line);
  }

  /** Prints the heading now, even if nothing will be reported. */
  #printHeading(): void {
    if (this.#heading !== null) this.#lines.push(`> ${this.#heading}`);
    this.#heading = null;
  }
}
