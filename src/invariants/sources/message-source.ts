import type { NodeId } from '../../base/network.ts';
import type { Probe } from '../../contract/situations.ts';
import type { Sent } from '../events.ts';
import type { Dialect } from './dialect.ts';
import type { NodeDirectory, SentMessage } from './form.ts';
import { GroupSource } from './group-source.ts';
import {
  getEntries,
  isBulky,
  MessageReader,
  mayHoldMore,
  type RaftNames,
  type ReadMessage,
} from './message-fields.ts';
import type { Emit } from './seen-node.ts';

/**
 * Infers Raft's events from the messages between the nodes of an unchanged program. It passes each
 * message to its group, and notices what no group can account for.
 */
export class MessageSource {
  probe: Probe = () => {};
  readonly #dialect: Dialect;
  readonly #reader: MessageReader;
  readonly #roster: NodeDirectory;
  readonly #emit: Emit;
  readonly #isStrict: boolean;
  readonly #groups = new Map<string | undefined, GroupSource>();
  readonly #incarnations = new Map<NodeId, number>();
  #hasLostTrack = false;

  constructor(dialect: Dialect, names: RaftNames, roster: NodeDirectory, emit: Emit) {
    this.#dialect = dialect;
    this.#reader = new MessageReader(names);
    this.#isStrict = names.strict === true;
    this.#roster = roster;
    this.#emit = emit;
  }

  started(id: NodeId, hasLostPower = false): void {
    const incarnation = (this.#incarnations.get(id) ?? 0) + 1;
    this.#incarnations.set(id, incarnation);
    for (const group of this.#groups.values()) group.started(id, incarnation, hasLostPower);
  }

  /** When a node last sent entries or a heartbeat. Undefined with several groups. */
  findLastLedNs(id: NodeId): number | undefined {
    return this.#groups.get(undefined)?.findLastLedNs(id);
  }

  /** @returns what to call each time the message arrives */
  sent(from: NodeId, to: NodeId, body: object, sent?: Sent): () => void {
    const arrivals = this.#reader.read(body).flatMap((read) => {
      const message = Object.assign(read, { from, to, roster: this.#roster, sent });
      if (this.#isProposal(message)) return [];
      const own = this.#getGroup(message.group);
      this.#keepTrack(message);
      // A bare reply need not name its group.
      const groups = message.terms.length === 0 ? [...this.#groups.values()] : [own];
      return groups.map((group) => group.sent(message));
    });
    if (arrivals.length === 1) return arrivals[0] as () => void;
    return () => {
      for (const arrive of arrivals) arrive();
    };
  }

  /** Some programs forward the requests of clients as entries that have no term yet. */
  #isProposal(message: ReadMessage): boolean {
    const { append, hasEntryTerms } = this.#dialect;
    const entries = getEntries(message);
    if (!hasEntryTerms || message.kind === append.kind || entries.length === 0) return false;
    return entries.every((entry) => !this.#reader.readTerm(entry)) && !mayHoldMore(message);
  }

  /** After a message that may mean anything, or a change of the voters, nothing missing counts. */
  #keepTrack(message: SentMessage): void {
    if (this.#hasLostTrack) return;
    const { from, title } = message;
    const isOpaque = message.terms.length === 0 && this.#mayBeRequest(message);
    const entries = this.#isStrict ? [] : getEntries(message);
    if (!isOpaque && !entries.some((entry) => this.#namesVoters(entry, message))) return;
    this.#hasLostTrack = true;
    const incarnation = this.#incarnations.get(from) ?? 0;
    const why = isOpaque ? { about: title } : {};
    this.#emit(from, { source: 'messages', incarnation, term: 0, ev: 'lostTrack', ...why });
  }

  /** A request needs at least two numbers. Some replies have no term either. */
  #mayBeRequest(message: ReadMessage): boolean {
    const { grant, ack } = this.#dialect;
    const isReply =
      message.fields.success !== undefined || message.fields.voteGranted !== undefined;
    const values = [...message.values].filter(([path]) => !(path in message.ids));
    const numbers = values.flatMap(([, value]) => String(value).match(/(?<![a-z])\d+/gi) ?? []);
    if (isReply && [grant.form.kind, ack?.form.kind].includes(message.kind)) return false;
    return isBulky(message) || (numbers.length > 1 && !isReply);
  }

  /** Whether a leader's own entry names another node, but does not just list all of them. */
  #namesVoters(entry: unknown, { from, terms: [term] }: SentMessage): boolean {
    if ((this.#reader.readTerm(entry) ?? term) !== term) return false;
    const { findNode, nodeCount } = this.#roster;
    const named = this.#reader
      .listNamedNodes(entry)
      .flatMap(({ path, name }) =>
        this.#dialect.origins.includes(path) ? [] : (findNode(name) ?? []),
      );
    const isAll = named.length === nodeCount && new Set(named).size === nodeCount;
    return !isAll && named.some((node) => node !== from);
  }

  #getGroup(group: string | undefined): GroupSource {
    const known = this.#groups.get(group);
    if (known !== undefined) return known;
    const source = new GroupSource(
      this.#dialect,
      this.#reader,
      (node, record) => this.#emit(node, group === undefined ? record : { ...record, group }),
      this.probe,
    );
    this.#groups.set(group, source);
    for (const [id, incarnation] of this.#incarnations) source.started(id, incarnation, false);
    return source;
  }
}
