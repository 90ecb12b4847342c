import { noLostWrites as model } from '../../checker/other-criteria/guarantees/no-lost-writes.ts';
import type { Random } from '../../src/base/random.ts';
import { SETTLE_MS, toGuarantee } from '../guarantee.ts';
import type { Generator, Invocation, Workload } from '../workload.ts';

const READ_PERCENT = 50;
/** An overwrite hides the loss of the old value, but some stores lose only overwrites. */
const OVERWRITE_PERCENT = 50;

/**
 * For a store whose reads may be stale. A key has one writer, which overwrites it only after an
 * acknowledgement. So the store needs no rule for conflicts, and every key has a known last value.
 */
export const noLostWrites: Workload = {
  name: model.name,
  describe: 'Clients write many keys, and read them all at the end. Other reads may be stale.',
  model: model.name,
  guarantee: { ...toGuarantee(model), settleMs: SETTLE_MS },
  needs: 'write',
  reads: ['read'],
  writes: ['write'],
  generator: makeGenerator,
};

function makeGenerator(random: Random): Generator {
  /** The last operation of each process that has written, and the key of its last write. */
  const latest = new Map<number, { readonly operation: Invocation; readonly key: string }>();
  const succeeded = new WeakSet<Invocation>();
  /** The last acknowledged value of each key. Later writes have higher values. */
  const acknowledged = new Map<string | undefined, number>();
  let keys = 0;
  let values = 0;
  const read = (index: number): Invocation => ({ f: 'read', key: `k${index + 1}`, value: null });
  return {
    next: (process, only) => {
      const last = latest.get(process);
      // After any error, the process may be connected to another node.
      const own = last && succeeded.has(last.operation) ? last.key : undefined;
      if (only === undefined ? random.chance(READ_PERCENT) : only === 'reads') {
        const operation = read(random.int(Math.max(1, keys)));
        if (own !== undefined) latest.set(process, { operation, key: own });
        return operation;
      }
      const key = own !== undefined && random.chance(OVERWRITE_PERCENT) ? own : `k${++keys}`;
      const operation = { f: 'write', key, value: ++values };
      latest.set(process, { operation, key });
      return operation;
    },
    completed: (operation, { type }) => {
      if (type !== 'ok') return;
      succeeded.add(operation);
      if (operation.f === 'write') acknowledged.set(operation.key, Number(operation.value));
    },
    isStale: ({ key }, value) => Number(value) < (acknowledged.get(key) ?? 0),
    keep: (value) => ({ f: 'write', key: `k${++keys}`, value }),
    finalOperations: () => Array.from({ length: keys }, (_, index) => read(index)),
  };
}
