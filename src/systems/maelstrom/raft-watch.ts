import type { NodeId } from '../../base/network.ts';
import { NS_PER_MS } from '../../base/time.ts';
import type { Cluster } from '../../contract/system.ts';
import type { TraceLine, TraceRecord } from '../../invariants/events.ts';
import { ObservedEvents } from '../../invariants/observed-events.ts';
import {
  type Dialect,
  findFirstTerm,
  findNextCampaign,
  learnDialect,
  type SampleMessage,
} from '../../invariants/sources/dialect.ts';
import {
  type FieldNames,
  getLastIndex,
  getNumber,
  MessageReader,
} from '../../invariants/sources/message-fields.ts';
import { MessageSource } from '../../invariants/sources/message-source.ts';
import { parseStateLine, StateSource } from '../../invariants/sources/state-source.ts';

/** Sees what the programs of a cluster send and print. */
export interface ProgramWatch {
  /** @param hasLostPower since its last start */
  started(node: NodeId, hasLostPower: boolean): void;
  /** @returns what to call each time the message arrives */
  sent(from: NodeId, to: NodeId, body: object): (() => void) | undefined;
  /**
   * Gets each line that a node prints to standard error.
   *
   * @returns false for an ordinary line, true for a state line, or what is wrong with a state line
   */
  printed(node: NodeId, line: string): boolean | string;
  /** Sets the function that gets each event of Raft as it happens. */
  listen?(listener: (node: NodeId, record: TraceRecord) => void): void;
  /** The highest term that the node has shown, if that is known. */
  findTerm?(node: NodeId): number | undefined;
  close(): void;
}

/** What a first start has shown about a program that is a Raft. */
export interface RecognisedRaft {
  readonly fieldNames: FieldNames;
  /** Null if its messages are not those of Figure 2. */
  readonly dialect: Dialect | null;
  readonly printsState: boolean;
  /** How long a follower waited before it stood for election; null if that was not seen. */
  readonly failoverMs: number | null;
}

/** Finds a node by its name, or by the number in its name. */
export type NodeFinder = (name: string | number) => NodeId | undefined;

/** Collects the events from which Raft's rules are checked after a run. */
export class RaftWatch implements ProgramWatch {
  readonly #events: ObservedEvents;
  readonly #messages: MessageSource | null;
  readonly #states = new Map<NodeId, StateSource>();
  readonly #terms = new Map<NodeId, number>();
  readonly #findNode: NodeFinder;
  readonly #nowNs: () => number;
  #listener: (node: NodeId, record: TraceRecord) => void = () => {};

  /** @param nodesFolder null to keep the events in memory */
  constructor(
    raft: RecognisedRaft,
    nodesFolder: string | null,
    findNode: NodeFinder,
    nowNs: () => number,
  ) {
    const { dialect, fieldNames } = raft;
    this.#events = new ObservedEvents(nodesFolder);
    this.#findNode = findNode;
    this.#nowNs = nowNs;
    this.#messages =
      dialect &&
      new MessageSource(dialect, new MessageReader(fieldNames), (node, record) =>
        this.#add(node, record),
      );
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

  sent(from: NodeId, to: NodeId, body: object): (() => void) | undefined {
    return from === to ? undefined : this.#messages?.sent(from, to, body);
  }

  printed(node: NodeId, line: string): boolean | string {
    const state = parseStateLine(line, this.#findNode);
    if (state === null || typeof state === 'string') return state ?? false;
    this.#states.get(node)?.report(state);
    return true;
  }

  listen(listener: (node: NodeId, record: TraceRecord) => void): void {
    this.#listener = listener;
  }

  findTerm(node: NodeId): number | undefined {
    return this.#terms.get(node);
  }

  close(): void {
    this.#events.flush();
  }

  #add(node: NodeId, record: TraceRecord): void {
    if (record.ev !== 'gap')
      this.#terms.set(node, Math.max(record.term, this.#terms.get(node) ?? 0));
    this.#events.add({ time: this.#nowNs(), node, ...record });
    this.#listener(node, record);
  }
}

const POLL_MS = 50;
/** How long the probe waits for heartbeats, and then for an election, in election timeouts. */
const MAX_WAIT_TIMEOUTS = 6;
/** Far more than two elections and a write take. */
const MAX_SAMPLE = 20_000;

/** Watches the first start of a program, to find out whether it is a Raft. */
export class RaftProbe implements ProgramWatch {
  readonly #fieldNames: FieldNames;
  readonly #reader: MessageReader;
  readonly #findNode: NodeFinder;
  readonly #sample: SampleMessage[] = [];
  #printsState = false;

  constructor(fieldNames: FieldNames, findNode: NodeFinder) {
    this.#fieldNames = fieldNames;
    this.#reader = new MessageReader(fieldNames);
    this.#findNode = findNode;
  }

  started(): void {}

  close(): void {}

  sent(from: NodeId, to: NodeId, body: object): undefined {
    if (from === to || this.#sample.length >= MAX_SAMPLE) return;
    this.#sample.push({ ...this.#reader.read(body), from, to });
  }

  printed(_: NodeId, line: string): boolean | string {
    const state = parseStateLine(line, this.#findNode);
    this.#printsState ||= state !== null;
    return typeof state === 'string' ? state : state !== null;
  }

  /**
   * Lets the cluster become quiet, cuts its leader off until another node stands for election, and
   * learns from all messages. Other programs are not kept waiting.
   *
   * @param cluster has accepted a write
   * @returns null if the program is not recognised
   */
  async recognise(cluster: Cluster, electionTimeoutMs: number): Promise<RecognisedRaft | null> {
    const sample = this.#sample;
    const waitUntil = async (isDone: () => boolean) => {
      for (let ms = 0; ms < MAX_WAIT_TIMEOUTS * electionTimeoutMs && !isDone(); ms += POLL_MS) {
        await cluster.clock.sleep(POLL_MS);
      }
    };
    const start = findFirstTerm(sample);
    let failoverMs = null;
    if (start !== null) {
      const followers = cluster.nodes.filter((node) => node !== start.leader);
      await waitUntil(() =>
        isQuiet(findFirstTerm(sample)?.appends.slice(start.appends.length) ?? [], followers.length),
      );
      const [first, dialect] = [findFirstTerm(sample), learnDialect(sample)];
      if (first && dialect) {
        await cluster.block(followers.map((to) => ({ from: first.leader, to, carries: 'both' })));
        const blockedNs = cluster.clock.nowNs();
        const hasCampaign = () => findNextCampaign(sample, first, dialect.voteLabel) !== undefined;
        await waitUntil(hasCampaign);
        if (hasCampaign()) failoverMs = Math.ceil((cluster.clock.nowNs() - blockedNs) / NS_PER_MS);
      }
    }
    const dialect = learnDialect(sample);
    const printsState = this.#printsState;
    return dialect || printsState
      ? { fieldNames: this.#fieldNames, dialect, printsState, failoverMs }
      : null;
  }
}

/** Whether the last three rounds of AppendEntries brought nothing new. */
function isQuiet(appends: readonly SampleMessage[], followers: number): boolean {
  const last = appends.slice(-3 * followers);
  const news = new Set(last.map((one) => `${getLastIndex(one)} ${getNumber(one, 'leaderCommit')}`));
  return last.length === 3 * followers && news.size === 1;
}

/** How the program was recognised, as a phrase for the user. */
export function describeRaft({ dialect, printsState }: RecognisedRaft): string {
  const ways = [
    ...(dialect === null ? [] : [`its messages ${dialect.voteLabel} and ${dialect.appendKind}`]),
    ...(printsState ? ['its state lines'] : []),
  ];
  return `recognised by ${ways.join(', and by ')}, so its rules are checked`;
}
