import type { Json } from '../../checker/core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../checker/core/history/json.ts';
import type { GuaranteeModel } from '../../checker/other-criteria/guarantees/guarantee-model.ts';
import * as models from '../../checker/other-criteria/guarantees/unordered-queue.ts';
import { toGuarantee } from '../guarantee.ts';
import type { Mix } from '../keyed-generator.ts';
import type { Completion, Generator, Invocation, Session, Workload } from '../workload.ts';
import { useFixedKeys } from './generators.ts';

/** The guarantees of queues. */
export const QUEUE_GUARANTEES = ['total-queue', 'unordered-queue'] as const;

const MIX: Mix = {
  read: 'dequeue',
  change: ({ name: key }, value) => ({ f: 'enqueue', key, value }),
};

/** For a store that has queues, and delivers each value at least once. */
export const totalQueue: Workload = defineQueueWorkload(models.totalQueue);

/** Takes the place of the workload `unordered-queue` if the store has queues of its own. */
export const unorderedQueueOfStore: Workload = defineQueueWorkload(models.unorderedQueue);

function defineQueueWorkload(model: GuaranteeModel): Workload {
  return {
    name: model.name,
    describe: "Clients enqueue and dequeue values, and at the end drain the store's queues.",
    model: model.name,
    guarantee: toGuarantee(model),
    needs: 'enqueue',
    reads: ['dequeue', 'drain'],
    writes: ['enqueue'],
    generator: (random, options) =>
      trackQueues(useFixedKeys(random, options, MIX, 'drain'), model.name),
    client: useQueues,
  };
}

/** Tells the store's client that these are the operations of a queue. */
export function useQueues(store: Session): Session {
  return { invoke: ({ 'final?': _, ...rest }) => store.invoke({ ...rest, isForQueue: true }) };
}

/**
 * Lets a generator count the values that have not come out. None of its drains is final: only the
 * run knows when no more values can come.
 */
export function trackQueues(generator: Generator, guarantee: string): Generator {
  const queues = new Map<string | undefined, TrackedQueue>();
  const findQueue = (key: string | undefined) => {
    const queue = queues.get(key) ?? new TrackedQueue();
    queues.set(key, queue);
    return queue;
  };
  const mark = (operation: Invocation): Invocation =>
    operation.f === 'drain' ? { ...operation, 'final?': false } : operation;
  return {
    next: (process, only) => mark(generator.next(process, only)),
    completed: (operation, outcome) => {
      generator.completed(operation, outcome);
      findQueue(operation.key).note(operation, outcome);
    },
    finalOperations: () => generator.finalOperations().map(mark),
    findBalance: (key) => {
      const { missing, unknownDequeues } = findQueue(key);
      return { missing, excused: guarantee === models.totalQueue.name ? 0 : unknownDequeues };
    },
  };
}

/** What went into one queue, and what came out. */
class TrackedQueue {
  unknownDequeues = 0;
  /** For each value, its acknowledged enqueues minus its dequeues. */
  readonly #balances = new Map<JsonKey, number>();

  get missing(): number {
    return [...this.#balances.values()].reduce((sum, balance) => sum + Math.max(0, balance), 0);
  }

  note({ f, value: input }: Invocation, { type, value }: Completion): void {
    if (type === 'info' && f === 'dequeue') this.unknownDequeues += 1;
    if (type !== 'ok') return;
    if (f === 'enqueue') this.#add(input, 1);
    else
      for (const element of f === 'drain' && isList(value) ? value : [value])
        this.#add(element, -1);
  }

  #add(value: Json, amount: number): void {
    this.#balances.set(jsonKey(value), (this.#balances.get(jsonKey(value)) ?? 0) + amount);
  }
}
