import type { HistoryEvent } from '../../checker/core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../checker/core/history/json.ts';
import type { GuaranteeModel } from '../../checker/other-criteria/guarantees/guarantee-model.ts';
import * as models from '../../checker/other-criteria/guarantees/set-full.ts';
import type { Random } from '../../src/base/random.ts';
import { NS_PER_MS } from '../../src/base/time.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import { pairEvents } from '../pair-events.ts';
import type { Generator, Invocation, Workload } from '../workload.ts';

/**
 * Up to this many elements, half of the operations are reads, as in Maelstrom. Its exercises add
 * about 1,000, so their messages per operation are comparable.
 */
const FEW_ELEMENTS = 1200;

/**
 * Clients add elements, and any node may return them later. At the end, all nodes must have them.
 */
export const gSet: Workload = workloadOf(
  models.gSet,
  'Clients add elements to one set, which nodes may exchange later.',
  { add: 'add', element: 'element' },
);

/** The same as g-set with other words. Nodes are also told their neighbours. */
export const broadcast: Workload = workloadOf(
  models.broadcast,
  'Clients broadcast messages, which must reach all nodes in the end.',
  { add: 'broadcast', element: 'message' },
);

function workloadOf(
  model: GuaranteeModel,
  describe: string,
  words: { readonly add: string; readonly element: string },
): Workload {
  return {
    name: model.name,
    describe,
    model: model.name,
    guarantee: {
      ...toGuarantee(model),
      describe: `every node returned all acknowledged ${words.element}s`,
      settleMs: SETTLE_MS,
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
   * Reads return the whole set. So they become rarer when it is large, even if a process should
   * only read.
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

/** What the reads say about one element. All times are in ns. */
interface Sightings {
  /** When it was first acknowledged or returned. */
  known: number;
  /** When the last read began that returned it, and the last one that did not. */
  present: number;
  absent: number;
}

/**
 * The stable latency of each element in ms, as Jepsen's checker `set-full` and Maelstrom define it:
 * the time from its acknowledgement until the last read began that did not return it. Elements that
 * were lost or never read have none.
 *
 * @param add the operation that adds an element
 */
function measureStableLatenciesMs(history: readonly HistoryEvent[], add: string): number[] {
  const operations = pairEvents(history);
  const elements = new Map<JsonKey, Sightings>();
  for (const { call, answer } of operations) {
    if (call.f !== add) continue;
    const known = answer?.type === 'ok' ? (answer.time ?? 0) : Infinity;
    elements.set(jsonKey(call.value ?? null), { known, present: -1, absent: -1 });
  }
  for (const { call, answer } of operations) {
    if (call.f !== 'read' || answer?.type !== 'ok' || !isList(answer.value)) continue;
    const returned = new Set(answer.value.map(jsonKey));
    for (const [key, element] of elements) {
      const side = returned.has(key) ? 'present' : 'absent';
      element[side] = Math.max(element[side], call.time ?? 0);
      if (side === 'present') element.known = Math.min(element.known, answer.time ?? 0);
    }
  }
  return [...elements.values()]
    .filter(({ present, absent }) => present > absent)
    .map(({ known, absent }) => Math.floor(Math.max(0, absent - known) / NS_PER_MS));
}
