import type { VerdictFile } from '../../run/records/results.ts';
import { count, countNoun, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, NOT_MEASURED, section, table, yesNo } from './parts.ts';

const COLUMNS = [
  { title: 'Time', isNumber: true },
  { title: 'Invariant' },
  { title: 'What happened' },
];

/** How many there are, with those that are not listed. */
export function countFindings(findings: readonly { readonly more?: number }[]): number {
  return findings.reduce((sum, { more = 0 }) => sum + 1 + more, 0);
}

/** Whether the store's invariants held, in a phrase. */
export function invariantsPhrase({ invariants }: VerdictFile): Html {
  if (invariants === null) return 'not checked: there are no traces';
  const events = `${count(invariants.events)} trace events`;
  const length = countFindings(invariants.findings);
  return length === 0
    ? [yesNo(true, 'none broken'), ` in ${events}`]
    : [yesNo(false, '', countNoun(length, 'problem')), ` in ${events}`];
}

/** The broken invariants with the events that contradict each other; nothing if all hold. */
export function invariantsSection({ invariants }: VerdictFile): Html | null {
  const findings = invariants?.findings ?? [];
  if (findings.length === 0) return null;
  const rows = findings.map(({ invariant, message, events, atNs, more = 0 }) => ({
    cells: [
      atNs === null ? NOT_MEASURED : moment(atNs),
      invariant,
      [
        message,
        more > 0 && h('p', { class: 'note' }, `${countNoun(more, 'later one')} like this`),
        details('Trace events', jsonLines(events)),
      ],
    ],
  }));
  return section(
    'invariants',
    'What the nodes’ traces show',
    table('Broken invariants, earliest first', COLUMNS, rows),
  );
}

function jsonLines(events: readonly object[]): Html {
  return h('pre', { tabIndex: 0 }, events.map((event) => JSON.stringify(event)).join('\n'));
}
