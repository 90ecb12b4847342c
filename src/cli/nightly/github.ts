import { appendFileSync } from 'node:fs';
import { visible } from '../../../checker/history/visible.ts';
import type { FailureRow, NightPage } from '../../report/night/night-page-data.ts';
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
 * Workflow commands that make annotations: an error for each failure, and a warning about
 * inconclusive runs.
 */
export function annotationsOf(page: NightPage): readonly string[] {
  const doubts = inconclusiveLines(page).map((line) => line.trim());
  const warnings =
    doubts.length === 0 ? [] : [annotation('warning', 'inconclusive runs', doubts.join('\n'))];
  return [...annotateVerdict(page), ...warnings];
}

function annotateVerdict({ verdict, sentence, failures }: NightPage): readonly string[] {
  const open = failures.filter(({ status }) => status !== 'fixed');
  if (open.length > 0) {
    return open.map((failure) => {
      const title = `${ageOf(failure)}: ${failure.claim}`;
      return annotation(
        'error',
        title,
        `${failure.sentence}\nTo repeat it, run: ${failure.command}`,
      );
    });
  }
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
  const { system, sentence, claims, failures } = page;
  const doubts = inconclusiveLines(page).map(
    (line, i) => `${i === 0 ? '' : '* '}${plainText(line.trim())}`,
  );
  const lines = failures
    .filter(({ status }) => status !== 'fixed')
    .map(
      (failure) =>
        `* **${ageOf(failure)}**: ${plainText(failure.sentence)}\n  ${codeText(failure.command)}`,
    );
  const parts = [
    `### ${plainText(sentence)}`,
    claimsTable(system, claims),
    lines.join('\n'),
    doubts.join('\n'),
  ];
  return `${parts.filter((part) => part !== '').join('\n\n')}\n\n`;
}

function ageOf({ isNew, since }: FailureRow): string {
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
