import { briefBug } from '../../report/night/briefing.ts';
import type { BugRow } from '../../report/night/night-page-data.ts';
import { print, printLine } from '../terminal/print.ts';
import { quoteLines } from '../terminal/text.ts';

/** Prints what a bug does, since when and how often, and its commands. */
export function printBug(bug: BugRow): void {
  const { status, example, facts, commands } = briefBug(bug);
  const format = (label: string, text: string) => `    ${label.padEnd(9)}${text}`;
  const isKind = bug.name === bug.title.replaceAll(' ', '-');
  print(`  ${status}: ${bug.name}${isKind ? '' : ` (${bug.title})`}`);
  if (status !== 'fixed') for (const line of quoteLines(format('example', example))) print(line);
  for (const [label, text] of facts) print(format(label, text));
  for (const [label, text] of commands) printLine(format(label, text));
}
