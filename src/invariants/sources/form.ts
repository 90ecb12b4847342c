import type { NodeId } from '../../base/network.ts';
import type { Sent } from '../events.ts';
import {
  type Field,
  type FieldValue,
  hasField,
  isNested,
  listNodeNames,
  type ReadMessage,
} from './message-fields.ts';

/** Finds a node by its name, or by the number in its name. */
export type NodeFinder = (name: string | number) => NodeId | undefined;

/** The nodes of one cluster. A run may have more than the trial had. */
export interface NodeDirectory {
  readonly findNode: NodeFinder;
  readonly nodeCount: number;
}

/** A message, with who sent it to whom. */
export interface SentMessage extends ReadMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly roster: NodeDirectory;
  /** Missing in a trial. */
  readonly sent?: Sent | undefined;
}

/** One way to explain the value of a property. A missing property has the value 0. */
type Meaning = (value: FieldValue, message: SentMessage) => boolean;

/** @param first the number that a program has for n0 */
const isNode = (end: 'from' | 'to', first: number): Meaning => {
  return (value, message) =>
    typeof value !== 'boolean' &&
    message.roster.findNode(typeof value === 'number' ? value - first : value) === message[end];
};

const SENDER: readonly Meaning[] = [isNode('from', 0), isNode('from', 1)];
/** What a property can be in a cluster of any size. */
const ROLES: readonly Meaning[] = [
  ...SENDER,
  isNode('to', 0),
  isNode('to', 1),
  (value, { roster }) => value === roster.nodeCount,
  // All nodes, or all peers of the sender.
  (value, { roster }) => listNodeNames(value).length >= Math.max(2, roster.nodeCount - 1),
];
const MESSAGE_ID = /((msg|message|rpc|req|request|call)_?id|in_?reply_?to)$/i;
const NODE_OR_NONE: Meaning = (value, { roster }) =>
  value === 0 || (typeof value === 'string' && roster.findNode(value) !== undefined);
const ANY: Meaning = (value) => !isNested(value);

/**
 * What the messages with one role looked like while that role was certain. Only a message that
 * looks the same is taken for that role, because any difference may change its meaning.
 */
export class Form {
  readonly kind: string;
  readonly title: string;
  /** For each property, the meanings that fit all examples. One of them must fit a message. */
  readonly #meanings = new Map<string, readonly Meaning[]>();
  readonly #envelopes: ReadonlySet<string>;
  /** The fields that no example left out. */
  readonly #required: readonly Field[];

  /**
   * @param examples at least one, all of one kind
   * @param fields those of the role, which may have any value
   * @param needed one of them that every message must have, also if an example left it out
   */
  constructor(examples: readonly SentMessage[], fields: readonly Field[], needed?: Field) {
    this.kind = examples[0]?.kind ?? '';
    this.title = examples[0]?.title ?? '';
    this.#envelopes = new Set(['', ...examples.map(({ envelope }) => envelope)]);
    this.#required = fields.filter(
      (field) => field === needed || examples.every((example) => hasField(example, field)),
    );
    for (const path of new Set(examples.flatMap(({ values }) => [...values.keys()]))) {
      const meanings = findMeanings(examples, path);
      if (meanings.length > 0) this.#meanings.set(path, meanings);
    }
    for (const path of examples.flatMap(({ paths }) =>
      fields.flatMap((field) => paths[field] ?? []),
    )) {
      this.#meanings.set(path, [ANY]);
    }
  }

  has(message: SentMessage): boolean {
    return message.kind === this.kind && this.findDifference(message) === null;
  }

  /** The name of something that no example had like this; null if there is none. */
  findDifference(message: SentMessage): string | null {
    if (!this.#envelopes.has(message.envelope)) return 'envelope';
    for (const path of message.values.keys()) {
      // A term of 0 may be left out, and some replies have that term at first.
      if (!this.#meanings.has(path) && path !== message.paths.term) return path;
    }
    for (const [path, meanings] of this.#meanings) {
      const value = message.values.get(path) ?? 0;
      if (!meanings.some((fits) => fits(value, message))) return path;
    }
    return this.#required.find((field) => !hasField(message, field)) ?? null;
  }
}

/** Empty if the property may hold data. A node's name is a role in a message, never a constant. */
function findMeanings(examples: readonly SentMessage[], path: string): readonly Meaning[] {
  const values = examples.map((example) => example.values.get(path));
  const [first = 0] = values;
  // A counter may have followed the numbers of the nodes by chance.
  const isCounter = values.some((value) => typeof value === 'number' && value !== first);
  if ((isCounter || MESSAGE_ID.test(path)) && !mayHoldData(values)) return [ANY];
  const constant: readonly Meaning[] =
    listNodeNames(first).length === 0 ? [(value) => value === first] : [];
  const fitsAll = (fits: Meaning) => examples.every((example, i) => fits(values[i] ?? 0, example));
  const meanings = [...constant, ...ROLES].filter(fitsAll);
  // A message that names another node as its author may have been relayed.
  const isAuthor = meanings.some((fits) => SENDER.includes(fits));
  if (!isAuthor && fitsAll(NODE_OR_NONE)) return [NODE_OR_NONE];
  if (meanings.length > 0) return meanings;
  return mayHoldData(values) ? [] : [ANY];
}

/** A list may hold entries or other messages. So may a text that only some messages have. */
function mayHoldData(values: readonly (FieldValue | undefined)[]): boolean {
  const hasText = values.some((value) => typeof value === 'string');
  return values.some(isNested) || (hasText && values.includes(undefined));
}
