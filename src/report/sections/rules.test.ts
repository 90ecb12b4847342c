import { expect, test } from 'vitest';
import { toFailure } from '../../run/findings/kinds/index.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import { readBrief, textsOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { validRun } from '../testing/runs.ts';

function render(invariants: object, changes: Partial<VerdictFile> = {}) {
  const input = validRun();
  const base = { events: 9, unread: [], diskFailures: [], starts: {}, findings: [] };
  const verdict = { ...input.verdict, ...changes, invariants: { ...base, ...invariants } };
  const page = renderStored({ ...input, verdict });
  return { page, card: readBrief(page) };
}

test('a pass names its blind rules beside the verdict, and calls none checked without a case', () => {
  const messages = {
    'election safety': { decided: 4, blind: 0 },
    'leader completeness': { decided: 0, blind: 0 },
    'committed on a majority': { decided: 10, blind: 1016, blindBy: { '<b>Beat': 1016 } },
  };
  const { page, card } = render({ cases: { messages } });
  expect(card).toContain('committed on a majority (1,016 of 1,026 times), because of &lt;b>Beat');
  const rows = textsOf(page.slice(page.indexOf('<section id="rules"')), 'tr').slice(1, 4);
  expect(rows[0]).toMatch(/nothing to check.*leader completeness/);
  expect(rows[1]).toMatch(/yes.*election safety.*>4</);
  expect(rows[2]).toMatch(/in part.*committed on a majority/);
});

test('a rule in doubt is the headline, and the next step is the line that settles it', () => {
  const doubt = {
    invariant: 'log matching',
    message: 'n1 did it',
    because: 'opaque message',
    type: 'Blob',
  } as const;
  const findings = [{ kind: 'rule in doubt', key: '' }] as const;
  const failure = toFailure({ kind: 'rule in doubt', ...doubt });
  const { page, card } = render({ doubt }, { verdict: 'inconclusive', findings, failure });
  expect(textsOf(page, 'h1')).toEqual([
    "'log matching' seemed broken after a message without a term",
  ]);
  expect(card).toMatch(/n1 did it\..*raft: \{ ignore: Blob \}/);
});
