import { nodeName } from '../../base/network.ts';
import { NS_PER_S } from '../../base/time.ts';
import type { ProcessEvent } from '../../contract/node-files.ts';
import { getAt } from '../data/get-at.ts';
import { isRead } from '../data/is-read.ts';
import { EVENT_NS } from '../data/operations.ts';
import {
  type Band,
  type NumberedRow,
  OUTCOMES,
  type PageData,
  type ShownOrder,
} from '../data/page-data.ts';
import type {
  LogChange,
  NodeMessage,
  RoleChange,
  SendingLine,
  SentAnswer,
} from '../records/node-records.ts';

/** How an operation is drawn. Each style is also the name of a colour in tokens.css. */
export type BarStyle = 'violation' | 'fail' | 'info' | 'ok-read' | 'ok-write';

/** A time in which a node had one role. */
export interface RoleSpan {
  readonly fromNs: number;
  readonly toNs: number;
  readonly role: NonNullable<RoleChange['role']>;
  readonly term: number | null;
}

/** A time in which a node had no process. */
export interface DownSpan {
  readonly fromNs: number;
  readonly toNs: number;
  readonly why: ProcessEvent;
}

/** A message reaches a node. A repeated one has several arrivals. */
export interface Arrival {
  readonly atNs: number;
  readonly node: number;
  /** Its position among the messages. */
  readonly message: number;
}

const ENDS: readonly ProcessEvent[] = ['crash', 'power cut', 'shutdown', 'exit'];

/** An order with a linearization point for each of its operations. */
export interface TimedOrder extends ShownOrder {
  readonly pointsNs: readonly number[];
  /** Until when it explains every answer. */
  readonly endNs: number;
}

/**
 * How many of the first `length` positions come before the first one for which `isEarly` is false.
 */
export function countEarly(length: number, isEarly: (at: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isEarly(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Answers questions about the data of a page. It builds each index when it is first needed. */
export class Scene {
  readonly data: PageData;
  /** In the order of their names, in which n0 comes first. */
  readonly nodes: readonly number[];
  readonly #wrong: ReadonlySet<number>;
  readonly #isRead: readonly boolean[];
  readonly #known = new Map<string, unknown>();

  constructor(data: PageData) {
    this.data = data;
    this.nodes = data.nodes.toSorted((a, b) =>
      this.nameNode(a).localeCompare(this.nameNode(b), 'en', { numeric: true }),
    );
    this.#wrong = new Set(data.wrong);
    this.#isRead = data.functions.map(isRead);
  }

  /**
   * The same records, with the picture on another finding. 0 is the one that the page leads with.
   */
  showFinding(number: number): Scene {
    const { focus, notes } = this.data.others[number - 1] ?? {};
    return notes === undefined ? this : new Scene({ ...this.data, focus: focus ?? null, notes });
  }

  nameNode(node: number): string {
    return nodeName(node, this.data.nodeNames);
  }

  /** `process 3`, or the name that the history gives a client. */
  nameProcess(operation: number): string {
    const process = this.data.operations.process[operation] ?? '';
    return typeof process === 'number' ? `process ${process}` : process;
  }

  /**
   * Whether an operation stands for the event of a watch, which has no call and is not in the
   * history.
   */
  isWatchEvent(operation: number): boolean {
    return (this.data.operations.index[operation] ?? 0) < 0;
  }

  /** `12.640 s`, with enough digits to tell apart moments that are `apartNs` apart. */
  formatTime(ns: number, apartNs: number = this.#resolutionNs): string {
    if (this.data.areEvents) return `event ${Math.round(ns / EVENT_NS)}`;
    const [unit, unitNs] =
      this.data.endNs < 1e3 ? ['ns', 1] : this.data.endNs < 1e6 ? ['µs', 1e3] : ['s', NS_PER_S];
    const digits = Math.ceil(Math.log10(unitNs / Math.max(1, apartNs)) - 1e-9);
    return `${(ns / unitNs).toFixed(Math.min(9, Math.max(0, digits)))} ${unit}`;
  }

  /** A millisecond, unless the whole history is too short for that. */
  get #resolutionNs(): number {
    const { startNs, endNs, operations, nodes } = this.data;
    if (nodes.length > 0) return 1e6;
    const gapNs = (endNs - startNs) / (operations.index.length + 1);
    return gapNs >= 1e6 ? 1e6 : gapNs >= 1e3 ? 1e3 : 1;
  }

  getCallNs(operation: number): number {
    return getAt(this.data.operations.startNs, operation);
  }

  /** When its client got the answer or gave up; the end of the run if it did neither. */
  getAnswerNs(operation: number): number {
    const lengthNs = this.data.operations.lengthNs[operation] ?? null;
    return lengthNs === null ? this.data.endNs : this.getCallNs(operation) + lengthNs;
  }

  getFunction(operation: number): string {
    return getAt(this.data.functions, getAt(this.data.operations.f, operation));
  }

  getKey(operation: number): string {
    return getAt(this.data.keys, getAt(this.data.operations.key, operation));
  }

  getOutcome(operation: number): (typeof OUTCOMES)[number] {
    return getAt(OUTCOMES, getAt(this.data.operations.outcome, operation));
  }

  getError(operation: number): string | undefined {
    return this.data.errors[getAt(this.data.operations.error, operation)];
  }

  getStyle(operation: number): BarStyle {
    if (this.#wrong.has(operation)) return 'violation';
    const outcome = this.getOutcome(operation);
    if (outcome !== 'ok') return outcome;
    return this.#isRead[getAt(this.data.operations.f, operation)] ? 'ok-read' : 'ok-write';
  }

  /** The operation with its outcome: `write 5`, `cas 1→2 failed: mismatch`. */
  describeOperation(operation: number, where = ''): string {
    const text = `${this.data.operations.text[operation]}${where}`;
    const outcome = this.getOutcome(operation);
    const error = this.getError(operation);
    if (outcome === 'ok') return text;
    if (outcome === 'info') return `${text}, outcome unknown${error ? ` (${error})` : ''}`;
    return `${text} failed${error ? `: ${error}` : ''}`;
  }

  /** The number of an operation in the picture; 0 if it has none. */
  findStepNumber(operation: number): number {
    const steps = this.data.focus?.steps ?? [];
    return steps.findIndex((step) => 'operation' in step && step.operation === operation) + 1;
  }

  /** The number of a message in the picture; 0 if it has none. */
  findMessageStep(message: number | undefined): number {
    const { focus, notes } = this.data;
    const isSent = (step: NumberedRow) => 'note' in step && notes[step.note]?.message === message;
    return message === undefined ? 0 : (focus?.steps ?? []).findIndex(isSent) + 1;
  }

  findStepNode(step: NumberedRow): number | null {
    const { notes, operations } = this.data;
    return ('note' in step ? notes[step.note]?.node : operations.node[step.operation]) ?? null;
  }

  /** When a step began and ended. An operation without an answer is only its call. */
  getStepTimes(step: NumberedRow): readonly [fromNs: number, toNs: number] {
    if ('note' in step) {
      const { atNs = 0, arrivedNs = atNs } = this.data.notes[step.note] ?? {};
      return [atNs, arrivedNs];
    }
    const callNs = this.getCallNs(step.operation);
    return [callNs, callNs + (this.data.operations.lengthNs[step.operation] ?? 0)];
  }

  /** The operations that have ended, in the order of their ends. */
  get answered(): readonly number[] {
    return this.#remember('answered', () => {
      const { lengthNs } = this.data.operations;
      const endsNs = Float64Array.from(lengthNs, (_, at) => this.getAnswerNs(at));
      return [...lengthNs.keys()]
        .filter((at) => lengthNs[at] !== null)
        .sort((a, b) => (endsNs[a] as number) - (endsNs[b] as number));
    });
  }

  getMessage(at: number): NodeMessage {
    return this.data.records.messages[at] as NodeMessage;
  }

  /** In the order of time. */
  get arrivals(): readonly Arrival[] {
    return this.#remember('arrivals', () => {
      const all: Arrival[] = [];
      for (const [message, { to: node, arrivalsNs }] of this.data.records.messages.entries()) {
        for (const atNs of arrivalsNs ?? []) all.push({ atNs, node, message });
      }
      return all.sort((a, b) => a.atNs - b.atNs);
    });
  }

  /** The messages that were on their way for all of this time. */
  listInFlight(fromNs: number, toNs: number): readonly number[] {
    return this.arrivals
      .filter(({ atNs, message }) => atNs > toNs && this.getMessage(message).atNs < fromNs)
      .map(({ message }) => message);
  }

  /** When a node had no process. Empty if the run has no record of its processes. */
  listDowns(node: number): readonly DownSpan[] {
    return this.#remember(`downs ${node}`, () => {
      const downs: DownSpan[] = [];
      let end: Omit<DownSpan, 'toNs'> | null = null;
      for (const { node: own, atNs, event } of this.data.records.processes) {
        if (own !== node) continue;
        if (ENDS.includes(event)) end ??= { fromNs: atNs, why: event };
        if (event !== 'start' || end === null) continue;
        downs.push({ ...end, toNs: atNs });
        end = null;
      }
      return end === null ? downs : [...downs, { ...end, toNs: Infinity }];
    });
  }

  findDown(node: number, atNs: number): DownSpan | undefined {
    return this.listDowns(node).find(({ fromNs, toNs }) => fromNs <= atNs && atNs < toNs);
  }

  /**
   * The order of the operations on a key. Each point is in the middle of the time that it may have.
   */
  findOrder(key: number): TimedOrder | undefined {
    return this.#remember(`order ${key}`, () => {
      const { orders, operations } = this.data;
      const order =
        orders.find(
          ({ operations: [first] }) => first !== undefined && operations.key[first] === key,
        ) ??
        // One object may have many keys.
        (orders.length === 1 && orders[0]?.operations.some((at) => operations.key[at] === key)
          ? orders[0]
          : undefined);
      if (order === undefined) return undefined;
      let earliestNs = -Infinity;
      const pointsNs = order.operations.map((at) => {
        earliestNs = Math.max(earliestNs, this.getCallNs(at));
        return earliestNs;
      });
      let latestNs = this.data.endNs;
      for (let place = pointsNs.length - 1; place >= 0; place--) {
        const at = order.operations[place] as number;
        if (this.getOutcome(at) !== 'info') latestNs = Math.min(latestNs, this.getAnswerNs(at));
        pointsNs[place] = ((pointsNs[place] as number) + latestNs) / 2;
      }
      return { ...order, pointsNs, endNs: this.#findFirstUnexplainedNs(order) };
    });
  }

  #findFirstUnexplainedNs(order: ShownOrder): number {
    const { key } = this.data.operations;
    const ordered = new Set(order.operations);
    const keys = new Set(order.operations.map((at) => key[at]));
    const isAnswer = (at: number) =>
      this.getOutcome(at) === 'ok' || this.getError(at) === 'mismatch';
    const first = this.answered.find((at) => keys.has(key[at]) && !ordered.has(at) && isAnswer(at));
    return first === undefined ? this.data.endNs : this.getAnswerNs(first);
  }

  /** When and where the node sent the answer to an operation, if that was recorded. */
  findSentAnswer(operation: number): SentAnswer | undefined {
    const sent = this.#remember('answers', () => {
      const { answers } = this.data.records;
      return new Map(answers.map((answer) => [`${answer.node} ${answer.receivedNs}`, answer]));
    });
    return sent.get(`${this.data.operations.node[operation]} ${this.getAnswerNs(operation)}`);
  }

  /** The line of code that sent the answer of an operation, if that was recorded. */
  findAnswerSource(operation: number): SendingLine | undefined {
    const source = this.findSentAnswer(operation)?.source;
    return source === undefined ? undefined : this.data.records.sources[source];
  }

  /** The message that a note stands for, if any. */
  findNoteMessage(note: number): NodeMessage | undefined {
    const message = this.data.notes[note]?.message;
    return message === undefined ? undefined : this.data.records.messages[message];
  }

  /** The roles of a node. Without events of Raft, only the times in which it was seen to lead. */
  listRoles(node: number): readonly RoleSpan[] {
    return this.#remember(`roles ${node}`, () => {
      const { records, leaders, leadership, bands, notes, endNs } = this.data;
      // Without each node's own reports, only one leader at a time is known.
      const said =
        leadership
          ?.filter((record) => record.node === node)
          .map((record) => ({ ...record, term: null })) ??
        leaders.map((leader) => ({ ...leader, leads: leader.node === node }));
      const shown =
        records.roles.length > 0
          ? records.roles.filter((role) => role.node === node)
          : said.map(({ atNs, term, leads }) => ({
              atNs,
              term,
              role: leads ? ('leader' as const) : null,
            }));
      const stopsNs =
        records.processes.length > 0
          ? this.listDowns(node).map(({ fromNs }) => fromNs)
          : bands.flatMap(({ leavesNodes, nodes, inForceNs }) =>
              leavesNodes === 'down' && nodes.includes(node) && inForceNs ? inForceNs[0] : [],
            );
      const stops = stopsNs.map((atNs) => ({ atNs, role: null, term: null }));
      const ends = notes
        .filter((note) => note.isEnd && note.node === node)
        .map(({ atNs }) => ({ atNs, role: null, term: null }));
      // What a process sent may leave its machine after its end.
      const living = shown.filter(({ atNs }) => this.findDown(node, atNs) === undefined);
      const changes = [...living, ...stops, ...ends]
        .sort((a, b) => a.atNs - b.atNs)
        .filter(
          ({ role, term }, at, all) => role !== all[at - 1]?.role || term !== all[at - 1]?.term,
        );
      return changes.flatMap(({ atNs, role, term }, at) =>
        role === null ? [] : { fromNs: atNs, toNs: changes[at + 1]?.atNs ?? endNs, role, term },
      );
    });
  }

  findRole(node: number, atNs: number): RoleSpan | undefined {
    if (this.findDown(node, atNs) !== undefined) return undefined;
    return this.listRoles(node).findLast(({ fromNs, toNs }) => fromNs <= atNs && atNs <= toNs);
  }

  /**
   * What a node has last shown of its log of entries at a moment.
   *
   * @returns also `keptIndex`, after which its entries are gone when it next shows its log
   */
  findLog(node: number, atNs: number): (LogChange & { readonly keptIndex: number }) | undefined {
    const { logs, excerpts } = this.data.records;
    if (atNs > (excerpts.logs?.[1] ?? Infinity)) return undefined;
    const own = this.#remember(`logs ${node}`, () => {
      let terms: LogChange['terms'] = [];
      return logs
        .filter((change) => change.node === node)
        .map((change) => {
          terms = change.terms ?? terms ?? [];
          return { ...change, terms };
        });
    });
    const next = countEarly(own.length, (at) => getAt(own, at).atNs <= atNs);
    const log = own[next - 1];
    if (log === undefined) return undefined;
    let changed = next;
    // A restart forgets the commit index, and does not show the log.
    while (own[changed]?.lastIndex === log.lastIndex && own[changed]?.commitIndex === null)
      changed++;
    const later = own[changed];
    const isCut =
      later && later.lastIndex < log.lastIndex && this.#isSilent(node, atNs, later.atNs);
    return { ...log, keptIndex: (isCut ? later : log).lastIndex };
  }

  /**
   * Whether a node sent nothing between two moments. Any message may show entries without changing
   * its log.
   */
  #isSilent(node: number, fromNs: number, toNs: number): boolean {
    const { messages, excerpts } = this.data.records;
    const [firstNs = -Infinity, lastNs = Infinity] = excerpts.messages ?? [];
    if (fromNs < firstNs || lastNs < toNs) return false;
    return !messages.some(({ from, atNs }) => from === node && fromNs <= atNs && atNs < toNs);
  }

  /** The faults that were certainly in force on a node for all of this time. */
  listFaults(node: number, fromNs: number, toNs: number = fromNs): readonly Band[] {
    return this.data.bands.filter(
      ({ nodes, inForceNs }) =>
        nodes.includes(node) && inForceNs && inForceNs[0] <= fromNs && toNs <= inForceNs[1],
    );
  }

  #remember<T>(name: string, compute: () => T): T {
    if (!this.#known.has(name)) this.#known.set(name, compute());
    return this.#known.get(name) as T;
  }
}

/** `leader, term 4`. */
export function describeRole({ role, term }: RoleSpan): string {
  return term === null ? role : `${role}, term ${term}`;
}

/** Why a node is down, the most exact words first. */
export function labelDown({ why }: DownSpan): readonly string[] {
  return [`down after ${why === 'exit' ? 'its own exit' : `a ${why}`}`, 'down'];
}

/** What a fault means for one node, the most exact words first. */
export function labelFault(band: Band, node: number | null): readonly string[] {
  const isCutOff = band.kind === 'partition' && band.withoutMajority.some((id) => id === node);
  if (isCutOff) return ['cut off from a majority', 'cut off'];
  const { label, point } = band;
  if (point !== undefined && band.nodes[0] === node) return [`${label} at ${point}`, label];
  return band.hadEffect === false ? [`${label}, no effect seen`, label] : [label];
}
