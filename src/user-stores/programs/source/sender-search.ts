import type { NodeId } from '../../../base/network.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import type { Senders, SentBy } from '../../../contract/source-line.ts';
import { type Message, parseMessages } from '../../common/maelstrom-messages.ts';
import type { MessageListener } from '../cluster/program-cluster.ts';
import { findOriginLine } from '../simulated/javascript/origins/traced-script.ts';
import type { BundleFrame, OutputOrigin } from '../simulated/javascript/origins/tracing.ts';
import type { ThreadPool } from '../simulated/thread/thread-pool.ts';

/** A message leaves its node within this time after it was printed. */
const MAX_LEAVING_NS = NS_PER_MS;

/** A message or an answer that left its node during the search. */
interface Sending {
  readonly node: NodeId;
  readonly atNs: number;
  /** Where it is recorded. Null for an answer that no client got, or a request to a service. */
  record: { readonly list: 'messages' | 'answers'; readonly id: number } | null;
}

/** Finds the line of source behind each message and answer in a part of a replay. */
export class SenderSearch implements MessageListener {
  readonly #nowNs: () => number;
  readonly #fromNs: number;
  readonly #toNs: number;
  /** In the order in which they left. */
  readonly #sendings = new Map<Message, Sending>();

  constructor(nowNs: () => number, fromNs: number, toNs: number) {
    this.#nowNs = nowNs;
    this.#fromNs = fromNs;
    this.#toNs = toNs;
  }

  sent(node: NodeId, message: Message, id: number | null): void {
    const atNs = this.#nowNs();
    if (atNs < this.#fromNs || atNs > this.#toNs) return;
    const record = id === null ? null : ({ list: 'messages', id } as const);
    this.#sendings.set(message, { node, atNs, record });
  }

  answered(_: NodeId, message: Message, id: number): void {
    const sending = this.#sendings.get(message);
    if (sending !== undefined) sending.record = { list: 'answers', id };
  }

  /** @param culprit it keeps the line at which the debugger stops */
  finish(
    origins: readonly OutputOrigin[],
    pools: ReadonlyMap<NodeId, ThreadPool>,
    culprit: OutputOrigin | undefined,
  ): Senders {
    const printed = groupByMessage(origins);
    const lines = new LineTable(origins);
    const found = { messages: [] as SentBy[], answers: [] as SentBy[] };
    for (const [message, { node, atNs, record }] of this.#sendings) {
      const same = printed.get(makeKey(node, message)) ?? [];
      const at = same.findIndex((candidate) => Math.abs(candidate.atNs - atNs) <= MAX_LEAVING_NS);
      const origin = same.splice(0, at + 1).at(-1);
      const pool = pools.get(node);
      if (record === null || origin === undefined || pool === undefined) continue;
      const line = lines.add(pool, origin, origin === culprit);
      if (line !== null) found[record.list].push([record.id, atNs, line]);
    }
    return { lines: lines.all, ...found };
  }
}

function groupByMessage(origins: readonly OutputOrigin[]): ReadonlyMap<string, OutputOrigin[]> {
  const groups = new Map<string, OutputOrigin[]>();
  for (const origin of origins) {
    for (const message of parseMessages(origin.line ?? '') ?? []) {
      const key = makeKey(origin.node, message);
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [origin]);
      else group.push(origin);
    }
  }
  return groups;
}

function makeKey(node: NodeId, { dest, text }: Message): string {
  return `${node} ${dest} ${text}`;
}

/** Numbers the lines of source that origins lead to. */
class LineTable {
  readonly all: Senders['lines'][number][] = [];
  /** The calls that sent several kinds of message. A node finds that out only after a while. */
  readonly #shared: ReadonlySet<string>;
  readonly #byStack = new Map<string, number | null>();

  constructor(origins: readonly OutputOrigin[]) {
    const frames = origins.flatMap((origin) => origin.frames.filter(({ isShared }) => isShared));
    this.#shared = new Set(frames.map(formatPosition));
  }

  /**
   * @param isExact whether only the calls that its own node had found to be shared count as such
   * @returns null if the stack has no frame in the user's files
   */
  add(pool: ThreadPool, origin: OutputOrigin, isExact: boolean): number | null {
    if (isExact) return this.#number(pool, origin);
    const stack = origin.frames.map(formatPosition).join();
    const known = this.#byStack.get(stack);
    if (known !== undefined) return known;
    const frames = origin.frames.map((frame) => {
      return { ...frame, isShared: this.#shared.has(formatPosition(frame)) };
    });
    const index = this.#number(pool, { ...origin, frames });
    this.#byStack.set(stack, index);
    return index;
  }

  #number(pool: ThreadPool, origin: OutputOrigin): number | null {
    const found = findOriginLine(pool, origin);
    if (found === null) return null;
    const { frames, context, ...source } = found.source;
    const index = this.all.findIndex(
      ({ file, line }) => file === source.file && line === source.line,
    );
    return index >= 0 ? index : this.all.push(source) - 1;
  }
}

function formatPosition({ line, column }: BundleFrame): string {
  return `${line}:${column}`;
}
