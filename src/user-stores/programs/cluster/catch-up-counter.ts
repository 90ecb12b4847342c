import type { NodeId } from '../../../base/network.ts';
import type { Observation } from '../../../contract/system.ts';
import { simplifyName } from '../../../invariants/sources/message-fields.ts';

/** What a field of a message says about a catch-up, by the usual names. */
type Meaning = 'term' | 'previous' | 'offset' | 'snapshot';

const NAMES: readonly (readonly [Meaning, RegExp])[] = [
  ['term', /^(current|leader)?term$/],
  ['previous', /^prev(ious)?(log)?(index|idx)$/],
  ['offset', /offset$|^(chunk|part|piece|block)(index|idx|no|num|number|id)?$/],
  ['snapshot', /snap|lastinclude/],
];
const REPLY = /(reply|res|resp|response|result|ack|ok)$/;
const MAX_DEPTH = 3;
/** A program may use its data as names. */
const MAX_NAMES = 1000;

/** What has reached a node since its catch-up last began. */
interface CatchUp {
  readonly term: number;
  steps: number;
  /** The lowest index after which the leader has tried to append. */
  previous: number;
  /** Of the parts of the snapshot. */
  firstOffset: number;
  lastOffset: number;
}

/**
 * Counts the messages that bring a node closer to its leader although its log does not grow: each
 * further part of a snapshot, and each step back in search of a common entry (§5.3 of the Raft
 * paper).
 */
export class CatchUpCounter {
  readonly #meanings = new Map<string, Meaning | null>();
  readonly #catchUps = new Map<NodeId, CatchUp>();

  describe(node: NodeId, lastIndex = 0): NonNullable<Observation['shown']> {
    const { term = 0, steps = 0 } = this.#catchUps.get(node) ?? {};
    return { term, lastIndex, catchUp: steps };
  }

  /** Takes a message of another node when it arrives. */
  note(node: NodeId, body: { readonly type?: unknown }): void {
    const { term, previous, offset, snapshot } = this.#read(body, {}, 1);
    if (offset !== undefined) {
      const type = simplifyName(String(body.type));
      const isSnapshot = snapshot !== undefined || this.#mean(type) === 'snapshot';
      if (isSnapshot && !REPLY.test(type)) notePart(this.#find(node, term), offset);
    }
    if (previous === undefined) return;
    const catchUp = this.#find(node, term);
    if (previous < catchUp.previous && catchUp.previous < Infinity) catchUp.steps += 1;
    catchUp.previous = Math.min(catchUp.previous, previous);
  }

  /** The leader of a new term begins again. */
  #find(node: NodeId, term = 0): CatchUp {
    const known = this.#catchUps.get(node);
    if (known !== undefined && known.term >= term) return known;
    const catchUp = { term, steps: 0, previous: Infinity, firstOffset: Infinity, lastOffset: 0 };
    this.#catchUps.set(node, catchUp);
    return catchUp;
  }

  #read(value: object, found: Partial<Record<Meaning, number>>, depth: number): typeof found {
    for (const [name, inner] of Object.entries(value)) {
      const meaning = this.#mean(name);
      if (meaning === 'snapshot') found.snapshot = 1;
      else if (meaning !== null && typeof inner === 'number') found[meaning] ??= inner;
      const isNested = typeof inner === 'object' && inner !== null && !Array.isArray(inner);
      if (isNested && depth < MAX_DEPTH) this.#read(inner, found, depth + 1);
    }
    return found;
  }

  #mean(name: string): Meaning | null {
    let meaning = this.#meanings.get(name);
    if (meaning === undefined) {
      const simple = simplifyName(name);
      meaning = NAMES.find(([, pattern]) => pattern.test(simple))?.[0] ?? null;
      if (this.#meanings.size < MAX_NAMES) this.#meanings.set(name, meaning);
    }
    return meaning;
  }
}

function notePart(catchUp: CatchUp, offset: number): void {
  if (offset <= catchUp.firstOffset)
    Object.assign(catchUp, { steps: 0, firstOffset: offset, lastOffset: offset });
  if (offset > catchUp.lastOffset) catchUp.steps += 1;
  catchUp.lastOffset = Math.max(catchUp.lastOffset, offset);
}
