import type { TransactionStep } from '../../checker/core/history/steps.ts';
import { bank as model } from '../../checker/other-criteria/guarantees/bank.ts';
import { toGuarantee } from '../guarantee.ts';
import { KeyedGenerator, type Mix, OPERATIONS_PER_KEY } from '../keyed-generator.ts';
import { createTransaction } from '../transactions/transactions.ts';
import type { Completion, Invocation, Session, Workload } from '../workload.ts';

const ACCOUNTS = [0, 1, 2, 3, 4];
const MAX_AMOUNT = 5;
/** A transaction cannot make a write depend on a read, so no account can be allowed to run dry. */
const OPENING_BALANCE = MAX_AMOUNT * OPERATIONS_PER_KEY;

type Transfer = {
  readonly from: number;
  readonly to: number;
  readonly amount: number;
  readonly id: number;
};

const MIX: Mix = {
  read: 'read',
  change: ({ name: key }, id, random) => {
    const from = random.pick(ACCOUNTS);
    const to = random.pick(ACCOUNTS.filter((account) => account !== from));
    return { f: 'transfer', key, value: { from, to, amount: random.between(1, MAX_AMOUNT), id } };
  },
};

/**
 * Each key is a bank, and each of its accounts is a list of entries. A transfer appends a debit and
 * a credit in one transaction. A read that sees only one of them shows a wrong total.
 */
export const bank: Workload = {
  name: model.name,
  describe: 'Clients transfer money between accounts, and read all balances, in transactions.',
  model: model.name,
  guarantee: toGuarantee(model, ACCOUNTS.length * OPENING_BALANCE),
  needs: 'transact',
  reads: ['read'],
  writes: ['transfer'],
  generator: (random, options) => new KeyedGenerator(random, options, MIX),
  client: (store) => ({
    invoke: (operation) => (operation.f === 'read' ? read : transfer)(store, operation),
  }),
};

async function transfer(store: Session, { key, value }: Invocation): Promise<Completion> {
  const { from, to, amount, id } = value as Transfer;
  // The last digit of an entry is its amount. The others make it unique.
  const entry = 10 * id + amount;
  const debit: TransactionStep = ['append', `${key}${from}`, -entry];
  const credit: TransactionStep = ['append', `${key}${to}`, entry];
  // All transfers take their locks in the same order, which avoids deadlocks.
  const steps = from < to ? [debit, credit] : [credit, debit];
  return { ...(await store.invoke(createTransaction(...steps))), value };
}

async function read(store: Session, { key }: Invocation): Promise<Completion> {
  const steps = ACCOUNTS.map((account): TransactionStep => ['r', `${key}${account}`, null]);
  const answer = await store.invoke(createTransaction(...steps));
  if (answer.type !== 'ok') return { ...answer, value: null };
  const balances = (answer.value as readonly TransactionStep[]).map(([, , entries]) =>
    (entries as readonly number[]).reduce((sum, entry) => sum + (entry % 10), OPENING_BALANCE),
  );
  return { ...answer, value: Object.fromEntries(balances.entries()) };
}
