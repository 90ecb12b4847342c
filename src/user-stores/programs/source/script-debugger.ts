import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS, NS_PER_S } from '../../../base/time.ts';
import type { Culprit, FoundLines, SourceLine } from '../../../contract/source-line.ts';
import type { ClusterConfig, Replay, SourceDebugger } from '../../../contract/system.ts';
import type { TraceLine } from '../../../invariants/events.ts';
import { type Message, parseMessages } from '../../common/maelstrom-messages.ts';
import type { MessageListener, ProgramCluster } from '../cluster/program-cluster.ts';
import type { RuntimeOptions } from '../runtimes.ts';
import {
  findOriginLine,
  type OriginLine,
  traceScript,
} from '../simulated/javascript/origins/traced-script.ts';
import type {
  BreakpointOrder,
  OutputOrigin,
  Tracing,
} from '../simulated/javascript/origins/tracing.ts';
import type { ThreadPool } from '../simulated/thread/thread-pool.ts';
import { SenderSearch } from './sender-search.ts';

/** For how long before a violation the lines that sent messages are found. Stacks are slow. */
const SENDERS_NS = 5 * NS_PER_S;
/** Times that went through a file or a sum may differ by this much. */
const ROUNDING_NS = 2;
/** How long an exception in an async function may take to end its program. */
const MAX_REJECTION_NS = 50 * NS_PER_MS;

/** How a replay looks into its cluster. */
export interface ReplayHooks extends Pick<RuntimeOptions, 'adaptProgram'> {
  readonly listener: MessageListener;
}

/** Makes a cluster in memory, whose events of Raft are in `lines` as soon as they happen. */
type MakeTracedCluster = (
  config: Omit<ClusterConfig, 'nodesFolder'>,
  hooks: ReplayHooks,
) => { readonly cluster: ProgramCluster; readonly lines: readonly TraceLine[] };

/** What the nodes of a replay have reported, and their programs. */
interface TracedReplay {
  readonly origins: readonly OutputOrigin[];
  readonly pools: ReadonlyMap<NodeId, ThreadPool>;
}

/** What one replay has found. */
interface Finding extends OriginLine {
  readonly origin: OutputOrigin;
  readonly nodeName: string;
}

/** The message that is to blame. */
interface SentMessage {
  readonly node: NodeId;
  readonly message: Message;
}

/** Finds the line of a simulated script that is behind a violation, by replaying its run. */
export class ScriptDebugger implements SourceDebugger {
  readonly #makeCluster: MakeTracedCluster;
  readonly #operationTimeoutMs: number;

  constructor(makeCluster: MakeTracedCluster, operationTimeoutMs: number) {
    this.#makeCluster = makeCluster;
    this.#operationTimeoutMs = operationTimeoutMs;
  }

  async findLines(
    culprit: Culprit | null,
    endNs: number,
    replay: Replay,
  ): Promise<FoundLines | null> {
    const hasTime = culprit !== null && culprit.kind !== 'exception';
    const fromNs = hasTime ? this.#findWindow(culprit).fromNs : endNs - SENDERS_NS;
    const search = new CulpritSearch(culprit);
    const senders = new SenderSearch(() => search.cluster.clock.nowNs(), fromNs, endNs);
    const traced = await this.#replay(replay, { fromNs, toNs: endNs }, search, senders);
    if (traced === null) return null;
    const found = search.describe(traced);
    return {
      line: found && culprit && toSourceLine(culprit, found),
      senders: senders.finish(traced.origins, traced.pools, found?.origin),
    };
  }

  async pause(
    culprit: Culprit,
    replay: Replay,
    prepare: (line: SourceLine) => Promise<number>,
  ): Promise<boolean> {
    const found = await this.#trace(culprit, replay);
    if (found === null) return false;
    const order = { seed: found.origin.seed, position: found.position };
    const throwsAfterNs =
      culprit.kind === 'exception' ? found.origin.atNs - MAX_REJECTION_NS : undefined;
    const counted = await this.#trace(culprit, replay, { ...order, throwsAfterNs });
    const hits = counted?.origin.hits ?? 0;
    if (hits === 0) return false;
    const port = await prepare(toSourceLine(culprit, found));
    await this.#trace(culprit, replay, { ...order, pause: { port, hits } });
    return true;
  }

  async #trace(
    culprit: Culprit,
    replay: Replay,
    breakpoint?: BreakpointOrder,
  ): Promise<Finding | null> {
    const search = new CulpritSearch(culprit);
    const traced = await this.#replay(replay, { breakpoint, ...this.#findWindow(culprit) }, search);
    return traced && search.describe(traced);
  }

  /** Null if the replay went differently. */
  async #replay(
    replay: Replay,
    order: Omit<Tracing, 'channel' | 'node'>,
    search: CulpritSearch,
    other?: MessageListener,
  ): Promise<TracedReplay | null> {
    const channel = randomUUID();
    const pools = new Map<NodeId, ThreadPool>();
    const adaptProgram = (program: ThreadPool, node: NodeId) => {
      const pool = traceScript(program, { ...order, channel, node });
      pools.set(node, pool);
      return pool;
    };
    const listener: MessageListener = {
      sent: (node, message, id) => {
        search.sent(node, message);
        other?.sent(node, message, id);
      },
      answered: (node, message, id) => {
        search.answered(node, message);
        other?.answered(node, message, id);
      },
    };
    const origins = new OriginInbox(channel);
    try {
      const isSame = await replay((config) => {
        search.watch(this.#makeCluster(config, { adaptProgram, listener }));
        return search.cluster;
      });
      return isSame ? { origins: origins.read(), pools } : null;
    } finally {
      origins.close();
      await Promise.all([...pools.values()].map((pool) => pool.close()));
    }
  }

  /**
   * The time in which the message was printed. Which functions count as helpers depends on its
   * beginning, so that is the same in all replays.
   */
  #findWindow(culprit: Culprit): { readonly fromNs: number; readonly toNs: number } {
    if (culprit.kind === 'exception') return { fromNs: 0, toNs: -1 };
    const travelNs = culprit.kind === 'answer' ? this.#operationTimeoutMs * NS_PER_MS : 0;
    return { fromNs: culprit.atNs - travelNs - SENDERS_NS, toNs: culprit.atNs + ROUNDING_NS };
  }
}

function toSourceLine({ kind }: Culprit, { nodeName, source }: Finding): SourceLine {
  return { kind, node: nodeName, ...source };
}

/** Watches the messages of a replay for the one that is to blame. */
class CulpritSearch implements MessageListener {
  readonly #culprit: Culprit | null;
  #traced: ReturnType<MakeTracedCluster> | undefined;
  #seenLines = 0;
  #found: SentMessage | undefined;

  constructor(culprit: Culprit | null) {
    this.#culprit = culprit;
  }

  get cluster(): ProgramCluster {
    if (this.#traced === undefined) throw new Error('the replay has made no cluster');
    return this.#traced.cluster;
  }

  watch(traced: ReturnType<MakeTracedCluster>): void {
    this.#traced = traced;
  }

  sent(node: NodeId, message: Message): void {
    const culprit = this.#culprit;
    if (culprit?.kind !== 'message') return;
    const lines = this.#traced?.lines.slice(this.#seenLines) ?? [];
    this.#seenLines += lines.length;
    if (!this.#isNow(culprit.atNs)) return;
    // The verdict has the event as JSON, which has no undefined values.
    const isBlamed = (line: TraceLine) =>
      line.node === node &&
      line.source === 'messages' &&
      isDeepStrictEqual(asJson(line), asJson({ ...line, ...culprit.event }));
    if (lines.some(isBlamed)) this.#found ??= { node, message };
  }

  answered(node: NodeId, message: Message): void {
    const culprit = this.#culprit;
    if (culprit?.kind === 'answer' && this.#isNow(culprit.atNs)) this.#found ??= { node, message };
  }

  /** Null if the culprit has no line in the user's files. */
  describe({ origins, pools }: TracedReplay): Finding | null {
    const origin = this.#findOrigin(origins);
    const pool = origin && pools.get(origin.node);
    const line = origin && pool && findOriginLine(pool, origin);
    return origin && line ? { ...line, origin, nodeName: this.cluster.nameOf(origin.node) } : null;
  }

  #findOrigin(origins: readonly OutputOrigin[]): OutputOrigin | undefined {
    const culprit = this.#culprit;
    if (culprit === null) return undefined;
    if (culprit.kind === 'exception') {
      return origins.findLast(({ node, line }) => node === culprit.node && line === null);
    }
    const { node, message } = this.#found ?? {};
    const isSame = ({ dest, text }: Message) => dest === message?.dest && text === message.text;
    return origins.findLast(
      (origin) =>
        origin.node === node &&
        origin.atNs <= culprit.atNs + ROUNDING_NS &&
        parseMessages(origin.line ?? '')?.some(isSame),
    );
  }

  #isNow(atNs: number): boolean {
    return Math.abs(this.cluster.clock.nowNs() - atNs) <= ROUNDING_NS;
  }
}

function asJson(value: object): unknown {
  return JSON.parse(JSON.stringify(value));
}

/** Collects what the threads of a replay report. */
class OriginInbox {
  readonly #channel: BroadcastChannel;
  readonly #origins: OutputOrigin[] = [];

  constructor(name: string) {
    this.#channel = new BroadcastChannel(name);
    this.#channel.onmessage = ({ data }) => this.#origins.push(data);
  }

  /** Includes those that the event loop has not delivered yet. */
  read(): readonly OutputOrigin[] {
    const receive = () => receiveMessageOnPort(this.#channel as unknown as MessagePort);
    for (let next = receive(); next !== undefined; next = receive())
      this.#origins.push(next.message);
    return this.#origins;
  }

  close(): void {
    this.#channel.close();
  }
}
