import type { Json } from '../../checker/core/history/event.ts';
import { type TransactionStep, TXN } from '../../checker/core/history/steps.ts';
import type { Random } from '../../src/base/random.ts';
import { createTransaction, readAllKeys } from '../transactions/transactions.ts';
import type { Generator, Workload } from '../workload.ts';

const MAX_STEPS = 4;
/** After so many writes, a new key replaces a key. That bounds the search for their order. */
const WRITES_PER_KEY = 16;

/** Each value is written once, so a read shows which transaction it depends on. */
export const txnRwRegister: Workload = {
  name: 'txn-rw-register',
  describe: 'Clients run transactions that read and write several registers.',
  model: 'rw-register',
  reads: [],
  writes: [TXN],
  // The exercise does not ask that nodes ever agree.
  mayNodesDiffer: true,
  generator: (random, { keys }) => makeGenerator(random, keys),
};

function makeGenerator(random: Random, keys: number): Generator {
  let keysMade = 0;
  let written = 0;
  const freshKey = () => ({ name: `k${++keysMade}`, writes: 0 });
  const live = Array.from({ length: keys }, freshKey);
  const drawStep = (only?: 'reads' | 'writes'): TransactionStep => {
    const slot = random.int(live.length);
    const key = live[slot] as (typeof live)[number];
    if (only === undefined ? random.chance(50) : only === 'reads') return ['r', key.name, null];
    if (++key.writes === WRITES_PER_KEY) live[slot] = freshKey();
    return ['w', key.name, ++written];
  };
  return {
    next: (_process, only) =>
      createTransaction(
        ...Array.from({ length: random.between(1, MAX_STEPS) }, () => drawStep(only)),
      ),
    completed: () => {},
    finalOperations: () => readAllKeys(keysMade),
  };
}

/**
 * The steps of a transaction with what a node has read. Many nodes answer 0 for a key without a
 * value, and Maelstrom accepts that. No client writes 0, so it is recorded as null.
 *
 * @param keyOf what the node calls a key
 * @returns undefined if the answer does not have the same steps, each read with a number or null
 */
export function answeredRegisters(
  asked: Json,
  answer: Json | undefined,
  keyOf: (key: string) => Json,
): readonly TransactionStep[] | undefined {
  const steps = asked as readonly TransactionStep[];
  if (!Array.isArray(answer) || answer.length !== steps.length) return undefined;
  const answered = steps.map(([f, key, value], at): TransactionStep | undefined => {
    const step: unknown = answer[at];
    if (!Array.isArray(step) || step[0] !== f || step[1] !== keyOf(String(key))) return undefined;
    if (f !== 'r') return [f, key, value];
    const read: unknown = step[2] ?? 0;
    return typeof read === 'number' ? [f, key, read === 0 ? null : read] : undefined;
  });
  return answered.every((step) => step !== undefined) ? answered : undefined;
}
