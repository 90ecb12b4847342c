import { type Consistency, checkTransactions, paired } from '../../checker/index.ts';
import { toyHistory } from '../../checker/other-criteria/transactions/testing/toy-database.ts';
import { untimedHistory } from '../../checker/other-criteria/transactions/testing/untimed-history.ts';
import { Chance } from '../../checker/testing/histories/chance.ts';
import { median } from '../checker/measure.ts';

/** `node measure.js CASE`: checks one history in a process of its own, and prints a `Measured`. */

export interface Case {
  readonly transactions: number;
  readonly hasRegisters: boolean;
  readonly consistency: Consistency;
  /** How many commits old the snapshots of readers may be. */
  readonly lag: number;
  /** Whether only the order within each session is known. Such a history has registers. */
  readonly isUntimed?: boolean;
}

/** The time and memory that one history of transactions needed. */
export interface Measured {
  readonly verdict: string;
  /** CPU time of all threads: of the first check, and the median of later ones. */
  readonly firstMs: number;
  readonly laterMs: number;
  /** The peak of the process before the first check, and until its end. */
  readonly historyMb: number;
  readonly memoryMb: number;
}

const given = JSON.parse(process.argv[2] ?? '') as Case;
const { transactions, hasRegisters, consistency, lag, isUntimed = false } = given;
const untimed = {
  sessions: 20,
  transactionsPerSession: transactions / 20,
  keys: 10_000,
  steps: 15,
};
const history = paired(
  isUntimed
    ? untimedHistory(new Chance(1), untimed)
    : toyHistory(new Chance(1), {
        transactions,
        clients: 20,
        keys: 10,
        writesPerKey: 16,
        unknownPercent: 0,
        isRegister: () => hasRegisters,
        lag,
        lagging: 'readers',
      }),
);

function timeCheck(): { readonly verdict: string; readonly ms: number } {
  const before = process.cpuUsage();
  const { verdict } = checkTransactions(history, { consistency });
  const { user, system } = process.cpuUsage(before);
  return { verdict, ms: Math.round((user + system) / 1000) };
}

const peakMb = () => Math.round((process.resourceUsage().maxRSS * 1024) / 1e6);
const historyMb = peakMb();
const { verdict, ms: firstMs } = timeCheck();
const memoryMb = peakMb();
const repeats = isUntimed ? 3 : Math.ceil(300_000 / transactions);
const later = Array.from({ length: repeats }, () => timeCheck().ms);
const measured: Measured = { verdict, firstMs, laterMs: median(later), historyMb, memoryMb };
process.stdout.write(JSON.stringify(measured));
