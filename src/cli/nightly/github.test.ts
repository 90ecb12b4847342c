import { expect, it } from 'vitest';
import { pageOf } from '../../nightly/page.ts';
import { lineOf, nightOf, PROMISE, tallyOf, VIOLATION } from '../../nightly/testing/nights.ts';
import { annotationsOf, summarizeScenario } from './github.ts';

const sentence = 'violation: not linearizable: 100% <b>of\nit</b>';
const tallies = [tallyOf(PROMISE, VIOLATION)];
const known = nightOf(1, { tallies }, [lineOf(1, { what: 'the old one' })]);
const tonight = nightOf(2, { tallies }, [lineOf(2, { sentence, command: 'repeat it' })]);
const page = pageOf([known, tonight], [PROMISE]);

it('GitHub shows an annotation for each failure, new ones first', () => {
  expect(annotationsOf(page)).toEqual([
    '::error title=new failure%3A promise::violation: not linearizable: 100%25 <b>of%0Ait</b>%0ATo repeat it, run: repeat it',
    expect.stringContaining('::error title=failure since 2026-01-01%3A promise::'),
  ]);
  const [unfinished] = annotationsOf(pageOf([nightOf(1, { endedAt: null })], [PROMISE]));
  expect(unfinished).toMatch(
    /^::warning title=splitbrain::inconclusive: the night is not finished/,
  );
});

it('GitHub warns of inconclusive runs, with their reasons and seeds', () => {
  const weak = { ...VIOLATION, verdict: 'inconclusive', sentence: 'inconclusive: idle' } as const;
  const night = nightOf(1, { tallies: [tallyOf(PROMISE, weak, weak)] });
  expect(annotationsOf(pageOf([night], [PROMISE])).at(-1)).toBe(
    '::warning title=inconclusive runs::2 of 2 runs were inconclusive:%0Apromise: idle (2 runs, seeds 0, 1)',
  );
});

it('GitHub shows the claims and failures of a night, and no markup from the store', () => {
  const summary = summarizeScenario(page);
  expect(summary).toContain('| promise | refuted |');
  expect(summary).toContain('* **new failure**: violation: not linearizable: 100% \\<b\\>of it');
  expect(summary).not.toContain('<b>');
});
