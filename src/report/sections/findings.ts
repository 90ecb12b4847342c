import type { CounterexampleSummary } from '../../run/findings/check-summary.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { count, countNoun, moment } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, NOT_MEASURED, section, table, yesNo } from './parts.ts';

type Traced = NonNullable<VerdictFile['invariants']>['findings'];

/** How many there are, with those that are not listed. */
function countTraced(findings: Traced): number {
  return findings.reduce((sum, { more = 0 }) => sum + 1 + more, 0);
}

/** The reasons that are neither wrong answers nor findings in traces, which have their own tables. */
function listPlainReasons(verdict: VerdictFile): readonly string[] {
  const kinds = (verdict.findings ?? []).map(({ kind }) => kind);
  return verdict.reasons.filter(
    (_, at) => kinds[at] !== 'counterexample' && kinds[at] !== 'trace finding',
  );
}

/** How many findings a run has besides that of its headline. */
export function countOtherFindings(verdict: VerdictFile): number {
  const answers = verdict.check?.counterexamples.length ?? 0;
  const traced = countTraced(verdict.invariants?.findings ?? []);
  return Math.max(0, answers + traced + listPlainReasons(verdict).length - 1);
}

/** Whether the store's invariants held, in a phrase. */
export function invariantsPhrase({ invariants }: VerdictFile): Html {
  if (invariants === null) return 'not checked: there are no traces';
  const events = `${count(invariants.events)} trace events`;
  const length = countTraced(invariants.findings);
  return length === 0
    ? [yesNo(true, 'none broken'), ` in ${events}`]
    : [yesNo(false, '', countNoun(length, 'problem')), ` in ${events}`];
}

/** Every finding of a run in its full wording; nothing if there is none. */
export function findingsSection(verdict: VerdictFile): Html {
  const reasons = listPlainReasons(verdict);
  const parts = [
    answersTable(verdict.check?.counterexamples ?? []),
    tracesTable(verdict.invariants?.findings ?? []),
    reasons.length > 0 &&
      h(
        'ul',
        { class: 'reasons' },
        reasons.map((one) => h('li', null, one)),
      ),
  ];
  return parts.some(Boolean) && section('findings', 'Findings', ...parts);
}

/** The first wrong answer of each key. If something else than a model was checked, there are no keys. */
export function answersTable(all: readonly CounterexampleSummary[], areEvents = false): Html {
  const hasKinds = all.some(({ kind }) => kind !== undefined);
  const columns = [
    { title: 'Answered at', isNumber: true },
    { title: hasKinds ? 'What' : 'Key' },
    { title: 'Why' },
  ];
  const rows = all.map(({ atNs, kind, key, explanation }) => ({
    cells: [
      moment(atNs, areEvents),
      kind ?? (key === null ? '' : h('code', null, key)),
      explanation,
    ],
  }));
  return rows.length > 0 && table('Wrong answers', columns, rows);
}

function tracesTable(findings: Traced): Html {
  const columns = [
    { title: 'Time', isNumber: true },
    { title: 'Invariant' },
    { title: 'What happened' },
  ];
  const rows = findings.map(({ invariant, message, events, atNs, more = 0 }) => ({
    cells: [
      atNs === null ? NOT_MEASURED : moment(atNs),
      invariant,
      [
        message,
        more > 0 && h('p', { class: 'note' }, `${countNoun(more, 'later one')} like this`),
        details(
          'Trace events',
          h('pre', { tabIndex: 0 }, events.map((one) => JSON.stringify(one)).join('\n')),
        ),
      ],
    ],
  }));
  return rows.length > 0 && table('Broken invariants, earliest first', columns, rows);
}
