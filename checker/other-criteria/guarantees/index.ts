import { echo, uniqueIds } from './answers.ts';
import { bank, bankWithNegativeBalances } from './bank.ts';
import { gCounter, pnCounter } from './counters.ts';
import type { GuaranteeModel } from './guarantee-model.ts';
import { kafka } from './kafka/kafka.ts';
import { noLostWrites } from './no-lost-writes.ts';
import { broadcast, gSet, setFull } from './set-full.ts';
import { totalQueue, unorderedQueue } from './unordered-queue.ts';

/** The promises that `--model` accepts besides linearizability and transactions. */
export const guaranteeModels: readonly GuaranteeModel[] = [
  setFull,
  unorderedQueue,
  totalQueue,
  kafka,
  bank,
  bankWithNegativeBalances,
  broadcast,
  gSet,
  gCounter,
  pnCounter,
  uniqueIds,
  echo,
  noLostWrites,
];
