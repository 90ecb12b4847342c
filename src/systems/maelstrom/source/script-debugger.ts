import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Culprit, SourceLine } from '../../../contract/source-line.ts';
import type { ClusterConfig, Replay, SourceDebugger } from '../../../contract/system.ts';
import type { TraceLine } from '../../../invariants/events.ts';
import {
  findOriginLine,
  type OriginLine,
  traceScript,
} from '../../../runtimes/simulator/javascript/origins/traced-script.ts';
import type {
  BreakpointOrder,
  Origin,
} from '../../../runtimes/simulator/javascript/origins/tracing.ts';
import type { ThreadPool } from '../../../runtimes/simulator/thread/thread-pool.ts';
import { type Message, parseMessages } from '../messages.ts';
import type { MessageListener, ProgramCluster } from '../program-cluster.ts';
import type { RuntimeOptions } from '../runtimes.ts';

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

/** What one replay has found. */
interface Finding extends OriginLine {
  readonly origin: Origin;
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

  async findLine(culprit: Culprit, replay: Replay): Promise<SourceLine | null> {
    const found = await this.#trace(culprit, replay);
    return found && toSourceLine(culprit, found);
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
    const channel = randomUUID();
    const tracing = { channel, breakpoint, ...this.#findWindow(culprit) };
    const pools = new Map<NodeId, ThreadPool>();
    const adaptProgram = (program: ThreadPool, node: NodeId) => {
      const pool = traceScript(program, { ...tracing, node });
      pools.set(node, pool);
      return pool;
    };
    const search = new CulpritSearch(culprit);
    const origins = new OriginInbox(channel);
    try {
      const isSame = await replay((config) => {
        search.watch(this.#makeCluster(config, { adaptProgram, listener: search }));
        return search.cluster;
      });
      const origin = isSame ? search.findOrigin(origins.read()) : undefined;
      const pool = origin && pools.get(origin.node);
      const line = origin && pool && findOriginLine(pool, origin);
      return origin && line
        ? { ...line, origin, nodeName: search.cluster.nameOf(origin.node) }
        : null;
    } finally {
      origins.close();
      await Promise.all([...pools.values()].map((pool) => pool.close()));
    }
  }

  /** When the message was printed. */
  #findWindow(culprit: Culprit): { readonly fromNs: number; readonly toNs: number } {
    if (culprit.kind === 'exception') return { fromNs: 0, toNs: -1 };
    const travelNs = culprit.kind === 'answer' ? this.#operationTimeoutMs * NS_PER_MS : 0;
    return { fromNs: culprit.atNs - travelNs - NS_PER_MS, toNs: culprit.atNs + ROUNDING_NS };
  }
}

function toSourceLine({ kind }: Culprit, { nodeName, source }: Finding): SourceLine {
  return { kind, node: nodeName, ...source };
}

/** Watches the messages of a replay for the one that is to blame. */
class CulpritSearch implements MessageListener {
  readonly #culprit: Culprit;
  #traced: ReturnType<MakeTracedCluster> | undefined;
  #seenLines = 0;
  #found: SentMessage | undefined;

  constructor(culprit: Culprit) {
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
    if (culprit.kind !== 'message') return;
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
    if (culprit.kind === 'answer' && this.#isNow(culprit.atNs)) this.#found ??= { node, message };
  }

  findOrigin(origins: readonly Origin[]): Origin | undefined {
    const culprit = this.#culprit;
    if (culprit.kind === 'exception') {
      return origins.findLast(({ node, line }) => node === culprit.node && line === null);
    }
    const { node, message } = this.#found ?? {};
    const isSame = ({ dest, text }: Message) => dest === message?.dest && text === message.text;
    return origins.findLast(
      (one) => one.node === node && parseMessages(one.line ?? '')?.some(isSame),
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
  readonly #origins: Origin[] = [];

  constructor(name: string) {
    this.#channel = new BroadcastChannel(name);
    this.#channel.onmessage = ({ data }) => this.#origins.push(data);
  }

  /** Includes those that the event loop has not delivered yet. */
  read(): readonly Origin[] {
    const receive = () => receiveMessageOnPort(this.#channel as unknown as MessagePort);
    for (let next = receive(); next !== undefined; next = receive())
      this.#origins.push(next.message);
    return this.#origins;
  }

  close(): void {
    this.#channel.close();
  }
}
