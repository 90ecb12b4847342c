import type { Json } from '../../core/history/event.ts';
import type { Operation } from '../../core/history/operation.ts';
import { valueText } from '../../core/history/text.ts';
import { visible } from '../../core/history/visible.ts';
import { describeWrongType, rejectMissingAnswer } from '../../core/models/objections.ts';
import { plural } from '../../plural.ts';
import {
  type Context,
  type GuaranteeModel,
  type ObjectJudgement,
  sumOf,
} from './guarantee-model.ts';

/** What the check of a bank has counted, for its summary. */
interface BankFacts {
  readonly reads: number;
  readonly transfers: number;
  /** Undefined if it is not stated, and no read shows it. */
  readonly total: bigint | undefined;
  readonly isStated: boolean;
}

/** What a read saw. */
interface Statement {
  readonly read: Operation;
  readonly balances: readonly (readonly [account: string, balance: number | null])[];
  readonly total: bigint;
}

const UNCHECKED = 'not checked: whether each balance follows from the transfers';
const WITH_NEGATIVE_BALANCES = 'bank-negative-balances';

/** Jepsen's `bank`: transfers move money between accounts, so each read shows the same total. */
export const bank: GuaranteeModel<BankFacts> = {
  name: 'bank',
  describe: 'every read has the same total, and no balance is negative',
  operationNames: ['transfer', 'read'],
  objectionToInitial: (value) =>
    Number.isSafeInteger(value)
      ? null
      : describeWrongType('the total of all accounts', 'a whole number', value),
  judge: (operations, context) => judge(operations, context, false),
  describeBasis,
};

/** The same with Jepsen's option `:negative-balances?`. */
export const bankWithNegativeBalances: GuaranteeModel<BankFacts> = {
  ...bank,
  name: WITH_NEGATIVE_BALANCES,
  describe: 'every read has the same total',
  judge: (operations, context) => judge(operations, context, true),
};

function judge(
  operations: readonly Operation[],
  context: Context,
  allowsNegative: boolean,
): ObjectJudgement<BankFacts> {
  const statements: Statement[] = [];
  const transfers: Operation[] = [];
  for (const operation of operations) {
    if (operation.f === 'transfer') validateTransfer(operation, context);
    if (operation.outcome !== 'ok') continue;
    if (operation.f === 'transfer') transfers.push(operation);
    else statements.push(parseRead(operation, context));
  }
  const isStated = context.initialValue !== undefined;
  const firstTransferAt = operations.find(({ f }) => f === 'transfer')?.callAt ?? Infinity;
  const usual = isStated ? undefined : findUsual(statements, firstTransferAt);
  const total = isStated ? BigInt(context.initialValue as number) : usual?.total;
  for (const statement of statements) examine(statement, total, usual, allowsNegative, context);
  const facts = { reads: statements.length, transfers: transfers.length, total, isStated };
  return { facts, doubt: findDoubt(statements, transfers[0], facts), isVacuous: true };
}

function validateTransfer(transfer: Operation, { refuse }: Context): void {
  const fields = Object(transfer.input) as Readonly<Record<string, Json>>;
  const [from, to, amount] = ['from', 'to', 'amount'].map(
    (name) => fields[name] ?? fields[`:${name}`],
  );
  if (from !== undefined && to !== undefined && typeof amount === 'number') return;
  const expected = 'like {"from":0,"to":1,"amount":5}';
  refuse(transfer, describeWrongType('the value of a transfer', expected, transfer.input));
}

/** A read returns a map from accounts to balances. Older Jepsen tests return a list of balances. */
function parseRead(read: Operation, { refuse }: Context): Statement {
  const { output = null } = read;
  const balances = Object.entries(output ?? {});
  const isBalance = ([, balance]: readonly Json[]) =>
    balance === null || Number.isSafeInteger(balance);
  const expected = 'the balances as whole numbers, like {"0":95,"1":5}';
  const problem =
    typeof output === 'object' && balances.every(isBalance)
      ? rejectMissingAnswer(read)
      : `expected the ok of read to carry ${expected}, got ${valueText(output)}`;
  if (problem !== null) refuse(read, problem);
  const total = balances.reduce((sum, [, balance]) => sum + BigInt(balance ?? 0), 0n);
  return { read, balances, total };
}

/**
 * The read that best shows what the accounts began with: one before all transfers, or else the
 * first whose total the next read confirms. Most reads may be wrong, because a loss stays.
 */
function findUsual(statements: readonly Statement[], firstTransferAt: number) {
  const whole = statements.filter(
    ({ balances }) => balances.length > 0 && balances.every(([, balance]) => balance !== null),
  );
  const isSure = ({ read, total }: Statement, at: number) =>
    read.returnAt < firstTransferAt || total === whole[at + 1]?.total;
  return whole.find(isSure) ?? whole[0];
}

/** @param usual the read that the total was taken from */
function examine(
  { read, balances, total }: Statement,
  expected: bigint | undefined,
  usual: Statement | undefined,
  allowsNegative: boolean,
  { who, when, report }: Context,
): void {
  const saw = () => `${who(read)} read ${valueText(read.output)} at ${when(read.returnAt)}`;
  const missing = balances.find(([, balance]) => balance === null);
  const negative = allowsNegative ? undefined : balances.find(([, balance]) => (balance ?? 0) < 0);
  if (missing !== undefined) {
    const explain = () => `${saw()}, where account ${visible(missing[0])} has no balance`;
    report('missing balance', read, [], explain);
  } else if (expected !== undefined && total !== expected) {
    report('wrong total', read, usual === undefined ? [] : [usual.read], () => {
      const right =
        usual === undefined
          ? `the accounts began with ${expected}`
          : `${who(usual.read)} read a total of ${expected} at ${when(usual.read.returnAt)}`;
      return `${saw()}, a total of ${total}, but ${right}`;
    });
  } else if (negative !== undefined) {
    report('negative balance', read, [], () => {
      const fix = `If the test allows that, pass --model ${WITH_NEGATIVE_BALANCES}`;
      return `${saw()}, where account ${visible(negative[0])} has ${negative[1]}. ${fix}`;
    });
  }
}

function findDoubt(
  statements: readonly Statement[],
  firstTransfer: Operation | undefined,
  { total, isStated }: BankFacts,
): string | null {
  const isLater = ({ read }: Statement) => read.returnAt >= (firstTransfer?.callAt ?? Infinity);
  if (total === undefined) return 'no read returned a balance, so this proves nothing';
  if (!statements.some(isLater))
    return 'no read followed an acknowledged transfer, so this proves nothing';
  return isStated || statements.length > 1 ? null : 'the only read has nothing to be compared with';
}

function describeBasis(facts: readonly BankFacts[], isValid: boolean): string[] {
  const reads = sumOf(facts, 'reads');
  const transfers = sumOf(facts, 'transfers');
  const totals = new Set(facts.flatMap(({ total }) => total ?? []));
  const [total] = totals;
  const which = totals.size === 1 ? `the total ${total}` : 'the total of each key';
  const lines = isValid
    ? [
        `${plural(reads, 'read')} showed ${which}, among ${plural(transfers, 'transfer')}`,
        UNCHECKED,
      ]
    : [];
  if (total === undefined || facts[0]?.isStated === true) return lines;
  const fix = `to state what the accounts began with, pass --initial-value ${total}`;
  return [...lines, `${which} is taken from the reads; ${fix}`];
}
