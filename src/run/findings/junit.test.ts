import fc from 'fast-check';
import { SaxesParser } from 'saxes';
import { describe, expect, it } from 'vitest';
import { anyTextWith } from '../../../checker/testing/any-text.ts';
import type { Verdict, VerdictFile } from '../records/results.ts';
import { formatRunJunit, type JunitCase, junitXml } from './junit.ts';

interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  text: string;
}

const failure = (text: string): JunitCase => ({
  className: 'c',
  name: text,
  outcome: { kind: 'failure', message: text, details: text },
});

describe('JUnit XML', () => {
  it('has the elements that CI systems read', () => {
    const cases: readonly JunitCase[] = [
      { className: 'c', name: 'passes', seconds: 1.5 },
      failure('it "broke"\n<here>'),
      { className: 'c', name: 'e', outcome: { kind: 'error', type: 't', message: 'm' } },
      { className: 'c', name: 's', outcome: 'skipped' },
    ];
    expect(junitXml('a suite', cases)).toBe(`<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="4" failures="1" errors="1" skipped="1">
  <testsuite name="a suite" tests="4" failures="1" errors="1" skipped="1">
    <testcase classname="c" name="passes" time="1.5"/>
    <testcase classname="c" name="it &quot;broke&quot;&#xA;&lt;here>">
      <failure message="it &quot;broke&quot;&#xA;&lt;here>"><![CDATA[it "broke"
<here>]]></failure>
    </testcase>
    <testcase classname="c" name="e">
      <error message="m" type="t"/>
    </testcase>
    <testcase classname="c" name="s">
      <skipped/>
    </testcase>
  </testsuite>
</testsuites>`);
  });

  it('keeps any text, and shows the characters that XML forbids', () => {
    const parts = [']]>', '<![CDATA[', '&#xA;', '"', '\n', '\t', '\0', '\u001b', '\uffff'];
    // A backslash is not escaped, so the test could not tell it from one that we wrote.
    const text = anyTextWith(...parts).map((any) => any.replaceAll('\\', '/'));
    fc.assert(
      fc.property(text, (any) => {
        const [, suite, testcase, problem] = parse(junitXml(any, [failure(any)]));
        const shown = suite?.attributes.name ?? 'missing';
        expect(shown.replaceAll(/\\(u[0-9a-f]{4}|r)/g, (code) => JSON.parse(`"${code}"`))).toBe(
          any,
        );
        expect(testcase?.attributes.name).toBe(shown);
        expect(problem?.attributes.message).toBe(shown);
        expect(problem?.text).toBe(shown);
      }),
    );
  });
});

function verdictFile(verdict: Verdict, effective = 2): VerdictFile {
  const reasons = verdict === 'valid' ? [] : ['the first reason', 'the second reason'];
  return {
    format: 4,
    runId: 'sim-register-seed1',
    verdict,
    sentence: `${verdict}: the first reason`,
    summary: `the first reason`,
    reasons,
    rateShortfall: null,
    ending: { how: 'complete', atNs: 61e9, ofNs: 60e9 },
    operations: { ok: 10, fail: 0, info: 0 },
    phases: [],
    rounds: { total: 1, happened: 1 },
    faults: [],
    effects: { partition: { injected: 2, effective }, crash: { injected: 1, effective: 1 } },
    leaderChanges: { total: 0, duringFaults: 0 },
    leaders: [],
    clocks: [],
    invariants: null,
    convergence: { reached: true, detail: 'all agree' },
    check: null,
    wallDurationMs: 1500,
  };
}

/** The counts in the suite's attributes, and the actual numbers of elements. */
function counts(xml: string) {
  const suite = /<testsuite .*?>/.exec(xml)?.[0] ?? '';
  const claimed = (name: string) => Number(new RegExp(` ${name}="(\\d+)"`).exec(suite)?.[1]);
  const elements = (name: string) => xml.match(new RegExp(`<${name}\\b`, 'g'))?.length ?? 0;
  return {
    claimed: [claimed('tests'), claimed('failures'), claimed('errors')],
    elements: [elements('testcase'), elements('failure'), elements('error')],
  };
}

describe('junit.xml', () => {
  it.each([
    ['valid', [3, 0, 0]],
    ['violation', [3, 1, 0]],
    ['inconclusive', [3, 0, 1]],
    ['error', [3, 0, 1]],
  ] as const)('counts a run with verdict %s once, with the right outcome', (verdict, expected) => {
    const { claimed, elements } = counts(formatRunJunit(verdictFile(verdict)));
    expect(claimed).toEqual(expected);
    expect(elements).toEqual(expected);
  });

  it.each(['violation', 'inconclusive', 'error'] as const)(
    'lists the reasons of a run with verdict %s in its test case',
    (verdict) => {
      const element = verdict === 'violation' ? 'failure' : 'error';
      const xml = formatRunJunit(verdictFile(verdict));
      const content = new RegExp(`<${element} [^>]*>\\s*(.*?)\\s*</${element}>`, 's').exec(
        xml,
      )?.[1];
      expect(content).toBe('<![CDATA[the first reason\nthe second reason]]>');
    },
  );

  it('tells a violation by its diagnosis, and keeps the reasons', () => {
    const steps = [{ number: 1, time: '1 s', what: 'n1 exits', isWrong: true }] as const;
    const diagnosis = { kind: 'exit', title: 'A node exited', steps, evidence: [] };
    expect(formatRunJunit(verdictFile('violation'), diagnosis)).toMatch(
      /message="violation: exit: a node exited".*✗ 1 {2}1 s {2}n1 exits.*the second reason/s,
    );
  });

  it('names what was checked', () => {
    const file = verdictFile('valid');
    expect(formatRunJunit(file)).toContain('name="linearizable"');
    const check = {
      verdict: 'valid',
      model: 'unique-ids',
      guarantee: 'all ids are unique',
      engine: 'guarantee',
      partitions: 1,
      operations: 9,
      durationMs: 0,
      exhausted: null,
      counterexamples: [],
    } as const;
    expect(formatRunJunit({ ...file, check })).toContain('name="all ids are unique"');
  });

  it('has an error for a kind of fault that never had an effect', () => {
    expect(counts(formatRunJunit(verdictFile('inconclusive', 0))).elements).toEqual([3, 0, 2]);
  });
});

/** The elements of a file, in order. Throws unless it is well-formed. */
function parse(xml: string): readonly Element[] {
  const elements: Element[] = [];
  const parser = new SaxesParser();
  parser.on('error', (error) => {
    throw error;
  });
  parser.on('opentag', ({ name, attributes }) => elements.push({ name, attributes, text: '' }));
  parser.on('cdata', (text) => {
    const last = elements.at(-1);
    if (last !== undefined) last.text += text;
  });
  parser.write(xml).close();
  return elements;
}
