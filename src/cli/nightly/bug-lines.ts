import { restateCommand, restateLauncher } from '../../base/command-line.ts';
import type { BugBrief } from '../../report/night/briefing.ts';
import { briefBug, briefDoubt, nameSymptom } from '../../report/night/briefing.ts';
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

/**
 * Prints a bug in one line, and its command if it decides the verdict. The page and `bugs` have the
 * rest.
 */
export function printBugLine(bug: BugRow): void {
  const { status } = briefBug(bug);
  const title = nameSymptom(bug);
  print(`  ${status}: ${bug.name} (${status === 'known' && bug.link ? bug.link : title})`);
  if (bug.isFailing || (status === 'not reproduced' && !bug.isQuiet))
    printLine(formatFact('repeat', restateLauncher(bug.command)));
}

export function printDoubt(doubt: DoubtRow): void {
  print(`  in doubt: ${doubt.name}`);
  printBrief(briefDoubt({ ...doubt, command: restateCommand(doubt.command) }), true);
}

function formatFact(label: string, text: string): string {
  return `    ${label.padEnd(12)}${text}`;
}

function printBrief(
  { example, diagnosis = [], facts, commands }: Omit<BugBrief, 'status'>,
  hasExample: boolean,
): void {
  if (hasExample) for (const line of quoteLines(formatFact('example', example))) print(line);
  for (const line of diagnosis) print(`    ${line}`);
  for (const [label, text] of facts) print(formatFact(label, text));
  for (const [label, text] of commands) printLine(formatFact(label, restateLauncher(text)));
}
