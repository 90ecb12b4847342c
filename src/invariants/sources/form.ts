import type { NodeId } from '../../base/network.ts';
import { type Field, isNested, type ReadMessage, type Value } from './message-fields.ts';

/** A message, with who sent it to whom. */
export interface SentMessage extends ReadMessage {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Finds a node by its name, or by the number in its name. */
export type NodeFinder = (name: string | number) => NodeId | undefined;

/** What a property was in all examples: a node, one value, or any value without a structure. */
type Expected = 'from' | 'to' | 'any' | { readonly value: Value };

/**
 * What the messages with one role looked like while that role was certain. Only a message that looks
 * the same is taken for that role, because any difference may change its meaning.
 */
export class Form {
  readonly kind: string;
  readonly #expected = new Map<string, Expected>();
  readonly #envelopes: ReadonlySet<string>;
  /** The fields that no example left out. */
  readonly #required: readonly Field[];
  readonly #findNode: NodeFinder;

  /**
   * @param examples at least one, all of one kind
   * @param fields those of the role, which may have any value
   * @param needed one of them that every message must have, also if an example left it out
   */
  constructor(
    examples: readonly SentMessage[],
    fields: readonly Field[],
    findNode: NodeFinder,
    needed?: Field,
  ) {
    this.#findNode = findNode;
    this.kind = examples[0]?.kind ?? '';
    this.#envelopes = new Set(['', ...examples.map(({ envelope }) => envelope)]);
    this.#required = fields.filter(
      (field) => field === needed || examples.every((one) => field in one.fields),
    );
    for (const path of new Set(examples.flatMap(({ values }) => [...values.keys()]))) {
      const values = examples.map((one) => one.values.get(path));
      const [value = 0] = values;
      const end = (['from', 'to'] as const).find((one) =>
        examples.every((example) => this.#fits(one, example, path)),
      );
      if (end !== undefined) this.#expected.set(path, end);
      else if (values.every((one) => one === value)) this.#expected.set(path, { value });
      else if (!mayHoldData(values)) this.#expected.set(path, 'any');
    }
    for (const path of examples.flatMap(({ paths }) => fields.flatMap((one) => paths[one] ?? []))) {
      this.#expected.set(path, 'any');
    }
  }

  /** Whether a property had different values. */
  isFree(path: string): boolean {
    return this.#expected.get(path) === 'any';
  }

  has(message: SentMessage): boolean {
    return message.kind === this.kind && this.findDifference(message) === null;
  }

  /** The name of something that no example had like this; null if there is none. */
  findDifference(message: SentMessage): string | null {
    if (!this.#envelopes.has(message.envelope)) return 'envelope';
    for (const [path, value] of message.values) {
      if (!this.#expected.has(path) || (isNested(value) && this.isFree(path))) return path;
    }
    for (const [path, expected] of this.#expected) {
      if (!this.#fits(expected, message, path)) return path;
    }
    return this.#required.find((field) => !(field in message.fields)) ?? null;
  }

  #fits(expected: Expected, message: SentMessage, path: string): boolean {
    if (expected === 'any') return true;
    const value = message.values.get(path) ?? 0;
    if (typeof expected === 'object') return value === expected.value;
    return typeof value !== 'boolean' && this.#findNode(value) === message[expected];
  }
}

/** A list may hold entries or other messages. So may a text that only some messages have. */
function mayHoldData(values: readonly (Value | undefined)[]): boolean {
  const hasText = values.some((value) => typeof value === 'string');
  return values.some(isNested) || (hasText && values.includes(undefined));
}
