import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Probe } from '../../../contract/situations.ts';
import { isUnclear, type TraceLine, type TraceRecord } from '../../../invariants/events.ts';
import { ObservedEvents } from '../../../invariants/observed-events.ts';
import { type KnownRole, RoleTracker } from '../../../invariants/progress/role-tracker.ts';
import type { NodeDirectory } from '../../../invariants/sources/form.ts';
import type { RaftNames } from '../../../invariants/sources/message-fields.ts';
import type { MessageReading } from '../../../invariants/sources/message-reading.ts';
import { MessageSource } from '../../../invariants/sources/message-source.ts';
import { parseStateLine, StateSource } from '../../../invariants/sources/state-source.ts';

/** Sees what the programs of a cluster send and print. */
export interface ProgramWatch {
  /** @param hasLostPower since its last start */
  started(node: NodeId, hasLostPower: boolean): void;
  /**
   * @param id as in `messages.jsonl`
   * @returns what to call each time the message arrives
   */
  sent(from: NodeId, to: NodeId, body: object, id: number): (() => void) | undefined;
  /**
   * Gets each line that a node prints to standard error.
   *
   * @returns false for an ordinary line, true for a state line, or what is wrong with a state line
   */
  printed(node: NodeId, line: string): boolean | string;
  /** Sets the functions that get each event of Raft, and each situation, as it happens. */
  listen?(listener: (node: NodeId, record: TraceRecord) => void, probe: Probe): void;
  /** The highest term that the node has shown, if that is known. */
  findTerm?(node: NodeId): number | undefined;
  /** How far the node has last shown its log to reach. */
  findLastIndex?(node: NodeId): number | undefined;
  /** Whether `findLeads` can tell who leads. */
  readonly showsLeader?: boolean;
  /** Whether the node acts as a leader. Null if it has led, but has fallen silent. */
  findLeads?(node: NodeId): boolean | null;
  /** Whether the node has just sent a snapshot, or a part of one. */
  isSendingSnapshot?(node: NodeId): boolean;
  /** Writes the events so far. */
  flush(): void;
}

/** What a first start has shown about a program's Raft. */
export interface ProbedRaft extends MessageReading {
  readonly names: RaftNames;
  readonly printsState: boolean;
  /** The events that show who leads. Null if none do, or if there are several groups. */
  readonly leaderSource: 'messages' | 'state lines' | null;
  /** How long a follower waited before it stood for election; null if that was not seen. */
  readonly failoverMs: number | null;
}

/**
 * Collects the events from which Raft's rules are checked after a run. During the run, they show who
 * leads and who sends a snapshot.
 */
export class RaftWatch implements ProgramWatch {
  readonly #leaderSource: ProbedRaft['leaderSource'];
  /** A leader that still leads sends something in this time. */
  readonly #silenceNs: number;
  readonly #roles = new Map<NodeId, KnownRole>();
  readonly #roleTracker = new RoleTracker((node, role) => this.#roles.set(node, role));
  /** When each node last sent a snapshot. */
  readonly #snapshotsNs = new Map<NodeId, number>();
  readonly #events: ObservedEvents;
  readonly #messages: MessageSource | null;
  readonly #states = new Map<NodeId, StateSource>();
  readonly #terms = new Map<NodeId, number>();
  readonly #lastIndexes = new Map<NodeId, number>();
  readonly #roster: NodeDirectory;
  readonly #nowNs: () => number;
  #listener: (node: NodeId, record: TraceRecord) => void = () => {};

  /** @param nodesFolder null to keep the events in memory */
  constructor(
    raft: ProbedRaft,
    nodesFolder: string | null,
    roster: NodeDirectory,
    nowNs: () => number,
    electionTimeoutMs: number,
  ) {
    const { dialect, names, leaderSource, failoverMs } = raft;
    this.#leaderSource = leaderSource;
    // Either time alone may be shorter than the pause between two heartbeats.
    this.#silenceNs = (electionTimeoutMs + (failoverMs ?? 0)) * NS_PER_MS;
    this.#events = new ObservedEvents(nodesFolder);
    this.#roster = roster;
    this.#nowNs = nowNs;
    this.#messages =
      dialect &&
      new MessageSource(dialect, names, roster, (node, record) => this.#add(node, record));
  }

  /** The events so far, if they are kept in memory. */
  get lines(): readonly TraceLine[] {
    return this.#events.lines;
  }

  started(node: NodeId, hasLostPower: boolean): void {
    const states =
      this.#states.get(node) ?? new StateSource('state lines', (record) => this.#add(node, record));
    this.#states.set(node, states);
    states.started(hasLostPower);
    this.#messages?.started(node, hasLostPower);
  }

  sent(from: NodeId, to: NodeId, body: object, id: number): (() => void) | undefined {
    if (from === to) return undefined;
    return this.#messages?.sent(from, to, body, [id, this.#nowNs()]);
  }

  printed(node: NodeId, line: string): boolean | string {
    const state = parseStateLine(line, this.#roster.findNode);
    if (state === null || typeof state === 'string') return state ?? false;
    this.#states.get(node)?.report(state);
    return true;
  }

  listen(listener: (node: NodeId, record: TraceRecord) => void, probe: Probe): void {
    if (this.#messages !== null) this.#messages.probe = probe;
    this.#listener = listener;
  }

  findTerm(node: NodeId): number | undefined {
    return this.#terms.get(node);
  }

  findLastIndex(node: NodeId): number | undefined {
    return this.#lastIndexes.get(node);
  }

  get showsLeader(): boolean {
    return this.#leaderSource !== null;
  }

  findLeads(node: NodeId): boolean | null {
    const { role, term } = this.#roles.get(node) ?? {};
    if (role !== 'leader' || term !== this.findTerm(node)) return false;
    // No message says that a leader has stepped down. Its heartbeats only end.
    const isSilent =
      this.#leaderSource === 'messages' && !this.#isRecent(this.#messages?.findLastLedNs(node));
    return isSilent ? null : true;
  }

  isSendingSnapshot(node: NodeId): boolean {
    return this.#isRecent(this.#snapshotsNs.get(node));
  }

  #isRecent(atNs: number | undefined): boolean {
    return atNs !== undefined && this.#nowNs() - atNs <= this.#silenceNs;
  }

  flush(): void {
    this.#events.flush();
  }

  #add(node: NodeId, record: TraceRecord): void {
    if (!isUnclear(record))
      this.#terms.set(node, Math.max(record.term, this.#terms.get(node) ?? 0));
    const lastIndex = readLastIndex(record, this.#lastIndexes.get(node));
    if (lastIndex !== undefined) this.#lastIndexes.set(node, lastIndex);
    const line = { time: this.#nowNs(), node, ...record };
    if (record.source === this.#leaderSource) this.#roleTracker.add(line);
    if (record.ev === 'snapshotSent') this.#snapshotsNs.set(node, line.time);
    this.#events.add(line);
    this.#listener(node, record);
  }
}

function readLastIndex(record: TraceRecord, known = 0): number | undefined {
  if (record.ev === 'acknowledge') return record.isHeartbeat ? undefined : record.index;
  if (record.ev === 'commit') return Math.max(known, record.index);
  return record.ev === 'role' || record.ev === 'log' ? record.lastIndex : undefined;
}
