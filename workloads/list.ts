/** The built-in workloads. */

import { UsageError } from '../src/base/errors.ts';
import { suggest } from '../src/base/suggest.ts';
import { bank } from './bank/bank.ts';
import { setFull, unorderedQueue } from './collections/collections.ts';
import { totalQueue } from './collections/queues.ts';
import { counter } from './counter/counter.ts';
import { kv } from './kv/kv.ts';
import { listAppend } from './list-append/list-append.ts';
import { lock } from './lock/lock.ts';
import { echo } from './maelstrom/echo.ts';
import { broadcast, gSet } from './maelstrom/elements.ts';
import { kafka } from './maelstrom/kafka.ts';
import { gCounter, pnCounter } from './maelstrom/sums.ts';
import { txnRwRegister } from './maelstrom/txn-rw-register.ts';
import { uniqueIds } from './maelstrom/unique-ids.ts';
import { noLostWrites } from './no-lost-writes/no-lost-writes.ts';
import { register } from './register/register.ts';
import { set } from './set/set.ts';
import { transactions, txnListAppend } from './transactions/transactions.ts';
import type { Workload } from './workload.ts';

const linKv: Workload = {
  ...register,
  name: 'lin-kv',
  describe: "Maelstrom's name for the workload register.",
};

/** Those of Maelstrom's exercises. Only nodes that speak its protocol support them. */
const exercises = [
  echo,
  uniqueIds,
  broadcast,
  gSet,
  gCounter,
  pnCounter,
  kafka,
  linKv,
  txnListAppend,
  txnRwRegister,
];

/** All workloads. */
export const workloads: readonly Workload[] = [
  ...[register, kv, listAppend, set, counter, lock, transactions],
  ...[setFull, unorderedQueue, totalQueue, bank, noLostWrites],
  ...exercises,
];

/**
 * Finds a workload by name.
 *
 * @throws UsageError if there is none, with a suggestion and the list of names
 */
export function workloadByName(name: string): Workload {
  const found = workloads.find((workload) => workload.name === name);
  if (found !== undefined) return found;
  const names = workloads.map((workload) => workload.name);
  throw new UsageError(
    `there is no workload '${name}'.${suggest(name, names)} Choose from ${names.join(', ')}.`,
  );
}
