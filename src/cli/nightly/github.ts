import { appendFileSync } from 'node:fs';
import { visible } from '../../../checker/core/history/visible.ts';
import type { BugBrief } from '../../report/night/briefing.ts';
import { briefBug, briefDoubt } from '../../report/night/briefing.ts';
import { listFigures } from '../../report/night/figures.ts';
import type { ErrorRow, NightPage } from '../../report/night/night-page-data.ts';
import {
  describeTested,
  listNotices,
  listUnchecked,
  listWarnings,
} from '../../report/night/scope.ts';
import { tellAnnotation } from '../terminal/print.ts';
import { claimsTable, plainText } from './markdown.ts';
import { inconclusiveLines } from './night-view.ts';

/** In GitHub Actions, shows the result of a night on the page of the workflow run. */
export function tellGitHub(page: NightPage): void {
  if (process.env.GITHUB_ACTIONS !== 'true') return;
  for (const line of annotationsOf(page)) tellAnnotation(line);
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary !== undefined) appendFileSync(summary, summarizeScenario(page));
}

/**
 * Workflow commands that make annotations: an error for each open bug and test error, and a warning
 * about inconclusive runs.
 */
export function annotationsOf(page: NightPage): readonly string[] {
  const doubts = inconclusiveLines(page).map((line) => line.trim());
  const warnings =
    doubts.length === 0 ? [] : [annotation('warning', 'inconclusive runs', doubts.join('\n'))];
  return [...annotateVerdict(page), ...warnings];
}

function annotateVerdict(page: NightPage): readonly string[] {
  const { verdict, sentence } = page;
  const bugs = page.bugs.flatMap((bug) => {
    const { status, example, diagnosis = [], facts, commands } = briefBug(bug);
    if (status !== 'new' && status !== 'open') return [];
    const lines = [...facts, ...commands].map(([label, text]) => `${label}: ${text}`);
    return annotation(
      'error',
      `${status} bug: ${bug.name}`,
      [example, ...diagnosis, ...lines].join('\n'),
    );
  });
  const errors = page.errors.map((error) => {
    const text = `${error.sentence}\nTo repeat it, run: ${error.command}`;
    return annotation('error', `${ageOf(error)}: ${error.claim}`, text);
  });
  if (bugs.length + errors.length > 0) return [...bugs, ...errors];
  if (verdict === 'valid') return [];
  return [annotation(verdict === 'inconclusive' ? 'warning' : 'error', 'splitbrain', sentence)];
}

function annotation(level: 'error' | 'warning', title: string, text: string): string {
  const escaped = (value: string) =>
    value.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
  const property = escaped(title).replaceAll(':', '%3A').replaceAll(',', '%2C');
  return `::${level} title=${property}::${escaped(text)}`;
}

/** Markdown for the page of the workflow run. */
export function summarizeScenario(page: NightPage): string {
  const { system, sentence, claims, bugs } = page;
  const errors = page.errors.map(
    (error) => `* **${ageOf(error)}**: ${plainText(error.sentence)}\n  ${codeText(error.command)}`,
  );
  const unchecked = listUnchecked(page).map((phrase) => `* ${plainText(phrase)}`);
  const parts = [
    `### ${plainText(sentence)}`,
    plainText(listFigures(page).join(' · ')),
    ...bugs.map((bug) => summarizeBug(bug.name, briefBug(bug))),
    ...(page.doubts ?? []).map((doubt) =>
      summarizeBug(doubt.name, { ...briefDoubt(doubt), status: 'in doubt' }),
    ),
    ...listWarnings(page).map(({ sentence }) => `Warning: ${plainText(sentence)}`),
    ...listNotices(page).map(plainText),
    errors.length === 0 ? '' : ['#### Errors of the test', '', ...errors].join('\n'),
    claimsTable(system, claims),
    plainText(describeTested(page)),
    unchecked.length === 0
      ? ''
      : ['<details><summary>Not tested</summary>', '', ...unchecked, '', '</details>'].join('\n'),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n\n`;
}

function summarizeBug(
  name: string,
  brief: Omit<BugBrief, 'status'> & { readonly status: string },
): string {
  const { status, example, diagnosis = [], facts, commands } = brief;
  return [
    `#### ${status}: ${codeText(name)}`,
    '',
    ...(status === 'fixed' ? [] : [plainText(example), '']),
    // Indented lines are a block of code, which no text can end.
    ...(diagnosis.length === 0 ? [] : [...diagnosis.map((line) => `    ${line}`), '']),
    ...facts.map(([label, text]) => `* ${label}: ${plainText(text)}`),
    ...commands.map(([label, text]) => `* ${label}: ${codeText(text)}`),
  ].join('\n');
}

function ageOf({ isNew, since }: ErrorRow): string {
  return isNew ? 'new failure' : `failure since ${since.slice(0, 10)}`;
}

/**
 * A command in Markdown, which can be copied. Its fence is longer than any row of backticks in it.
 */
function codeText(command: string): string {
  const longest = Math.max(0, ...(command.match(/`+/g) ?? []).map((row) => row.length));
  const fence = '`'.repeat(longest + 1);
  const gap = longest === 0 ? '' : ' ';
  return fence + gap + visible(command) + gap + fence;
}
