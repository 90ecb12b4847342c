import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { count } from '../../src/report/format.ts';
import { Publisher, table } from '../page.ts';
import type { Case, Measured } from './measure.ts';

const HEAD = [
  'history',
  'consistency',
  'transactions',
  'verdict',
  'first check',
  'later checks',
  'a second',
  'memory: history, peak',
];

const LISTS: Case = {
  transactions: 100_000,
  hasRegisters: false,
  consistency: 'strict-serializable',
  lag: 0,
};
const UNTIMED: Case = {
  transactions: 10_000,
  hasRegisters: true,
  consistency: 'snapshot-isolation',
  lag: 0,
  isUntimed: true,
};
const CASES: readonly Case[] = [
  { ...LISTS, transactions: 10_000 },
  LISTS,
  { ...LISTS, transactions: 1_000_000 },
  { ...LISTS, lag: 30 },
  { ...LISTS, lag: 30, consistency: 'serializable' },
  { ...LISTS, lag: 30, consistency: 'snapshot-isolation' },
  { ...LISTS, hasRegisters: true },
  UNTIMED,
];

/**
 * `npm run bench -- transactions [--quick]`: with `--quick`, it leaves out the million and writes
 * no page.
 */
export async function benchTransactions(root: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const cases = CASES.filter(({ transactions }) => !isQuick || transactions < 1e6);
  const rows = cases.map((testCase) => ({ ...testCase, ...measureTransactions(testCase) }));
  const body = table(HEAD, rows.map(cellsOf));
  process.stdout.write(`${body}\n`);
  if (publisher === null) return;
  await publisher.writePage({
    name: 'transactions',
    body,
    data: { rows },
    title: 'How fast are transactions checked?',
    command: 'npm run bench -- transactions',
    other: 'no other checker was measured',
    intro: `20 clients run transactions of one to four
operations on 10 keys, and a new key replaces each after 16 writes. In the history without times, 20 sessions run at
different speeds, and a transaction has 15 operations on 10,000 keys. Times are CPU time of \`checkTransactions\` on a paired
history in memory, with the replay of its order. Reading a file does not count. The first check of a process
includes compiling the checker; the rate is that of later checks.`,
  });
}

/** Checks the history of a case in a process of its own. */
function measureTransactions(testCase: Case): Measured {
  const script = fileURLToPath(new URL('measure.js', import.meta.url));
  const args = [script, JSON.stringify(testCase)];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' })) as Measured;
}

function cellsOf(row: Case & Measured): readonly string[] {
  const rate = 1000 * Math.round(row.transactions / row.laterMs);
  return [
    `${row.hasRegisters ? 'registers' : 'lists'}${row.lag > 0 ? ', stale reads' : ''}${row.isUntimed ? ', without times' : ''}`,
    ...[row.consistency, count(row.transactions), row.verdict],
    ...[`${count(row.firstMs)} ms`, `${count(row.laterMs)} ms`, count(rate)],
    `${count(row.historyMb)} MB, ${count(row.memoryMb)} MB`,
  ];
}
