import { inspect } from 'node:util';
import { TXN } from '../../checker/history/steps.ts';
import { messageOf, UsageError } from '../../src/base/errors.ts';
import type { Random } from '../../src/base/random.ts';
import { workloadByName } from '../index.ts';
import { KeyedGenerator, type KeyInUse } from '../keyed-generator.ts';
import type { Completion, Invocation, Workload } from '../workload.ts';
import { MODULE_COPY, OWN_WORKLOAD, type OwnOperations } from './own-operations.ts';

/** What is known about a workload without running any of the user's code. */
export type WorkloadTraits = Omit<Workload, 'generator' | 'client'>;

/**
 * Describes a workload without loading a user's module.
 *
 * @param read the operation that reads a key, if the workload is the user's own
 * @throws UsageError if there is no such workload
 */
export function describeWorkload(name: string, read?: string): WorkloadTraits {
  if (name !== OWN_WORKLOAD) return workloadByName(name);
  return {
    name,
    describe: 'The operations of the module that splitbrain.yaml names.',
    model: MODULE_COPY,
    needs: 'perform',
    reads: read === undefined ? [] : [read],
    writes: [],
  };
}

/**
 * Looks up a workload by its name. The user's own comes from their module.
 *
 * @throws UsageError if there is no such workload, or it needs operations and there are none
 */
export function findWorkload(name: string, own: OwnOperations | undefined): Workload {
  if (name !== OWN_WORKLOAD) return workloadByName(name);
  if (own === undefined) {
    throw new UsageError(
      `the workload '${name}' needs a module. Add 'operations: operations.mjs' to splitbrain.yaml.`,
    );
  }
  return {
    ...describeWorkload(name, own.read),
    generator: (random, options) => {
      const changes = new OwnChanges(own);
      const keyed = new KeyedGenerator(random, options, {
        read: own.read,
        change: (...args) => changes.draw(...args),
      });
      const processes = new WeakMap<Invocation, number>();
      return {
        next: (process, only) => {
          const operation = keyed.next(process, only);
          processes.set(operation, process);
          return operation;
        },
        completed: (operation, outcome) => {
          keyed.completed(operation, outcome);
          changes.note(processes.get(operation), operation, outcome);
        },
        readOf: (key) => keyed.readOf(key),
        finalOperations: () => keyed.finalOperations(),
      };
    },
    client: (store) => ({
      invoke: async (operation) => {
        const outcome = await store.invoke(operation);
        // A read without an answer has changed nothing.
        const isHarmless = operation.f === own.read && outcome.type === 'info';
        return isHarmless ? { ...outcome, type: 'fail' } : outcome;
      },
    }),
  };
}

/** Calls the user's generator, and checks what it returns. */
class OwnChanges {
  readonly #own: OwnOperations;
  /** By key: the operations that succeeded, in the order of their answers. */
  readonly #answered = new Map<string | undefined, unknown[]>();

  constructor(own: OwnOperations) {
    this.#own = own;
  }

  note(process: number | undefined, { f, key, value }: Invocation, outcome: Completion): void {
    if (outcome.type !== 'ok') return;
    // A copy, so that the generator cannot change the history.
    const answer = structuredClone({ process, f, input: value, output: outcome.value });
    this.#answered.set(key, [...(this.#answered.get(key) ?? []), answer]);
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
