import fc from 'fast-check';
import { expect, it } from 'vitest';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { toKind } from '../../nemesis/faults/list.ts';
import type { Scenario } from '../../nemesis/scenario/scenario.ts';
import { NO_RECORDS } from '../../report/records/node-records.ts';
import { violationRun } from '../../report/testing/bad-runs.ts';
import { migrateVerdict } from '../../run/migration/migrate-verdict.ts';
import { formatIssue, type IssueFacts } from './issue.ts';

const STORED = violationRun({ operations: 600 });
const RUN = { ...STORED, verdict: migrateVerdict(STORED.verdict, () => STORED.run.config) };
const DRAWN: Scenario = { name: 'drawn', steps: [], expect: [], followsCluster: true };
const FACTS: IssueFacts = {
  scenario: DRAWN,
  release: { images: [] },
  rates: [],
  isMinimal: false,
  isIncomplete: false,
};

/** An issue in which all that comes from a store is this text. */
function formatWith(text: string, times = 1): string {
  const { run, verdict, events } = RUN;
  const many = <T>(value: T) => Array.from({ length: times }, () => value);
  const system = { ...run.config.system, name: text, nodeNames: [text, text, text] };
  const lines = many({ atNs: 12e9, node: 3, text });
  return formatIssue(
    {
      ...RUN,
      run: {
        ...run,
        config: { ...run.config, system, workload: text, settings: { [text]: text } },
      },
      events: events.map((event) => ({ ...event, key: text })),
      records: { ...NO_RECORDS, output: lines },
      verdict: {
        ...verdict,
        failure: { kind: 'answer', name: text, statement: { claim: text, proof: text } },
        faults: verdict.faults.flatMap((fault) =>
          many({ ...fault, what: text, kind: toKind(text) }),
        ),
        assumptions: many(text),
        story: lines,
      },
    },
    { ...FACTS, release: { images: [text], commit: text, version: text } },
  );
}

/** What remains outside of code, by the rules of CommonMark. */
function dropCode(markdown: string): string {
  return markdown
    .replaceAll(/^(`{3,})\w+\n[\s\S]*?^ {0,3}\1`* *$/gm, '')
    .replaceAll(/(?<![`\\])(`+)(?!`).*?(?<!`)\1(?!`)/g, 'code');
}

const cases = randomCases(2500, 1);
const PIECES = [
  '`',
  '```',
  '\n',
  '\r',
  ' ',
  '\t',
  '~~~',
  '\\',
  '@team',
  '#12',
  'GH-1',
  '<b>',
  '</details>',
  '&#64;',
  '![a](b)',
  'https://example.com',
  ':smile:',
  '$',
  '|',
  '*',
  '_',
  '\u001b[31m',
  '\u202e',
  '\0',
  'word',
];

it(`text from a store stays text: ${cases.title}`, () => {
  const piece = fc.oneof(fc.constantFrom(...PIECES), fc.string({ unit: 'binary', maxLength: 2 }));
  const property = fc.property(fc.array(piece), (pieces) => {
    const issue = formatWith(pieces.join(''));
    expect(issue.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/u);
    const outside = dropCode(issue);
    expect(outside.match(/^#+ /gm)).toHaveLength(9);
    const rest = outside
      .replaceAll(/^(#+|\*) /gm, '')
      .replace(/^<details><summary>[\w ]+<\/summary>\s+<\/details>$/m, '');
    expect(rest).not.toMatch(/[`@#<>&[\]\\$|*_~]|:\/\/|GH-1|:smile:/);
  });
  fc.assert(property, cases);
});

it('an issue fits the limit of GitHub, and keeps its fences', () => {
  const issue = formatWith('@ ` '.repeat(500), 100);
  expect(issue.length).toBeLessThanOrEqual(60_000);
  expect(dropCode(issue)).not.toMatch(/[`@]/);
});

it('a rare line of the node that failed is kept among many common ones, between fault and failure', () => {
  const output = Array.from({ length: 1000 }, (_, i) => ({
    atNs: 11e9 + i * 2e6,
    node: 3,
    text: i === 500 ? 'skipping the snapshot' : `request ${i} is slow`,
    alike: i === 500 ? 1 : 999,
  }));
  const issue = formatIssue({ ...RUN, records: { ...NO_RECORDS, output } }, FACTS);
  expect(issue).toMatch(
    /11.000 s {2}>>> {2}isolated n3.*12.000 s {2}n3 {2}skipping the snapshot.*FAILURE.*920 more lines/s,
  );
  expect(issue).toMatch(/^ {2}1 .* cas k0 91→118 .*^✗ 2 .* read k0 +→ 88 \(via n3;/ms);
});

it('a node that a second fault keeps isolated has one end', () => {
  const [first] = RUN.verdict.faults.filter(({ nodes }) => nodes.includes(3));
  const isolate = (startNs: number, endNs: number) => ({
    ...first,
    startNs,
    healingNs: endNs,
    endNs,
  });
  const faults = [isolate(11e9, 11.5e9), isolate(11.2e9, 12e9)] as typeof RUN.verdict.faults;
  const issue = formatIssue({ ...RUN, verdict: { ...RUN.verdict, faults } }, FACTS);
  expect(issue.match(/\S+ s {2}>>> .*isolated/g)).toEqual([
    '11.000 s  >>>  isolated',
    '12.000 s  >>>  end of: isolated',
  ]);
});

it('the steps of a short scenario include what the clients did', () => {
  const steps: Scenario['steps'] = [
    { action: { type: 'clients', avoid: { node: 3 }, writers: 100 } },
    {
      atMs: 2000,
      action: { type: 'fault', id: 'f1', forMs: 5000, fault: { kind: 'pause', target: 'leader' } },
    },
    { waitUntil: 'a node leads' },
  ];
  const issue = formatIssue(RUN, {
    ...FACTS,
    scenario: { name: 'short', steps, expect: [], everyMs: 9000 },
  });
  expect(issue.match(/^[3-6]\. .*/gm)).toEqual([
    '3. Sent requests to all nodes except n3 from then on. Meanwhile, all clients only wrote.',
    '4. 2 s into the round, isolated n3 (leader). That ended after 5 s.',
    '5. Waited until a node leads.',
    '6. Repeated this from step 3, in rounds of 9 s.',
  ]);
});

it('the steps name an operation that was left out, and a round begins after that', () => {
  const events = RUN.events.map((event) =>
    event.f === 'write' && event.type !== 'invoke'
      ? ({ ...event, type: 'fail', error: 'not supported' } as const)
      : event,
  );
  const steps = [{ waitUntil: 'a node leads' }] as const;
  const scenario = { name: 'short', steps, expect: [], everyMs: 9000 };
  expect(formatIssue({ ...RUN, events }, { ...FACTS, scenario }).match(/^[3-5]\. .*/gm)).toEqual([
    '3. Left out write, which was not supported.',
    '4. Waited until a node leads.',
    '5. Repeated this from step 4, in rounds of 9 s.',
  ]);
});

it('a fault ends with its last link, and the steps have what the scenario says about its clients', () => {
  const faults = RUN.verdict.faults.map((fault) => ({
    ...fault,
    hadEffect: false,
    healingNs: (fault.startNs ?? 0) + 252e6,
  }));
  const steps = [{ action: { type: 'clients', avoid: 'leader' } }] as const;
  const scenario = { ...DRAWN, about: 'Heals one link early', steps };
  const issue = formatIssue(
    { ...RUN, verdict: { ...RUN.verdict, faults } },
    { ...FACTS, scenario },
  );
  expect(issue).toContain('Heals one link early.');
  expect(issue).toContain('isolated n3 (leader). That ended after 5.50 s.\n');
  expect(issue).toContain('sent requests to all nodes except the leader');
});
