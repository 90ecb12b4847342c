import { type NodeId, nodeName } from '../../../base/network.ts';
import type { Clue, TraceContext } from '../../../contract/trace-check.ts';
import {
  isUnclear,
  keyOf,
  type LineOfKind,
  type RaftEvent,
  type Sent,
  type TraceLine,
} from '../../events.ts';
import type { BrokenInvariant, InvariantName } from '../../finding.ts';
import type { NodeTrace } from '../../read-trace.ts';
import { messageText, nameMessage, textOf } from '../wording.ts';

/** The events that decide a violation, and the mistake that would lead to exactly these. */
export interface CauseAnalysis {
  readonly clues: readonly Clue[];
  /** Missing if the events do not decide. */
  readonly guess?: CauseGuess | undefined;
}

/** A mistake, and the events that point at it. */
export interface CauseGuess {
  /** Benchmarks count by this name how often it is right. */
  readonly cause: string;
  /** Never empty. */
  readonly cited: readonly Clue[];
  readonly text: string;
}

/** `cited` is false or empty unless the recorded events fit the mistake. */
export type CandidateCause = readonly [cause: string, cited: readonly Clue[] | false, text: string];

/** The first mistake that has an event to cite. */
export function chooseGuess(...candidates: readonly CandidateCause[]): CauseGuess | undefined {
  return candidates.flatMap(([cause, cited, text]) =>
    cited && cited.length > 0 ? { cause, cited, text } : [],
  )[0];
}

/** A long run has too many events to keep. Of older ones, only starts and roles are kept. */
const WINDOW_NS = 60e9;
/** In real time, the events of one message have different times. */
const AT_ONCE_NS = 5e6;

/** Answers questions about the events before a violation. */
export class Records {
  readonly nodes: readonly NodeId[];
  readonly majority: number;
  readonly #context: TraceContext;
  readonly #findings: readonly BrokenInvariant[];
  readonly #lines: readonly TraceLine[];

  /** @param findings all of the run, earliest first */
  constructor(
    traces: Iterable<NodeTrace>,
    findings: readonly BrokenInvariant[],
    momentNs: number,
    context: TraceContext,
  ) {
    this.nodes = context.nodes;
    this.majority = Math.floor(context.nodes.length / 2) + 1;
    this.#context = context;
    this.#findings = findings;
    const isKept = ({ ev, time }: TraceLine) =>
      ev === 'start' ||
      ev === 'role' ||
      (momentNs - WINDOW_NS <= time && time <= momentNs + AT_ONCE_NS);
    const kept = Array.from(traces, ({ lines }) => lines.filter(isKept));
    this.#lines = kept.flat().sort((a, b) => a.time - b.time);
  }

  name(node: NodeId): string {
    return nodeName(node, this.#context.nodeNames);
  }

  /** The events of one kind, earliest first; of all nodes if `node` is null. */
  list<E extends RaftEvent['ev']>(
    ev: E,
    node: NodeId | null,
    untilNs: number,
  ): readonly LineOfKind<E>[] {
    return this.#lines.filter(
      (line): line is LineOfKind<E> =>
        line.ev === ev && (node === null || line.node === node) && line.time <= untilNs,
    );
  }

  /** The last event before a moment in which a node took this role in this term. */
  findRole(
    role: 'candidate' | 'leader',
    node: NodeId,
    term: number,
    untilNs: number,
  ): LineOfKind<'role'> | undefined {
    return this.list('role', node, untilNs).findLast(
      (line) => line.role === role && line.term === term,
    );
  }

  /** For a `term` event from messages, the vote or reply that showed the term. Otherwise `line`. */
  findDeed(line: TraceLine): TraceLine {
    if (line.ev !== 'term' || line.source !== 'messages') return line;
    const deed = this.#lines
      .slice(this.#lines.indexOf(line) + 1)
      .find((next) => next.node === line.node && (next.ev !== 'role' || next.role !== 'follower'));
    return deed?.term === line.term && deed.time - line.time <= AT_ONCE_NS ? deed : line;
  }

  /** The starts of a node between two of its events. The later event may be one of them. */
  listRestarts(from: TraceLine, to: TraceLine): readonly LineOfKind<'start'>[] {
    return this.list('start', from.node, to.time).filter(
      ({ incarnation }) => from.incarnation < incarnation && incarnation <= to.incarnation,
    );
  }

  /** How long the process of an event was still seen after it. */
  measureLifeAfterNs({ node, incarnation, time }: TraceLine): number {
    const last = this.#lines.findLast(
      (line) => line.node === node && line.incarnation === incarnation,
    );
    return (last?.time ?? time) - time;
  }

  /**
   * Whether every message of this time was understood. Only then does a missing event mean
   * anything.
   */
  isClear(fromNs: number, toNs: number): boolean {
    return !this.#lines.some(
      (line) =>
        isUnclear(line) && !('bindsNothing' in line) && fromNs <= line.time && line.time <= toNs,
    );
  }

  listFindings(invariant: InvariantName): readonly BrokenInvariant[] {
    return this.#findings.filter((finding) => finding.invariant === invariant);
  }

  /** For each time that the run broke one of these rules, the restarts in between. */
  listRestartsIn(
    ...invariants: readonly InvariantName[]
  ): readonly (readonly LineOfKind<'start'>[])[] {
    return invariants
      .flatMap((invariant) => this.listFindings(invariant))
      .flatMap(({ events }) => {
        const first = events[0];
        const last = events.at(-1);
        const isOneNode = first && last && first !== last && first.node === last.node;
        return isOneNode ? [this.listRestarts(first, last)] : [];
      });
  }

  /** Words events, each of them once. */
  tell(...lines: readonly (TraceLine | undefined)[]): readonly Clue[] {
    const { nodeNames } = this.#context;
    const unique = new Map(lines.flatMap((line) => (line ? [[keyOf(line), line] as const] : [])));
    return [...unique.values()].flatMap((line) => {
      const text = textOf(line, true, nodeNames);
      // The message that changes a role has no value that matters.
      const messages = line.cause && line.ev !== 'role' && [messageText(line.cause, nodeNames)];
      return text === null
        ? []
        : [{ node: line.node, time: line.time, text, ...(messages && { messages }) }];
    });
  }

  /** Words the request that a node answered in this event. */
  tellRequest(line: TraceLine | undefined): readonly Clue[] {
    if (line?.cause === undefined) return this.tell(line);
    const { from, sent, term } = line.cause;
    const what = `${nameMessage(line.cause)}, in term ${term}`;
    return this.tellMessage({ from, to: line.node, sent }, what, line);
  }

  /** @param effect what its receiver did. It stands for a message that cannot be identified */
  tellMessage(
    {
      from,
      to,
      sent,
    }: { readonly from: NodeId; readonly to: NodeId; readonly sent?: Sent | undefined },
    what: string,
    effect: TraceLine,
  ): readonly Clue[] {
    if (sent === undefined) return this.tell(effect);
    const [messageId, time] = sent;
    return [{ node: from, to, time, messageId, text: `sends ${this.name(to)} ${what}` }];
  }

  /** Words the event that must not happen. */
  tellWrong(line: TraceLine, messages: readonly string[] = []): readonly Clue[] {
    return this.tell(line).map((clue) => ({
      ...clue,
      ...(messages.length > 0 && { messages }),
      isWrong: true,
    }));
  }
}
