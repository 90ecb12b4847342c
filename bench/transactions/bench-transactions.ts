import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { count } from '../../src/report/format.ts';
import { writePage } from '../page.ts';
import type { Case, Measured } from './measure.ts';

/** The upper end of what Elle's authors have published, in transactions a second. */
const ELLE_RATE = 160_000;
const HEAD = [
  'history',
  'consistency',
  'transactions',
  'verdict',
  'first check',
  'later checks',
  'a second',
  'times Elle',
  'memory: history, peak',
];

const LISTS: Case = {
  transactions: 100_000,
  hasRegisters: false,
  consistency: 'strict-serializable',
  lag: 0,
};
const CASES: readonly Case[] = [
  { ...LISTS, transactions: 10_000 },
  LISTS,
  { ...LISTS, transactions: 1_000_000 },
  { ...LISTS, lag: 30 },
  { ...LISTS, lag: 30, consistency: 'serializable' },
  { ...LISTS, lag: 30, consistency: 'snapshot-isolation' },
  { ...LISTS, hasRegisters: true },
];

/** `npm run bench -- transactions [--quick]`: with `--quick`, it leaves out the million and writes no page. */
export function benchTransactions(root: string, isQuick: boolean): void {
  const script = fileURLToPath(new URL('measure.js', import.meta.url));
  const rows = CASES.filter(({ transactions }) => !isQuick || transactions < 1e6).map((one) => {
    const text = execFileSync(process.execPath, [script, JSON.stringify(one)], {
      encoding: 'utf8',
    });
    return { ...one, ...(JSON.parse(text) as Measured) };
  });
  const body = [HEAD, HEAD.map(() => '---'), ...rows.map(cellsOf)]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n');
  process.stdout.write(`${body}\n`);
  if (isQuick) return;
  writePage(root, {
    ...{ name: 'transactions', body, data: { rows } },
    title: 'How fast are transactions checked?',
    command: 'npm run bench -- transactions',
    other: 'Elle by its published figure',
    intro: `20 clients run transactions of one to four
operations on 10 keys, and a new key replaces each after 16 writes. Times are CPU time of \`checkTransactions\` on a paired
history in memory, with the replay of its order. To read a file takes several times as long. The first check of a process
includes compiling the checker; the rate is that of later checks. The goal is a million in 5 s and 1 GB.

**Elle did not run here.** Its published figure is 100,000 to 160,000 transactions a second, on other machines and
histories. The ratio is to the higher one, so it is only a rough guide.`,
  });
}

function cellsOf(row: Case & Measured): readonly string[] {
  const rate = 1000 * Math.round(row.transactions / row.laterMs);
  return [
    `${row.hasRegisters ? 'registers' : 'lists'}${row.lag > 0 ? ', stale reads' : ''}`,
    ...[row.consistency, count(row.transactions), row.verdict],
    ...[
      `${count(row.firstMs)} ms`,
      `${count(row.laterMs)} ms`,
      count(rate),
      (rate / ELLE_RATE).toFixed(1),
    ],
    `${count(row.historyMb)} MB, ${count(row.memoryMb)} MB`,
  ];
}
