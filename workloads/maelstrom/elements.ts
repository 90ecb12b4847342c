import type { Json } from '../../checker/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../checker/history/json.ts';
import type { Random } from '../../src/base/random.ts';
import type { Generator, Invocation, Workload, WrongAnswer } from '../workload.ts';
import { listOperations, type RecordedOperation } from './operations.ts';
import { measureStableLatenciesMs } from './stable-latencies.ts';

/** As long as in Maelstrom. */
export const SETTLE_MS = 10_000;

/**
 * Up to this many elements, half of the operations are reads, as in Maelstrom. Its exercises add
 * about 1,000, so their messages per operation are comparable.
 */
const FEW_ELEMENTS = 1200;

/** What a workload calls its elements. */
interface Words {
  /** The operation that adds one. */
  readonly add: string;
  readonly added: string;
  readonly element: string;
}

type Adds = ReadonlyMap<JsonKey, RecordedOperation>;

/**
 * Clients add elements, and any node may return them later. At the end, all nodes must have them.
 */
export const gSet: Workload = workloadOf(
  'g-set',
  'Clients add elements to one set, which nodes may exchange later.',
  { add: 'add', added: 'added', element: 'element' },
);

/** The same as g-set with other words. Nodes are also told their neighbours. */
export const broadcast: Workload = workloadOf(
  'broadcast',
  'Clients broadcast messages, which must reach all nodes in the end.',
  { add: 'broadcast', added: 'broadcast', element: 'message' },
);

function workloadOf(name: string, describe: string, words: Words): Workload {
  return {
    name,
    describe,
    model: name,
    guarantee: {
      describe: `every node returned all acknowledged ${words.element}s`,
      settleMs: SETTLE_MS,
      check: (history, nameOf) => checkElements(listOperations(history, nameOf), words),
      measureLatenciesMs: (history) => measureStableLatenciesMs(history, words.add),
    },
    reads: ['read'],
    writes: [words.add],
    generator: (random) => new ElementGenerator(random, words.add),
  };
}

/** Adds 0, 1, 2, and so on to one set, and reads it. */
class ElementGenerator implements Generator {
  readonly #random: Random;
  readonly #add: string;
  #added = 0;

  constructor(random: Random, add: string) {
    this.#random = random;
    this.#add = add;
  }

  /**
   * Reads return the whole set. So they become rarer when it is large, even if a process should only
   * read.
   */
  next(_process: number, only?: 'reads' | 'writes'): Invocation {
    const isRead = this.#random.int(this.#added < FEW_ELEMENTS ? 400 : 500 + this.#added) < 200;
    if (isRead && only !== 'writes') return { f: 'read', value: null };
    return { f: this.#add, value: this.#added++ };
  }

  completed(): void {}

  finalOperations(): readonly Invocation[] {
    return [{ f: 'read', value: null }];
  }
}

function checkElements(
  operations: readonly RecordedOperation[],
  words: Words,
): readonly WrongAnswer[] {
  const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
  const adds = operations.filter(({ f }) => f === words.add);
  const byElement: Adds = new Map(adds.map((add) => [jsonKey(add.input), add]));
  return [...madeUpElements(reads, byElement, words), ...lostElements(reads, byElement, words)];
}

/**
 * Elements in answers that nobody had tried to add, or whose add had certainly not been done. One
 * for each node.
 */
function madeUpElements(
  reads: readonly RecordedOperation[],
  adds: Adds,
  words: Words,
): WrongAnswer[] {
  const found = new Map<string, WrongAnswer>();
  for (const read of reads) {
    if (found.has(read.by)) continue;
    const wrong = elementsOf(read).find((element) => {
      const add = adds.get(jsonKey(element));
      return add === undefined || add.call > read.end || add.type === 'fail';
    });
    if (wrong === undefined) continue;
    const add = adds.get(jsonKey(wrong));
    const isRefused = add !== undefined && add.call < read.end;
    const why = isRefused
      ? `although its ${words.add} had failed with '${add.error}', which means that it was not done`
      : `which nobody had ${words.added}`;
    found.set(read.by, {
      kind: `made-up ${words.element}`,
      explanation: `${read.by} returned ${JSON.stringify(wrong)} at ${read.endedAt}, ${why}`,
      operation: read.call,
      contradicts: isRefused ? [add.call] : [],
    });
  }
  return [...found.values()];
}

/** Elements that a node lacks at the end, although they were acknowledged, or had been read. */
function lostElements(
  reads: readonly RecordedOperation[],
  adds: Adds,
  words: Words,
): WrongAnswer[] {
  /** How clients know that an element is there. */
  const proofs = new Map<JsonKey, RecordedOperation>();
  const unclear = new Set<JsonKey>();
  for (const [key, add] of adds) {
    if (add.type === 'ok') proofs.set(key, add);
    if (add.type === 'info') unclear.add(key);
  }
  for (const read of reads) {
    if (read.isFinal || unclear.size === 0) break;
    for (const key of elementsOf(read).map(jsonKey)) {
      if (unclear.delete(key)) proofs.set(key, read);
    }
  }
  const found = new Map<string, WrongAnswer>();
  for (const read of reads.filter(({ isFinal }) => isFinal)) {
    const returned = new Set(elementsOf(read).map(jsonKey));
    const [lost, ...others] = [...proofs].filter(([key]) => !returned.has(key));
    if (lost === undefined || found.has(read.by)) continue;
    const [key, proof] = lost;
    const add = adds.get(key) as RecordedOperation;
    const why =
      proof === add
        ? `which had been ${words.added} at ${add.endedAt}`
        : `which ${proof.by} had returned at ${proof.endedAt}`;
    const more = others.length === 0 ? '' : `. It lacks ${others.length} more`;
    found.set(read.by, {
      kind: `lost ${words.element}`,
      explanation: `at the end, ${read.by} did not return ${JSON.stringify(add.input)}, ${why}${more}`,
      operation: read.call,
      contradicts: proof === add ? [add.call] : [add.call, proof.call],
    });
  }
  return [...found.values()];
}

function elementsOf({ output }: RecordedOperation): readonly Json[] {
  return isList(output) ? output : [];
}
