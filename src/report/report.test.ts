import { describe, expect, test } from 'vitest';
import type { InvariantName } from '../invariants/finding.ts';
import { faultKinds } from '../nemesis/kinds.ts';
import { describeKind } from '../run/findings/kind-traits.ts';
import type { VerdictFile } from '../run/records/results.ts';
import { asset } from './assets.ts';
import type { ReportInput } from './report.ts';
import { errorRun, inconclusiveRun, violationRun } from './testing/bad-runs.ts';
import {
  dataOf,
  expectSelfContained,
  markupOf,
  readBrief,
  readTab,
  textsOf,
} from './testing/html.ts';
import { renderStored } from './testing/render.ts';
import { validRun } from './testing/runs.ts';

const PAGES: [string, ReportInput, RegExp][] = [
  ['valid', validRun(), /^All 5,643 operations are linearizable$/],
  ['violation', violationRun(), /^A read returned a value .*, during a partition$/],
  ['inconclusive', inconclusiveRun(), /^Nothing was proven$/],
  ['error', errorRun(), /^The cluster did not start/],
];

describe.each(PAGES)('the report of a run with the verdict %s', (verdict, input, headline) => {
  const html = renderStored(input);

  test('shows the verdict, its headline, its reasons and the command that repeats the run', () => {
    expect(html).toContain(`class="badge ${verdict}"`);
    expect(html).toContain(`<title>${verdict}: `);
    expect(textsOf(html, 'h1')).toEqual([expect.stringMatching(headline)]);
    for (const reason of input.verdict.reasons.slice(1))
      expect(readTab(html, 'findings')).toContain(reason);
    expect(html).toContain(`<code>${input.run.command}</code>`);
  });

  test('names the connections that left the run beside the verdict', () => {
    const outside = [{ from: 'n1', address: 'vault.test:8200' }];
    const page = renderStored({ ...input, verdict: { ...input.verdict, outside } });
    expect(readBrief(page)).toContain('Outside the run: n1 connected to vault.test:8200');
  });

  test('loads no external resource', () => {
    expectSelfContained(html);
  });

  test('is always rendered to the same HTML', () => {
    expect(renderStored(input)).toBe(html);
  });
});

describe('the faults', () => {
  test('are listed with their evidence, and so are the phases', () => {
    const input = validRun();
    const html = renderStored(input);
    for (const fault of input.verdict.faults) expect(html).toContain(`>${fault.evidence}</td>`);
    for (const name of ['warm-up', 'faults', 'healed', 'final reads'])
      expect(html).toContain(`>${name}</td>`);
    expect(html).toContain('pause: none of 1 had an effect');
    expect(html).toContain('skipped');
  });
});

describe('a violation', () => {
  const input = violationRun();
  const html = renderStored(input);
  const counterexample = input.verdict.check?.counterexamples[0];

  test('is explained, with the violating operation and the fault on its node', () => {
    expect(readTab(html, 'details')).toContain(counterexample?.explanation);
    expect(readBrief(html)).toMatch(/isolated n3.*class="wrong".*read k3.*via n3/);
    expect(textsOf(html, 'text')).toContain('② read k3 → 1268');
    expect(textsOf(html, 'text')).toContain('partitioned');
  });

  test('is shown with what the nodes printed', () => {
    const output = [{ node: 2, atNs: counterexample?.atNs ?? 0, text: 'lost <leadership>' }];
    const records = { ...dataOf(html).records, output };
    expect(renderStored({ ...input, records })).toContain(
      'n2</span><span>prints: lost &lt;leadership>',
    );
  });

  test('is still explained if the history lacks the violating operation', () => {
    const cut = renderStored({ ...input, events: input.events.slice(0, 100) });
    expect(cut).toContain(counterexample?.explanation);
    expect(cut).toContain('The recorded history does not contain the violating operation');
  });
});

describe('a run with settings that allow wrong answers', () => {
  const input = violationRun();
  const settingsNotes = {
    meanings: { reads: 'any node answers' },
    expectedViolation: {
      reason: 'Nodes may be behind.',
      option: '--reads stale',
      instead: '--reads log',
    },
  };
  const { config } = input.run;
  const run = { ...input.run, config: { ...config, system: { ...config.system, settingsNotes } } };

  test('says that the violation is expected, and how to test the store properly', () => {
    const html = renderStored({ ...input, run });
    expect(html).toContain('<strong>Expected: </strong>The run used --reads stale.');
    expect(html).toContain(`<code>${run.command.replace('stale', 'log')}</code>`);
    expect(html).toContain('<dt>Setting: reads</dt><dd>stale (any node answers)</dd>');
  });

  test('does not call a violation expected if only the traces show it, or if the run had other settings', () => {
    const check = input.verdict.check && { ...input.verdict.check, verdict: 'valid' as const };
    const traced = { ...input, run, verdict: { ...input.verdict, check } };
    expect(renderStored(traced)).not.toContain('Expected:');
    expect(renderStored(input)).not.toContain('Expected:');
  });
});

describe('a store that reports nothing but its answers', () => {
  const { run, verdict, events, scenario } = violationRun();
  const system = { name: 'redis', abilities: [], evidence: [] };
  const config = { ...run.config, system, cluster: 'docker' as const, settings: {} };
  const silent = { leaderChanges: null, leaders: [], clocks: [], invariants: null };
  const faults = verdict.faults.map((fault) => {
    const what = fault.what.replace(' (leader)', '');
    return { ...fault, what, leaderChanged: null, leaderChangeRequired: false };
  });
  const sentence = 'violation: not linearizable: process 1 read 5';
  const html = renderStored({
    run: { ...run, config },
    verdict: { ...verdict, ...silent, faults, sentence, reasons: [] },
    events: events.map(({ logIndex, term, ...event }) => event),
    scenario,
  });

  test('has a page without leaders, terms, logs and traces', () => {
    const text = markupOf(html).replaceAll(/<[^>]*>/g, ' ');
    expect(text).toContain('redis in containers');
    expect(text).not.toMatch(/\b(leader|election|term|log index|traces?|invariants?|raft)\b/i);
  });
});

test('characters that change the writing direction are shown, also in what the scripts draw', () => {
  const { events, ...input } = validRun();
  const hidden = events.map((event) => ({ ...event, key: 'a\u202eb', error: 'c\u2066d\n' }));
  const html = renderStored({ ...input, events: hidden });
  const data = dataOf(html);
  expect(data.keys).toEqual(['a\\u202eb']);
  expect(data.errors).toEqual(['c\\u2066d\\n']);
  expect(html).not.toMatch(/\p{Bidi_Control}/u);
});

test('the check section says how all operations ended', () => {
  const { events, ...input } = validRun();
  const last = {
    index: events.length,
    process: 900,
    time: 61e9,
    f: 'cas',
    key: 'k1',
    value: [1, 2],
  };
  const more = [
    { ...last, type: 'invoke' },
    { ...last, index: last.index + 1, type: 'fail', error: 'mismatch' },
  ] as const;
  const html = renderStored({ ...input, events: [...events, ...more] });
  expect(html).toMatch(/<dd>[\d,]+ ok, 1 cas that found another value, [\d,]+ with an unknown/);
  expect(html).toMatch(/<dt>Unknown outcome after<\/dt><dd>[\d,]+ timeout/);
  expect(html).toMatch(/<dt>Failed without effect, so not checked<\/dt><dd>[^<]*[\d,]+ not_leader/);
});

describe('missing parts', () => {
  test('without a history there is no picture and no command to check it', () => {
    const html = renderStored(errorRun());
    expect(html).toContain('No operation was recorded.');
    expect(html).toContain('The history was not checked.');
    expect(html).not.toContain('<svg');
    expect(html).not.toContain('splitbrain check');
  });

  test.each(faultKinds)('faults of kind %s have a colour in light and dark mode', (kind) => {
    const { group } = describeKind(kind);
    const style = asset('style/report.css');
    expect(style.split(`--${group}: #`)).toHaveLength(3);
    expect(style).toContain(`--fault: var(--${group})`);
  });

  test('the overview has no clocks without skew, and no leaders without observations', () => {
    const input = validRun();
    const listLabels = (html: string) => textsOf(readTab(html, 'overview'), 'text').join();
    expect(listLabels(renderStored(input))).toMatch(/leader.*clock/is);
    const verdict = { ...input.verdict, faults: [], clocks: [], leaders: [] };
    const html = renderStored({ ...input, verdict });
    expect(listLabels(html)).not.toMatch(/leader|clock/i);
    expect(html).toContain('No fault was injected.');
  });

  test('a history without times or answers can be drawn', () => {
    const events = [
      { index: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
      { index: 1, process: 1, type: 'invoke', f: 'read' },
      { index: 2, process: 1, type: 'ok', f: 'read', value: null },
    ] as const;
    expect(renderStored({ ...validRun(), events })).toContain('read → null');
  });
});

describe('hostile values', () => {
  const EVIL = '</script><img src=x onerror=alert(1)>\'"&<!--';
  const input = violationRun({ keyName: () => EVIL });
  const last = input.events.length;
  const events = [
    ...input.events,
    { index: last, time: 61e9, process: 900, type: 'invoke', f: EVIL, key: EVIL, value: [EVIL] },
    { index: last + 1, time: 61e9, process: 900, type: 'fail', f: EVIL, key: EVIL, error: EVIL },
  ] as const;
  const faults = input.verdict.faults.map((f) => ({ ...f, what: EVIL, evidence: EVIL, id: EVIL }));
  const verdict = { ...input.verdict, sentence: EVIL, reasons: [EVIL, EVIL], faults };
  const run = { ...input.run, command: EVIL, runId: EVIL };
  const html = renderStored({ run, verdict, events, scenario: { name: EVIL } });

  test('are escaped in the HTML', () => {
    expect(markupOf(html)).not.toContain('<img');
    expectSelfContained(html);
  });

  test('cannot end the embedded data, which stays unchanged', () => {
    expect(dataOf(html).keys).toContain(EVIL);
  });
});

test('a report of 20,000 operations is smaller than 5 MB', () => {
  const html = renderStored(validRun({ operations: 24_000, keys: 120, concurrency: 20 }));
  expect(html.length).toBeLessThan(5e6);
});

test('the headline repeats neither the verdict nor a reason', () => {
  const input = inconclusiveRun();
  const sentence = 'inconclusive: no partition had an effect';
  const html = renderStored({
    ...input,
    verdict: {
      ...input.verdict,
      sentence,
      reasons: ['no partition had an effect', 'n4 is behind'],
    },
  });
  expect(textsOf(html, 'h1')).toEqual(['No partition had an effect']);
  expect(html).toContain('<p>n4 is behind.</p>');
});

test('the headline leaves the name of a node as it is', () => {
  const input = inconclusiveRun();
  const sentence = 'inconclusive: kv1 and kv2 differ';
  const html = renderStored({ ...input, verdict: { ...input.verdict, sentence } });
  expect(textsOf(html, 'h1')).toEqual(['kv1 and kv2 differ']);
});

describe('a run with --stop-on-violation', () => {
  const input = violationRun();
  const none = { keys: 31, violation: null, givenUp: null, failure: null };

  test('shows the result of the check during the run', () => {
    const violation = { foundNs: 13.26e9, key: 'k1', violatingOperation: 7 };
    const detail = 'found a violation of key k1 after 13.3 s of 60 s and stopped the run';
    const stream = { ...none, verdict: 'violation', violation, detail } as const;
    const html = renderStored({ ...input, verdict: { ...input.verdict, stream } });
    expect(html).toContain(`<dt>Check during the run</dt><dd>${detail}</dd>`);
  });

  test('is the only one that mentions this check', () => {
    expect(renderStored(input)).not.toContain('Check during the run');
  });
});

describe('a run that was killed', () => {
  const input = validRun();
  const faults = input.verdict.faults.map((fault, i) =>
    i < 2 ? fault : { ...fault, hadEffect: null, leaderChanged: null },
  );
  const ending = { how: 'killed', atNs: 44e9, ofNs: 60e9 } as const;
  const convergence = { reached: null, detail: 'the run ended before that was checked' };
  const effects = { partition: { injected: 1, effective: 1 } };
  const verdict = { ...input.verdict, faults, effects, ending, convergence, wallDurationMs: null };

  test('shows what was recorded, and what was not measured', () => {
    const html = renderStored({ ...input, verdict });
    expect(html).toContain('44.0 s of 60 s of simulated time on 5 nodes.');
    expect(html).toContain('Faults with an effect: 1 partition.');
    expect(html).toContain('4 faults had no visible effect.');
    expect(html).toContain('<dd>60 s, 44.0 s recorded</dd>');
    expect(html).toContain('not measured: the run ended before that was checked');
    expect(markupOf(html)).not.toContain('✗');
  });
});

describe('a violation that only the nodes’ traces show', () => {
  const { verdict, ...rest } = validRun();
  const finding = (invariant: InvariantName, message: string, atNs: number | null) => {
    const line = { time: 0, node: 3, incarnation: 1, term: 3, ev: 'commit', index: 812 } as const;
    return { invariant, message, atNs, events: [line] };
  };
  const findings = [
    finding('election safety', 'nodes 1 and 2 were both elected in term 3', 21.4e9),
    finding('log matching', 'nodes 1 and 3 have different entries at index 812 of term 3', 21.9e9),
  ];
  const invariants = { events: 41_200, unread: [], diskFailures: [], starts: {}, findings };
  const reasons = findings.map(({ invariant, message }) => `${invariant}: ${message}`);
  const sentence = `violation: ${reasons[0]}`;
  const broken: VerdictFile = { ...verdict, verdict: 'violation', sentence, reasons, invariants };
  const html = renderStored({ ...rest, verdict: broken });

  test('says that the store broke a rule, and that clients got correct answers', () => {
    expect(html).toContain('No client got a wrong answer');
    expect(readTab(html, 'findings')).toMatch(/election safety.*>21\.400 s<.*log matching/);
  });

  test('says nothing about clients if their answers could not be checked to the end', () => {
    const check = verdict.check && { ...verdict.check, verdict: 'inconclusive' as const };
    const page = renderStored({ ...rest, verdict: { ...broken, check } });
    expect(page).not.toContain('No client');
  });

  test('points to the other findings and to the traces', () => {
    const page = renderStored({ ...rest, verdict: broken, nodeFiles: ['3.jsonl'] });
    expect(page).toContain('Findings <small>2</small>');
    expect(page).toContain('<a href="nodes/3.jsonl">');
  });

  test('is what the picture shows first', () => {
    expect(readBrief(html)).toMatch(/An election went wrong.*21\.400 s/);
    expect(dataOf(html).focus?.momentsNs.at(-1)).toBe(21.4e9);
  });
});

test('violations of other keys are only listed in their tab', () => {
  const input = violationRun();
  const [first] = input.verdict.check?.counterexamples ?? [];
  if (first === undefined || input.verdict.check === null) throw new Error('expected a violation');
  const second = { ...first, key: 'k9', explanation: 'process 3 read 7', atNs: 20e9 };
  const check = { ...input.verdict.check, counterexamples: [first, second] };
  const reasons = [first, second].map(({ explanation }) => `not linearizable: ${explanation}`);
  const html = renderStored({ ...input, verdict: { ...input.verdict, reasons, check } });
  expect(html).toContain('Findings <small>2</small>');
  expect(html.split('process 3 read 7')).toHaveLength(2);
});

test('a workload that asks for something else than linearizability is judged by that', () => {
  const input = violationRun();
  const [first] = input.verdict.check?.counterexamples ?? [];
  if (first === undefined || input.verdict.check === null) throw new Error('expected a violation');
  const guarantee = 'all ids are unique';
  const lost = { ...first, kind: 'lost element', key: null };
  const counterexamples = [lost, { ...lost, explanation: 'n2 lacks 7' }];
  const check = { ...input.verdict.check, guarantee, counterexamples };
  const html = renderStored({
    ...input,
    verdict: { ...input.verdict, sentence: '', reasons: [], check },
  });
  expect(html).toContain('</span> lost element</span>');
  expect(html).toContain('Findings <small>2</small>');
  expect(html).toMatch(/What must hold.*all ids are unique/s);
  expect(html.replaceAll(/<script.*?<\/script>/gs, '')).not.toContain('linearizable');
});

describe('what to do next', () => {
  const input = violationRun();
  const docker = { ...input.run, config: { ...input.run.config, cluster: 'docker' as const } };

  test('promises to reproduce a violation only in the simulator', () => {
    expect(renderStored(input)).toContain('>Repeat it<');
    const html = renderStored({ ...input, run: docker });
    expect(html).toContain(`<code>npx splitbrain shrink results/${input.run.runId}</code>`);
    expect(html).not.toContain('>Repeat it<');
    const command = `${input.run.command} --scenario short.yaml`;
    const withScenario = renderStored({ ...input, run: { ...docker, command } });
    expect(withScenario).toContain('timing varies');
    expect(withScenario).toContain(`<code>${command} --seeds 3</code>`);
  });

  test('looks for mistakes in the client of a store of your own', () => {
    const target = "--system 'my store' --set reads=local";
    const store = { system: 'my store', set: ['reads=local'] };
    const config = { ...docker.config, system: { ...docker.config.system, canSetTimeouts: true } };
    const html = renderStored({ ...input, run: { ...docker, store, config } });
    expect(html).toContain(`<code>npx splitbrain doctor ${target}</code>`);
    expect(html).toContain('<code>definite: true</code>');
    const bundled = renderStored(input);
    expect(bundled).not.toContain('splitbrain doctor');
    expect(bundled).not.toContain('<code>definite: true</code>');
  });

  test('says nothing about a client for a program, which has none', () => {
    const command = 'npx splitbrain run --seed 3 --system my-raft';
    const html = renderStored({ ...input, run: { ...input.run, command } });
    expect(html).not.toContain('splitbrain doctor');
    expect(html).not.toContain('<code>definite: true</code>');
  });

  test('checks the traces again if only they show the violation', () => {
    const { run, verdict } = validRun();
    const traces = { ...input, run, verdict: { ...verdict, verdict: 'violation' as const } };
    expect(renderStored(traces)).toMatch(/<code>npx splitbrain check results\/[^ /]+<\/code>/);
  });

  test('checks the folder that the run is in, whatever its command says', () => {
    expect(renderStored({ ...input, folder: 'my runs/night-1/a' })).toContain(
      "<code>npx splitbrain check 'my runs/night-1/a'</code>",
    );
  });

  test('offers higher limits if the check ran out of them', () => {
    expect(renderStored(inconclusiveRun())).toMatch(/<code>.* check .* --time-limit 10m --memory/);
    expect(renderStored(validRun())).not.toContain('--time-limit');
  });
});
