import type { BugBrief } from '../../report/night/briefing.ts';
import { briefBug, briefDoubt } from '../../report/night/briefing.ts';
import type { BugRow, DoubtRow } from '../../report/night/night-page-data.ts';
import { print, printLine } from '../terminal/print.ts';
import { quoteLines } from '../terminal/text.ts';

/** Prints what a bug does, since when and how often, and its commands. */
export function printBug(bug: BugRow): void {
  const { status, ...brief } = briefBug(bug);
  const isKind = bug.name === bug.title.replaceAll(' ', '-');
  print(`  ${status}: ${bug.name}${isKind ? '' : ` (${bug.title})`}`);
  printBrief(brief, status !== 'fixed');
}

export function printDoubt(doubt: DoubtRow): void {
  print(`  in doubt: ${doubt.name}`);
  printBrief(briefDoubt(doubt), true);
}

function printBrief(
  { example, diagnosis = [], facts, commands }: Omit<BugBrief, 'status'>,
  hasExample: boolean,
): void {
  const format = (label: string, text: string) => `    ${label.padEnd(12)}${text}`;
  if (hasExample) for (const line of quoteLines(format('example', example))) print(line);
  for (const line of diagnosis) print(`    ${line}`);
  for (const [label, text] of facts) print(format(label, text));
  for (const [label, text] of commands) printLine(format(label, text));
}
