import { CATALOGUE, type FailureKind, getName } from '../../src/run/findings/catalogue.ts';
import { DOUBTS } from '../../src/run/findings/kinds/doubts.ts';
import { ERRORS } from '../../src/run/findings/kinds/errors.ts';
import { GAPS } from '../../src/run/findings/kinds/gaps.ts';
import type { FindingKind } from '../../src/run/findings/kinds/kind.ts';
import { code, renderPage, renderTable } from './markdown.ts';

/** The page with all reasons for a verdict. */
export function renderFindings(): string {
  return renderPage('Reasons for a verdict', [
    'A run that is not `valid` prints its reasons. Search this page for the text of the message.',
    '## The run is inconclusive',
    'The run was too weak to prove anything.',
    renderKinds(GAPS),
    '### A failure is in doubt',
    'The store stalled, but [something else may be to blame](blame.md). These messages are printed before the description of the failure.',
    renderKinds(DOUBTS),
    '## The run is an error',
    renderKinds(ERRORS),
    '## The run is a violation',
    "The terminal, the report and a night's list of bugs all use these names for failures. [Read a report](../read-a-report.md) shows how to follow a failure's steps.",
    renderFailures(),
  ]);
}

function renderKinds(
  kinds: Readonly<Record<string, Pick<FindingKind<never>, 'says' | 'names' | 'advice' | 'guide'>>>,
): string {
  const rows = Object.values(kinds).map(({ says, names = '', advice, guide }) => [
    says === undefined ? names : code(says),
    markCode(advice) + (guide ? ` [More](${guide})` : ''),
  ]);
  return renderTable(['message', 'what to do'], rows);
}

/** Failures with the same advice share a row. */
function renderFailures(): string {
  const names = new Map<string, string[]>();
  for (const [kind, { advice }] of Object.entries(CATALOGUE))
    names.set(advice, [...(names.get(advice) ?? []), code(getName(kind as FailureKind))]);
  const rows = [...names].map(([advice, all]) => [all.join(', '), markCode(advice)]);
  return renderTable(['name', 'what to do'], rows);
}

function markCode(advice: string): string {
  return advice.replaceAll(/(?<= )'([\w.]+)'|--[\w-]+|\w+\.(yaml|jsonl)/g, (word, key) =>
    code(key ?? word),
  );
}
