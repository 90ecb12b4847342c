import { inspect } from 'node:util';
import { TXN } from '../../checker/core/history/steps.ts';
import { guaranteeModels } from '../../checker/other-criteria/guarantees/index.ts';
import { messageOf, UsageError } from '../../src/base/errors.ts';
import type { Random } from '../../src/base/random.ts';
import { useAllKeys, useFixedKeys } from '../collections/generators.ts';
import {
  QUEUE_GUARANTEES,
  trackQueues,
  unorderedQueueOfStore,
  useQueues,
} from '../collections/queues.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import { KeyedGenerator, type KeyInUse, type Mix, OPERATIONS_PER_KEY } from '../keyed-generator.ts';
import { workloadByName } from '../list.ts';
import type {
  Completion,
  Generator,
  GeneratorOptions,
  Invocation,
  Session,
  Workload,
} from '../workload.ts';
import { MODULE_COPY, OWN_WORKLOAD, type OwnOperations, type OwnTraits } from './own-operations.ts';

/** What is known about a workload without running any of the user's code. */
export type WorkloadTraits = Omit<Workload, 'generator' | 'client'>;

/** The guarantees that the final reads decide. Nodes get time to exchange their data before. */
const EVENTUAL = [
  'set-full',
  'g-set',
  'broadcast',
  'g-counter',
  'pn-counter',
  'kafka',
  'no-lost-writes',
];

/**
 * Describes a workload without loading a user's module.
 *
 * @param own used if the workload is the user's own
 * @throws UsageError if there is no such workload
 */
export function describeWorkload(name: string, own?: OwnTraits): WorkloadTraits {
  if (name !== OWN_WORKLOAD) return workloadByName(name);
  const read = findPeriodicRead(own?.read || null);
  const model = guaranteeModels.find((candidate) => candidate.name === own?.guarantee);
  const settleMs = EVENTUAL.includes(model?.name ?? '') ? SETTLE_MS : 0;
  return {
    name,
    describe: 'The operations of the module that splitbrain.yaml names.',
    model: model?.name ?? MODULE_COPY,
    ...(model && { guarantee: { ...toGuarantee(model), settleMs } }),
    needs: 'perform',
    reads: read === null ? [] : [read],
    writes: [],
    // Equal data may have different answers, such as the elements of a set in another order.
    mayNodesDiffer: true,
  };
}

/** The read that is mixed with the generator's operations. A drain belongs only at the end. */
function findPeriodicRead(read: string | null): string | null {
  return read === 'drain' ? null : read;
}

/** Whether the model of the user's module is a guarantee of queues. */
export function isQueue({ guarantee }: OwnTraits): boolean {
  return QUEUE_GUARANTEES.some((name) => name === guarantee);
}

/**
 * Looks up a workload by its name. The user's own comes from their module.
 *
 * @param hasQueues whether the store's client has `enqueue`, `dequeue` and `drain`
 * @throws UsageError if there is no such workload, or it needs operations and there are none
 */
export function findWorkload(
  name: string,
  own: OwnOperations | undefined,
  hasQueues = false,
): Workload {
  if (hasQueues && name === unorderedQueueOfStore.name) return unorderedQueueOfStore;
  if (name !== OWN_WORKLOAD) return workloadByName(name);
  if (own === undefined) {
    throw new UsageError(
      `the workload '${name}' needs a module. Add 'operations: operations.mjs' to splitbrain.yaml.`,
    );
  }
  const traits = describeWorkload(name, own);
  const generator: Workload['generator'] = (random, options) => makeGenerator(own, random, options);
  if (!isQueue(own))
    return { ...traits, generator, client: (store) => failReads(addSpecs(store, own), own) };
  return {
    ...traits,
    generator: (random, options) => trackQueues(generator(random, options), traits.model),
    client: useQueues,
  };
}

/** With the table of a built-in model, a client can have a method for each operation. */
function addSpecs(store: Session, { model: { operations } }: OwnOperations): Session {
  if (!(operations instanceof Map)) return store;
  return {
    invoke: (operation) => store.invoke({ ...operation, spec: operations.get(operation.f) }),
  };
}

/** A read without an answer has changed nothing, unless it takes values from a queue. */
function failReads(store: Session, { read }: OwnTraits): Session {
  if (read === 'dequeue' || read === 'drain') return store;
  return {
    invoke: async (operation) => {
      const outcome = await store.invoke(operation);
      const isHarmless = operation.f === read && outcome.type === 'info';
      return isHarmless ? { ...outcome, type: 'fail' } : outcome;
    },
  };
}

/** Mixes the operations of the user's generator with reads. */
function makeGenerator(own: OwnOperations, random: Random, options: GeneratorOptions): Generator {
  const changes = new OwnChanges(own);
  const mix: Mix = { read: own.read ?? '', change: (...args) => changes.draw(...args) };
  const keys = chooseKeys(own, random, options, mix);
  const hasReads = findPeriodicRead(own.read) !== null;
  // Each poll returns a whole log, so that the last one shows every message.
  const complete = (operation: Invocation): Invocation =>
    own.guarantee === 'kafka' && operation.f === 'poll' && operation.value === null
      ? { ...operation, value: [['poll', { [operation.key ?? '']: 0 }]] }
      : operation;
  const processes = new WeakMap<Invocation, number>();
  return {
    next: (process, only) => {
      const operation = complete(keys.next(process, hasReads ? only : 'writes'));
      processes.set(operation, process);
      return operation;
    },
    completed: (operation, outcome) => {
      keys.completed(operation, outcome);
      changes.note(processes.get(operation), operation, outcome);
    },
    ...(hasReads && keys.readOf && { readOf: keys.readOf.bind(keys) }),
    finalOperations: () => (own.read === null ? [] : keys.finalOperations().map(complete)),
  };
}

function chooseKeys(
  own: OwnTraits,
  random: Random,
  options: GeneratorOptions,
  mix: Mix,
): Generator {
  if (own.guarantee === undefined) return new KeyedGenerator(random, options, mix);
  // Sets and logs would grow without end, and counters would collect too many possible sums.
  if (EVENTUAL.includes(own.guarantee)) return useAllKeys(random, options, mix);
  return useFixedKeys(random, options, mix, isQueue(own) ? 'drain' : mix.read);
}

/** Calls the user's generator, and checks what it returns. */
class OwnChanges {
  readonly #own: OwnOperations;
  /** By key: the latest operations that succeeded, in the order of their answers. */
  readonly #answered = new Map<string | undefined, unknown[]>();

  constructor(own: OwnOperations) {
    this.#own = own;
  }

  note(process: number | undefined, { f, key, value }: Invocation, outcome: Completion): void {
    if (outcome.type !== 'ok') return;
    // A copy, so that the generator cannot change the history.
    const answer = structuredClone({ process, f, input: value, output: outcome.value });
    this.#answered.set(
      key,
      [...(this.#answered.get(key) ?? []), answer].slice(-OPERATIONS_PER_KEY),
    );
  }

  /** @throws UsageError that names the file and the fix */
  draw({ name: key }: KeyInUse, unique: number, random: Random, process: number): Invocation {
    const { file, generate } = this.#own;
    const answered = this.#answered.get(key) ?? [];
    let drawn: unknown;
    try {
      drawn = generate({ random, key, process, unique, answered });
    } catch (error) {
      const hint = answered.length === 0 ? ', also while `answered` is empty' : '';
      throw new UsageError(
        `${file}: generate failed: ${messageOf(error)}. It must always return an operation${hint}.`,
      );
    }
    const problem = findProblem(drawn, key);
    if (problem !== null) {
      const shown = inspect(drawn, { breakLength: Infinity, compact: true });
      throw new UsageError(`${file}: generate returned ${shown}. ${problem}.`);
    }
    const { f, value = null } = drawn as Invocation;
    return { f, key, value: JSON.parse(JSON.stringify(value)) };
  }
}

function findProblem(drawn: unknown, key: string): string | null {
  if (drawn instanceof Promise) {
    drawn.catch(() => {});
    return 'Remove `async`';
  }
  const { f, value = null, key: chosen = key, ...others } = Object(drawn);
  if (typeof f !== 'string' || f === '' || Object.keys(others).length > 0) {
    return "Return a name and a value, such as { f: 'put', value: unique }";
  }
  if (f === TXN) return `The name '${TXN}' is reserved for transactions. Choose another`;
  if (chosen !== key) return 'Leave out the key, because splitbrain chooses it';
  return isJson(value) ? null : 'Its value must be one that JSON can hold';
}

function isJson(value: unknown): boolean {
  try {
    return JSON.stringify(value) !== undefined;
  } catch {
    return false;
  }
}
