/** Reduces a violation among repeated values to a few reads, and the writes that they can see. */
import { sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { READ, WRITE } from '../../../core/history/steps.ts';
import { OK } from '../../../core/history/table/outcomes.ts';
import { valueText } from '../../../core/history/text.ts';
import { operation } from '../../../core/models/state-operations.ts';
import { limitSteps, runSearch } from '../../../core/search/budget.ts';
import { beginSearch } from '../../../core/search/search.ts';
import { Memory } from '../../../memory.ts';
import type { WrongRead } from '../anomalies.ts';
import type { Transactions } from '../transactions.ts';
import { createStoreModel, listKeys, type Member, type StoreStep } from './store.ts';

/** How many of the latest reading transactions are tried as the proof. */
const READER_COUNTS = [1, 2, 4, 8, 16, 32];
const MAX_STEPS = 50_000;
const MEMORY_BYTES = 16 * 1024 ** 2;
const MAX_NAMED_TRANSACTIONS = 5;

/**
 * Looks for a short proof that a transaction's answer is impossible.
 *
 * @param wrong the row of the transaction at which the search got stuck
 */
export function findImpossibleRead(
  history: Transactions,
  group: readonly Member[],
  wrong: number,
  hasTime: () => boolean,
): WrongRead | null {
  const { callsAt, returnsAt, outcomes } = history.table;
  const endAt = returnsAt[wrong] as number;
  // Keys beyond those of the history only keep sessions in order.
  const isReal = ([, key]: StoreStep) => key < history.keys.length;
  const called = group
    .filter(({ row }) => (callsAt[row] as number) <= endAt)
    .map(({ row, steps }) => ({ row, steps: steps.filter(isReal) }));
  const own = called.filter(({ row }) => row === wrong);
  const others = called
    .filter(
      (member) => member.row !== wrong && outcomes[member.row] === OK && member.steps.some(isRead),
    )
    .sort((a, b) => (returnsAt[b.row] as number) - (returnsAt[a.row] as number));
  const hasNoOrder = (readers: readonly Member[]) =>
    hasTime() && isRefuted(history, selectVisible(history, called, readers), endAt, hasTime);
  const candidates = own[0]?.steps.some(isRead) ? READER_COUNTS : [];
  const enough = candidates
    .map((count) => [...own, ...others.slice(0, count - 1)])
    .find(hasNoOrder);
  if (enough === undefined) return null;
  const readers = dropSpareReads(enough, hasNoOrder);
  const visible = selectVisible(history, called, readers);
  const rows = visible.map(({ row }) => row);
  const writers = visible.filter(({ row }) => row !== wrong);
  return { name: 'impossible read', sentence: describe(history, readers, writers), rows, wrong };
}

function isRead([kind]: StoreStep): boolean {
  return kind === READ;
}

/** Removes each read that the proof does not need. The first reader stays the first. */
function dropSpareReads(
  readers: readonly Member[],
  hasNoOrder: (readers: readonly Member[]) => boolean,
): readonly Member[] {
  let left = readers;
  const keepIfEnough = (fewer: readonly Member[]) => {
    if (fewer[0]?.steps.some(isRead) && hasNoOrder(fewer)) left = fewer;
  };
  for (const reader of readers.slice(1).reverse())
    keepIfEnough(left.filter((member) => member !== reader));
  for (const read of left.flatMap(({ steps }) => steps.filter(isRead))) {
    keepIfEnough(
      left.map(({ row, steps }) => ({ row, steps: steps.filter((step) => step !== read) })),
    );
  }
  return left.filter(({ steps }) => steps.some(isRead));
}

/**
 * Returns the readers, and the writes that they may have seen. It leaves out what cannot matter:
 * other keys, writes that were overwritten before, and timeouts that wrote none of the values.
 */
function selectVisible(
  { table: { callsAt, returnsAt, outcomes } }: Transactions,
  all: readonly Member[],
  readers: readonly Member[],
): Member[] {
  const reads = readers.flatMap(({ steps }) => steps.filter(isRead));
  const startAt = Math.min(...readers.map(({ row }) => callsAt[row] as number));
  /** For each key, the latest call of a write that had returned when the first reader began. */
  const overwrittenAt = new Map(reads.map(([, key]) => [key, Number.NEGATIVE_INFINITY]));
  for (const { row, steps } of all) {
    if ((returnsAt[row] as number) >= startAt) continue;
    for (const [kind, key] of steps) {
      if (kind === WRITE && overwrittenAt.has(key)) overwrittenAt.set(key, callsAt[row] as number);
    }
  }
  const isSeen = ([kind, key, value]: StoreStep) =>
    reads.some((read) => read[1] === key && (kind !== WRITE || sameJson(read[2], value)));
  return all.flatMap(({ row, steps: own }) => {
    const reader = readers.find((member) => member.row === row);
    const steps = (reader?.steps ?? own).filter(
      (step) => overwrittenAt.has(step[1]) && (reader !== undefined || !isRead(step)),
    );
    const isCurrent = ([, key]: StoreStep) =>
      (returnsAt[row] as number) >= (overwrittenAt.get(key) as number);
    return reader !== undefined || steps.some(outcomes[row] === OK ? isCurrent : isSeen)
      ? { row, steps }
      : [];
  });
}

/** Whether a short search proves that these transactions have no order until the time `endAt`. */
function isRefuted(
  history: Transactions,
  members: readonly Member[],
  endAt: number,
  hasTime: () => boolean,
): boolean {
  const model = createStoreModel(history, listKeys(members));
  const operations = members.flatMap(({ row, steps }): Operation | [] => {
    const { callAt, returnAt } = history.table.at(row);
    const transaction = { ...operation('txn', steps), id: row, callAt, returnAt };
    if (returnAt <= endAt) return transaction;
    return model.isPure(transaction)
      ? []
      : { ...transaction, outcome: 'info', returnAt: Number.POSITIVE_INFINITY };
  });
  const search = beginSearch(operations, model, new Memory(MEMORY_BYTES));
  return runSearch(search, limitSteps(MAX_STEPS, hasTime)).status === 'refuted';
}

/** @param readers the first one gave the wrong answer */
function describe(
  history: Transactions,
  readers: readonly Member[],
  visible: readonly Member[],
): string {
  const first = `${describeContradiction(history, readers)}.`;
  const writers = visible.filter(({ steps }) => !steps.every(isRead)).reverse();
  if (writers.length === 0) return `${first} No other transaction had written that.`;
  const describeWrites = ({ row, steps }: Member) => {
    const writes = steps.filter((step) => !isRead(step));
    const texts = writes.map(([, key, value]) => `${valueText(value)} to ${history.keyName(key)}`);
    const doubt = history.table.outcomes[row] === OK ? '' : ', unanswered';
    return `${history.formatName(row)} (${texts.join(', ')}${doubt})`;
  };
  return `${first} The latest writes are those of ${listSome(writers, describeWrites)}.`;
}

/** The clause before the colon is short enough for a headline. */
function describeContradiction(history: Transactions, readers: readonly Member[]): string {
  const listReads = ({ steps }: Member) =>
    steps
      .filter(isRead)
      .map(([, key, value]) => `${valueText(value)} from ${history.keyName(key)}`);
  const describeReads = (member: Member) =>
    `${history.formatName(member.row)} read ${joinTexts(listReads(member))}`;
  const [wrong, ...others] = readers as [Member, ...Member[]];
  const name = history.formatName(wrong.row);
  if (others.length > 0) {
    const whose = listSome(others, ({ row }) => history.formatName(row));
    const reads = readers.slice(0, MAX_NAMED_TRANSACTIONS + 1).map(describeReads);
    return `${name} contradicts what ${whose} read: ${reads.join('; ')}`;
  }
  return listReads(wrong).length > 1
    ? `${name} read a state that no order of the writes leaves: ${joinTexts(listReads(wrong))}`
    : `${describeReads(wrong)}, but no order of the writes explains that`;
}

function listSome(members: readonly Member[], describeOne: (member: Member) => string): string {
  const texts = members.slice(0, MAX_NAMED_TRANSACTIONS).map(describeOne);
  const more = members.length - texts.length;
  return joinTexts(more > 0 ? [...texts, `${more} more`] : texts);
}

function joinTexts(texts: readonly string[]): string {
  return texts.length < 2 ? texts.join('') : `${texts.slice(0, -1).join(', ')} and ${texts.at(-1)}`;
}
