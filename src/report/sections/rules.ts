import { addCases, type CasesByRule, RULE_NAMES } from '../../contract/rule-cases.ts';
import { describeBlindness } from '../../run/findings/rule-wording.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { count } from '../format.ts';
import { type Html, h } from '../html.ts';
import { section, table, yesNo } from './parts.ts';

const COLUMNS = [
  { title: 'Checked' },
  { title: 'Rule' },
  { title: 'Times checked', isNumber: true },
  { title: 'Could not be checked', isNumber: true },
  { title: 'Because of' },
];

/** The cases of each rule. Those that were never decided come first. */
function rulesTable(caption: string, cases: CasesByRule): Html {
  const rows = RULE_NAMES.flatMap((rule) => (cases[rule] ? [{ rule, ...cases[rule] }] : []))
    .sort((a, b) => Math.sign(a.decided) - Math.sign(b.decided))
    .map(({ rule, decided, blind, blindBy = {} }) => ({
      cells: [
        yesNo(decided > 0, blind > 0 ? 'in part' : 'yes', blind > 0 ? 'no' : 'nothing to check'),
        rule,
        count(decided),
        count(blind),
        Object.keys(blindBy).join('; '),
      ],
    }));
  return rows.length > 0 && table(caption, COLUMNS, rows);
}

/** How often each rule of Raft could have failed in a run; nothing if it has no events of Raft. */
export function rulesSection({ invariants }: VerdictFile): Html {
  if (invariants?.cases === undefined) return null;
  return section(
    'rules',
    'Raft rules',
    Object.entries(invariants.cases).map(([source, cases]) =>
      rulesTable(
        `In the ${source}. Where a rule could not be checked, a buggy node would have passed too.`,
        cases,
      ),
    ),
    (invariants.limits ?? []).map((limit) => h('p', { class: 'note' }, `${limit}.`)),
  );
}

/** Where a pass could not see. */
export function listBlindRules({ verdict, failure, invariants }: VerdictFile): readonly string[] {
  if (verdict !== 'valid' && failure?.kind !== 'answer') return [];
  return describeBlindness(addCases(Object.values(invariants?.cases ?? {}))).map(
    (phrase) => `Could not be checked: ${phrase}.`,
  );
}
