import { bank, bankWithNegativeBalances } from './bank.ts';
import type { GuaranteeModel } from './guarantee-model.ts';
import { kafka } from './kafka/kafka.ts';
import { setFull } from './set-full.ts';
import { totalQueue, unorderedQueue } from './unordered-queue.ts';

/** The promises that `--model` accepts besides linearizability and transactions. */
export const guaranteeModels: readonly GuaranteeModel[] = [
  setFull,
  unorderedQueue,
  totalQueue,
  kafka,
  bank,
  bankWithNegativeBalances,
];
