import { expect, test } from 'vitest';
import { NO_RECORDS } from '../records/node-records.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { readTab, textsOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';

/** n3 is isolated from 11 s on, and gives a wrong answer a little later. */
const RUN = violationRun();
const WRONG_NS = RUN.verdict.check?.counterexamples[0]?.atNs ?? 0;

function listShown(entries: readonly object[]): readonly string[] {
  const output = entries.map((entry, at) => ({
    atNs: WRONG_NS - entries.length + at,
    node: 3,
    text: '',
    isUnusual: true as const,
    ...entry,
  }));
  const html = renderStored({ ...RUN, records: { ...NO_RECORDS, output } });
  return textsOf(readTab(html, 'details'), 'figure').flatMap((block) => textsOf(block, 'code'));
}

const burst = (node: number) =>
  [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => ({ node, text: `did step ${letter}` }));

test('the details have unusual entries of any node, but no usual warning, and nothing after the failure', () => {
  expect(
    listShown([
      { text: 'WARN the token is not signed', level: 'warning', isUnusual: undefined },
      { text: 'truncating the log', node: 1 },
      { text: 'too late', atNs: WRONG_NS + 1e9 },
    ]),
  ).toEqual(['n1 truncating the log']);
});

test('a long burst pushes out neither another node, nor an error at its end', () => {
  const shown = listShown([
    ...burst(3),
    { text: 'ERROR a gap in the log', level: 'error' },
    { text: 'sent a snapshot', node: 2 },
  ]);
  expect(shown).toHaveLength(10);
  expect(shown).toEqual(
    expect.arrayContaining(['n3 did step a', 'n3 ERROR a gap in the log', 'n2 sent a snapshot']),
  );
});

test('entries from before the last good moment are shown only if little has happened since', () => {
  const early = { text: 'found an orphaned file', atNs: 1e9 };
  expect(listShown([early, { text: 'slow request' }])).toContain('n3 found an orphaned file');
  expect(listShown([early, ...burst(3)])).not.toContain('n3 found an orphaned file');
});
