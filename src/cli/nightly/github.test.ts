import { expect, it } from 'vitest';
import { formatNightJunit } from '../../nightly/pages/junit.ts';
import {
  lineOf,
  makePromises,
  nightOf,
  PROMISE,
  pageOf,
  tallyOf,
  VIOLATION,
} from '../../nightly/testing/nights.ts';
import { annotationsOf, summarizeScenario } from './github.ts';

const summary = 'not linearizable: 100% <b>of\nit</b>';
const tallies = [tallyOf(PROMISE, VIOLATION)];
const known = nightOf(1, { tallies }, [lineOf(1, { what: 'the old one' })]);
const tonight = nightOf(2, { tallies }, [lineOf(2, { summary })]);
const page = pageOf([known, tonight], makePromises(PROMISE));

it('GitHub shows an annotation for each open bug, new ones first', () => {
  expect(annotationsOf(page)).toEqual([
    "::error title=new bug%3A not-linearizable::not linearizable: 100%25 <b>of%0Ait</b>%0Aclaim: 'promise'%0Asince: the night of 2026-01-02%0Arate: 1 of 1 runs of its claim%0Arepeat: npx splitbrain repeat not-linearizable%0Ashare: npx splitbrain share not-linearizable",
    expect.stringContaining('::error title=open bug%3A the-old-one::'),
  ]);
  const [unfinished] = annotationsOf(
    pageOf([nightOf(1, { endedAt: null })], makePromises(PROMISE)),
  );
  expect(unfinished).toMatch(
    /^::warning title=splitbrain::inconclusive: the night is not finished/,
  );
});

it('GitHub warns of inconclusive runs, with their reasons and seeds', () => {
  const weak = { ...VIOLATION, verdict: 'inconclusive', summary: 'idle' } as const;
  const night = nightOf(1, { tallies: [tallyOf(PROMISE, weak, weak)] });
  expect(annotationsOf(pageOf([night], makePromises(PROMISE))).at(-1)).toBe(
    '::warning title=inconclusive runs::2 of 2 runs were inconclusive:%0Apromise: idle (2 runs, seeds 0, 1)',
  );
});

it('GitHub shows the claims and bugs of a night, and no markup from the store', () => {
  const summary = summarizeScenario(page);
  expect(summary).toContain('| promise | failed |');
  expect(summary).toContain('#### new: `not-linearizable`\n\nnot linearizable: 100% \\<b\\>of it');
  expect(summary).not.toContain('<b>');
});

it('GitHub and JUnit show the diagnosis of a bug, and its text cannot end their markup', () => {
  const step = { number: 1, time: '1.000 s', what: 'read ```', answer: ']]>', isWrong: true };
  const diagnosis = { kind: 'stale read', title: 'It was old', steps: [step], evidence: [] };
  const diagnosed = {
    ...page,
    bugs: page.bugs.map((bug) => ({ ...bug, diagnosis })),
  } as typeof page;
  const lines = ['stale read: it was old', '  ✗ 1  1.000 s  read ``` → ]]>'];
  expect(summarizeScenario(diagnosed)).toContain(`\n\n${lines.join('\n\n    ')}\n\n`);
  expect(annotationsOf(diagnosed)[0]).toContain(lines.join('%0A'));
  expect(formatNightJunit(diagnosed)).toContain(lines.join('\n').replace(']]>', ']]]]><![CDATA[>'));
});
